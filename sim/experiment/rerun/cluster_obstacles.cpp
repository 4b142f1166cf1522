#include "sim/experiment/rerun/cluster_obstacles.h"

#include "sim/scenario/role_settings.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::cause {

void ClusterObstacles::append(Waits& to, Waits more) {
    for (Wait& wait : more) to.push_back(std::move(wait));
}

std::string ClusterObstacles::text(trace::Name name) const {
    return std::string(now_.names().text(name));
}

std::string ClusterObstacles::text(trace::Partition partition) const {
    return fmt::format("{}/{}", now_.names().text(partition.topic), partition.index);
}

Wait ClusterObstacles::wait(For reason, trace::Name who, std::string whom,
                            Situation::Mark mark) const {
    Wait made{.reason = reason, .who = text(who), .whom = std::move(whom), .fault = mark.fault};
    if (mark.event != trace::no_event) made.events.push_back(mark.event);
    return made;
}

void ClusterObstacles::limit(Wait& wait, core::ConfigRole role, const scenario::Settings& settings,
                             std::string_view key) const {
    wait.setting = key;
    wait.value = in_force(role, settings, key);
}

void ClusterObstacles::limit_by_brokers(Wait& wait, std::string_view key) const {
    limit(wait, core::ConfigRole::broker, scenario::settings_deciding(scenario_.cluster, key), key);
}

Waits ClusterObstacles::of_process(trace::Name who, trace::Name whom) {
    const Situation::Node& node = now_.node(whom);
    if (node.stopped_by) {
        Wait stopped = wait(For::stopped, who, text(whom), node.changed);
        if (*node.stopped_by != core::ErrorCode::none)
            stopped.value = core::to_string(*node.stopped_by);
        return {stopped};
    }
    if (!node.runs) {
        Wait down = wait(For::down, who, text(whom), node.changed);
        if (node.disk_failure != trace::no_event) down.events.push_back(node.disk_failure);
        return {down};
    }
    if (node.paused) return {wait(For::paused, who, text(whom), *node.paused)};
    return {};
}

Waits ClusterObstacles::of_server_connection(trace::Name one, trace::Name other) {
    for (const auto& [from, to] : {std::pair(one, other), std::pair(other, one)}) {
        const Situation::Connecting* attempt = now_.doomed_attempt(from, to);
        if (attempt == nullptr || !attempt->fault || !now_.node(from).runs || !now_.node(to).runs ||
            scenario_.client(text(from)) != nullptr)
            continue;
        Wait connection = wait(For::connection, from, text(to), {.fault = attempt->fault});
        connection.setting = "socket.connection.setup.timeout.ms";
        return {connection};
    }
    return {};
}

Waits ClusterObstacles::of_forwarding(trace::Name broker) {
    for (const scenario::Controller& controller : scenario_.cluster.controllers)
        if (const auto* attempt = now_.doomed_attempt(broker, now_.name(controller.id))) {
            Wait connection =
                wait(For::connection, broker, controller.id,
                     {.fault = attempt->fault ? attempt->fault : attempt->earlier_fault});
            connection.setting = "socket.connection.setup.timeout.ms";
            return {connection};
        }
    return {};
}

Waits ClusterObstacles::of_link(trace::Name who, trace::Name whom, core::ApiKey api) {
    const Situation::Obstacle* obstacle = now_.between(who, whom, api);
    if (obstacle == nullptr) return of_server_connection(who, whom);
    // No message is sent to a process that is gone.
    if (obstacle->message && !obstacle->is_single && !now_.node(whom).runs &&
        std::ranges::none_of(now_.node(who).unanswered, [&](const auto& one) {
            return one.message.to == whom && one.message.api == obstacle->message->api;
        }))
        return {};
    Wait network = wait(For::network, who, text(whom), obstacle->mark);
    if (obstacle->message) network.request = core::to_string(obstacle->message->api);
    network.is_lost = obstacle->is_single;
    return {network};
}

Waits ClusterObstacles::of_slowness(trace::Name who, trace::Name whom) {
    const Situation::Obstacle* obstacle = now_.slowness(whom);
    if (obstacle == nullptr) return {};
    return {wait(For::slow_node, who, text(whom), obstacle->mark)};
}

Waits ClusterObstacles::of_peer(trace::Name who, trace::Name whom, core::ApiKey api) {
    Waits link = of_link(who, whom, api);
    // A lost request stays lost, whatever happens to the node afterward.
    if (!link.empty() && link.front().is_lost) return link;
    Waits found = of_process(who, whom);
    append(found, std::move(link));
    if (found.empty()) found = of_slowness(who, whom);
    return found;
}

Waits ClusterObstacles::of_controller(trace::Name who) {
    const std::optional<trace::Name> voter = now_.voter_missing_from_majority();
    const trace::Name whom = voter.value_or(now_.controller());
    if (const Situation::Obstacle* split = voter ? nullptr : now_.cut_between_voters())
        return {wait(For::quorum, who, text(whom), split->mark)};
    Waits trouble = of_process(who, whom);
    const Situation::Obstacle* cut = trouble.empty() ? now_.isolation(whom) : nullptr;
    if (trouble.empty() && cut == nullptr)
        return now_.node(whom).is_active || scenario_.cluster.controllers.size() < 2
                   ? Waits{}
                   : Waits{wait(For::activation, who, "")};
    Wait controller = wait(voter ? For::quorum : For::controller, who, text(whom),
                           cut != nullptr ? cut->mark : Situation::Mark{});
    controller.because = std::move(trouble);
    return {controller};
}

Waits ClusterObstacles::of_broker(trace::Name who, trace::Name broker) {
    Waits found = of_process(who, broker);
    const Situation::Node& node = now_.node(broker);
    if (!found.empty() || node.is_back) return found;
    // It has to recover its logs before it asks to register.
    if (found = of_slowness(who, broker); !found.empty() && node.registrations == 0) return found;
    Wait registration = wait(For::registration, who, text(broker), node.changed);
    registration.because = of_peer(broker, now_.controller());
    // The controller rejects a new registration until the old session has expired.
    if (registration.because.empty()) registration.because = of_controller(broker);
    if ((!node.is_fenced || node.registrations > 1) && registration.because.empty())
        limit_by_brokers(registration, "broker.session.timeout.ms");
    return {registration};
}

Waits ClusterObstacles::of_failover(trace::Name who, trace::Name broker) {
    Waits found = of_controller(who);
    const Situation::Node& node = now_.node(broker);
    const bool is_silent =
        !node.runs || node.paused ||
        !of_link(broker, now_.controller(), core::ApiKey::broker_heartbeat).empty();
    if (!found.empty() || node.is_fenced || !is_silent || scenario_.cluster.brokers.size() == 1)
        return found;
    Wait fencing = wait(For::fencing, who, text(broker));
    limit_by_brokers(fencing, "broker.session.timeout.ms");
    return {fencing};
}

Waits ClusterObstacles::of_metadata(trace::Name who, trace::Partition partition) {
    const auto& leaders = now_.node(who).known_leaders;
    const auto known = leaders.find(partition);
    if (known == leaders.end() || known->second == trace::Name{}) return {};
    // The leadership may have moved away and back. A follower is then fenced by its old epoch.
    const auto& own = now_.node(who).epochs;
    const auto& current = now_.node(known->second).epochs;
    const bool has_old_epoch = own.contains(partition) && current.contains(partition) &&
                               own.at(partition) < current.at(partition);
    if (known->second == now_.log(partition).leader && !has_old_epoch) return {};
    Wait stale = wait(For::stale_metadata, who, text(known->second));
    stale.partition = text(partition);
    stale.because = of_link(who, now_.controller());
    return {stale};
}

Waits ClusterObstacles::of_lost_fetch(trace::Name follower, trace::Name leader) {
    const auto& fetches = now_.node(follower).fetches;
    const auto fetch = fetches.find(leader);
    if (fetch == fetches.end() || fetch->second.incarnation == now_.node(leader).incarnation)
        return {};
    Wait lost = wait(For::response, follower, text(leader),
                     {.fault = now_.ends[{leader, fetch->second.incarnation}].fault});
    lost.request = "Fetch";
    lost.is_lost = true;
    limit_by_brokers(lost, "replica.socket.timeout.ms");
    return {lost};
}

Waits ClusterObstacles::of_followers(trace::Partition partition) {
    const Situation::Log& log = now_.log(partition);

    const auto trouble_of = [&](trace::Name follower) {
        Waits found = of_broker(log.leader, follower);
        append(found, of_link(log.leader, follower, core::ApiKey::fetch));
        if (found.empty()) found = of_slowness(log.leader, follower);
        if (found.empty()) found = of_lost_fetch(follower, log.leader);
        return found.empty() ? of_metadata(follower, partition) : found;
    };
    const auto [key, least] = min_isr_setting(scenario_, now_.names().text(partition.topic));
    std::vector<trace::Name> isr = log.isr;
    isr.insert(isr.end(), log.removed_unheard.begin(), log.removed_unheard.end());
    if (std::ssize(isr) < std::min<std::int64_t>(number_in(least), std::ssize(log.replicas))) {
        Wait few = wait(For::min_isr, log.leader, text(partition), {log.isr_changed, {}});
        few.partition = text(partition);
        few.setting = key;
        few.value = least;
        for (const trace::Name replica : log.replicas)
            if (std::ranges::count(log.isr, replica) == 0) append(few.because, trouble_of(replica));
        append(few.because, of_controller(log.leader));
        return {few};
    }
    const auto limit_of = [&](std::string_view name) {
        return number_in(in_force(core::ConfigRole::broker,
                                  scenario::settings_deciding(scenario_.cluster, name), name));
    };
    const bool lags_out_first =
        limit_of("replica.lag.time.max.ms") < limit_of("broker.session.timeout.ms");
    Waits found;
    for (const trace::Name member : isr) {
        if (member == log.leader || log.end <= log.hw || now_.has_reported(member, partition))
            continue;
        Wait follower = wait(For::follower, log.leader, text(member));
        follower.because = trouble_of(member);
        // A restarted broker replicates as soon as it has the metadata, even before it registers.
        if (now_.node(member).epochs.contains(partition) && !follower.because.empty() &&
            follower.because.front().reason == For::registration) {
            follower.because = of_peer(log.leader, member, core::ApiKey::fetch);
            if (follower.because.empty()) follower.because = of_metadata(member, partition);
        }
        if (follower.because.empty()) continue;
        follower.partition = text(partition);
        Waits failover = of_failover(log.leader, member);
        if (failover.empty() || lags_out_first)
            limit_by_brokers(follower, "replica.lag.time.max.ms");
        append(follower.because, std::move(failover));
        if (log.removed_unheard.contains(member))
            append(follower.because, of_link(log.leader, now_.controller()));
        found.push_back(std::move(follower));
    }
    return found;
}

/// Partition.maybeIncrementLeaderHW also waits for a replica that has just left the ISR.
Waits ClusterObstacles::of_high_watermark(trace::Name leader, trace::Partition partition) {
    const Situation::Log& log = now_.log(partition);
    if (log.leader != leader || log.end <= log.hw || log.isr.size() >= log.replicas.size())
        return {};
    if (Waits found = of_followers(partition); !found.empty()) return found;
    Wait held = wait(For::high_watermark, leader, text(partition), {log.isr_changed, {}});
    held.offset = log.hw.value;
    for (const trace::Name replica : log.replicas)
        if (std::ranges::count(log.isr, replica) == 0)
            append(held.because, of_peer(leader, replica, core::ApiKey::fetch));
    return {held};
}

Waits ClusterObstacles::of_partition(trace::Name who, trace::Partition partition,
                                     bool needs_commit) {
    const Situation::Log& log = now_.log(partition);
    if (log.replicas.empty() && log.deleted.event != trace::no_event)
        return {wait(For::deleted, who, text(partition), log.deleted)};
    // Fencing the only replica changes nothing for those who wait.
    if (log.replicas.size() == 1) {
        Wait only = wait(For::leader, who, text(*log.replicas.begin()));
        only.because = of_broker(who, *log.replicas.begin());
        only.partition = text(partition);
        only.value = "replication.factor=1";
        if (!only.because.empty()) return {only};
    }
    if (log.leader == trace::Name{}) {
        Wait none = wait(For::no_leader, who, text(partition), {log.elected, {}});
        none.partition = text(partition);
        if (log.replicas.size() == 1) none.value = "replication.factor=1";
        const trace::Name waiting = now_.name(none.partition);
        for (const trace::Name replica : log.replicas) {
            Waits trouble = of_broker(waiting, replica);
            if (trouble.empty() && now_.node(replica).is_fenced &&
                !now_.silencer(replica, now_.controller()))
                trouble = of_forwarding(replica);
            append(none.because,
                   trouble.empty() ? of_link(now_.controller(), replica) : std::move(trouble));
        }
        append(none.because, of_controller(waiting));
        if (none.because.empty() && std::ranges::any_of(log.replicas, [&](trace::Name replica) {
                return !now_.node(replica).is_fenced &&
                       now_.node(replica).changed.event > log.elected;
            }))
            none.because = {wait(For::election, waiting, text(partition))};
        return {none};
    }
    Wait leader = wait(For::leader, who, text(log.leader));
    leader.because = of_broker(who, log.leader);
    if (!leader.because.empty()) {
        leader.partition = text(partition);

        append(leader.because, of_failover(who, log.leader));
        Waits found{leader};
        // A pause does not end the wait for a follower that is gone.
        if (needs_commit && now_.node(log.leader).paused)
            for (Wait& one : of_followers(partition)) {
                const auto& appended = now_.node(now_.name(one.whom)).appended;
                if (!appended.contains(partition) || appended.at(partition).first < log.end)
                    found.push_back(std::move(one));
            }
        return found;
    }
    Waits found = of_slowness(who, log.leader);
    append(found, of_metadata(log.leader, partition));
    // A broker that has not learned of its election waits for no follower.
    if (needs_commit && (found.empty() || found.back().reason != For::stale_metadata))
        append(found, of_followers(partition));
    else if (needs_commit)  // But one that has missed the election too delays the record just as
                            // long.
        for (Wait& one : of_followers(partition))
            if (one.reason == For::follower && one.because.front().reason == For::stale_metadata)
                found.push_back(std::move(one.because.front()));
    return found;
}

}  // namespace brokerscope::sim::cause
