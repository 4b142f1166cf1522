#include "sim/experiment/rerun/obstacles.h"

#include "sim/experiment/rerun/request_obstacles.h"
#include "sim/scenario/transactions.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

/// Reads from a situation what the subject of a stall is waiting for. Adds consumers and groups.
class Obstacles : RequestObstacles {
public:
    using RequestObstacles::RequestObstacles;

    Waits at(core::Instant time) {
        time_ = time;
        Waits found = of_unstable_record();
        if (found.empty()) found = of_subject();
        const bool is_group = stall_.subject == Stall::Subject::group;
        const trace::Name holder = is_group ? holder_in(now_.group(subject_)) : subject_;
        for (const scenario::Client& client : scenario_.clients) {
            const bool is_member = holder == trace::Name{} && client.consumer &&
                                   client.consumer->group() == stall_.name;
            if (!is_member && now_.name(client.id) != holder) continue;
            if (found.empty()) found = of_connection(now_.name(client.id));
            if (found.empty()) found = of_any_link(now_.name(client.id));
        }
        if (is_group && holder == trace::Name{}) append(found, of_assignment());
        if (is_group && holder == trace::Name{} && (found.empty() || found.front().because.empty()))
            if (Waits lookup = of_lookup(); !lookup.empty()) found = std::move(lookup);
        if (is_group && holder == trace::Name{} && found.empty()) found = of_next_heartbeat();
        // Whatever else a consumer waits for, it cannot fetch from a partition without a leader.
        const trace::Name leader = now_.log(partition_).leader;
        const bool is_rebalancing = !found.empty() && found.front().reason == For::rebalance;
        if ((is_group || stall_.subject == Stall::Subject::consumer) &&
            (leader == trace::Name{} || (is_rebalancing && !now_.node(leader).runs)) &&
            !now_.log(partition_).replicas.empty() && !has_polled_records(holder))
            for (Wait& outage :
                 of_partition(holder == trace::Name{} ? subject_ : holder, partition_, false))
                if (std::ranges::count(found, outage.reason, &Wait::reason) == 0)
                    found.push_back(std::move(outage));
        return found;
    }

private:
    Waits of_subject() {
        switch (stall_.subject) {
            case Stall::Subject::group: return of_group();
            case Stall::Subject::consumer: return of_consumer(subject_);
            case Stall::Subject::producer: return of_producer(subject_);
            case Stall::Subject::partition: return of_writes();
        }
        return {};
    }

    /// With group.protocol=consumer, assignments reach a member in heartbeat responses (KIP-848).
    Waits of_next_heartbeat() {
        const Situation::Member* owner = owner_in(now_.group(subject_));
        if (owner == nullptr) return {};
        const trace::Name member = owner->client;
        Wait next = wait(For::heartbeat, subject_, text(member));
        next.partition = stall_.partition;
        limit_by_brokers(next, "group.consumer.heartbeat.interval.ms");
        const bool is_due =
            in_force(core::ConfigRole::consumer, consumer_settings(member), "group.protocol") ==
                "consumer" &&
            time_ - now_.node(member).last_heartbeat < core::milliseconds(number_in(next.value));
        return is_due ? Waits{next} : Waits{};
    }

    bool has_polled_records(trace::Name consumer) {
        const auto& cursors = now_.node(consumer).cursors;
        const auto cursor = cursors.find(partition_);
        return cursor != cursors.end() && (cursor->second.taken < cursor->second.polled ||
                                           now_.node(consumer).failing.contains(partition_));
    }
    /// A broker without contact to the controller can neither create the offsets topic nor learn of
    /// its leaders.
    Waits of_lookup() {
        for (const scenario::Client& client : scenario_.clients) {
            if (!now_.group(subject_).members.empty() || !is_awaited_member(client)) continue;
            const trace::Name member = now_.name(client.id);
            const trace::Name asked = now_.node(member).asked_for_coordinator;
            if (asked == trace::Name{} || now_.node(member).paused ||
                !of_peer(member, asked).empty() || !of_connection(member).empty())
                continue;
            Wait lookup = wait(For::coordinator_lookup, member, text(asked));
            lookup.because = of_link(asked, now_.controller());
            if (lookup.because.empty() &&
                now_.log(now_.offsets_partition(stall_.name)).replicas.empty())
                lookup.because = of_forwarding(asked);
            if (!lookup.because.empty()) return {lookup};
        }
        return {};
    }
    /// Whatever its members wait for, a group gets no new assignment until its coordinator can
    /// store one.
    Waits of_assignment() {
        const trace::Partition offsets = now_.offsets_partition(stall_.name);
        const trace::Name coordinator = now_.log(offsets).leader;
        if (coordinator == trace::Name{} || !of_members().empty() ||
            !of_broker(subject_, coordinator).empty())
            return {};
        Wait store = wait(For::assignment, subject_, stall_.name);
        store.because = of_followers(offsets);
        const bool is_needed =
            !store.because.empty() &&
            (store.because.front().reason == For::min_isr || now_.group(subject_).is_syncing);
        return is_needed ? Waits{store} : Waits{};
    }

    /// While the record is behind an open transaction, the state of the group does not matter.
    Waits of_unstable_record() {
        if (!stall_.offset || *stall_.offset < now_.log(partition_).lso) return {};
        for (const scenario::Client& client : scenario_.clients) {
            if (!client.consumer ||
                (client.id != stall_.name && client.consumer->group() != stall_.name))
                continue;
            Waits held = of_stable_offset(now_.name(client.id));
            for (Wait& one : held) one.who = stall_.name;
            return held;
        }
        return {};
    }

    /// What a consumer is doing instead of polling.
    Waits of_work(trace::Name who, trace::Name consumer) {
        const Situation::Node& node = now_.node(consumer);
        if (node.failing.empty() && node.jobs.empty()) return {};
        // A parked record does not keep the worker from other records.
        const scenario::Client* client = scenario_.client(text(consumer));
        const bool parks = client != nullptr && client->consumer &&
                           client->consumer->process.on_error == scenario::OnError::park_key;
        const bool fails =
            !node.failing.empty() &&
            (!parks || node.jobs.empty() ||
             (node.jobs.begin()->second.partition == node.failing.begin()->first &&
              node.jobs.begin()->second.offset == node.failing.begin()->second.offset));
        const Situation::Job& job =
            fails ? node.failing.begin()->second : node.jobs.begin()->second;
        Wait work = wait(fails ? For::failing_record : For::processing, who, text(consumer),
                         {job.event, {}});
        work.partition = text(job.partition);
        work.offset = job.offset;
        if (!fails && client != nullptr && client->consumer && client->consumer->process.sink)
            work.setting = "sink";
        return {work};
    }
    Waits of_commit(trace::Name consumer) {
        const trace::EventId start = now_.node(consumer).committing;
        // Without a broker to ask for the coordinator, a commit shows in no event.
        const Situation::Node& node = now_.node(consumer);
        const bool is_due = node.owes_commit && node.jobs.empty() && node.failing.empty();
        if (start == trace::no_event && !is_due) return {};
        Wait commit = wait(For::commit, consumer, text(consumer), {start, {}});
        limit(commit, core::ConfigRole::consumer, consumer_settings(consumer),
              "default.api.timeout.ms");
        commit.because = of_coordinator(now_.coordinator(stall_.name));
        if (commit.because.empty() && start != trace::no_event)
            commit.because = of_consumer_response(consumer);
        return commit.because.empty() ? Waits{} : Waits{commit};
    }
    /// A processor does not poll until its transaction has ended.
    Waits of_output(trace::Name consumer) {
        const Situation::Node& node = now_.node(consumer);
        const scenario::Client* client = scenario_.client(text(consumer));
        if (node.written.empty() || client == nullptr ||
            scenario::transactional_id_of(*client).empty())
            return {};
        Wait commit = wait(For::commit, consumer, client->id, {node.ending, {}});
        commit.request = "EndTxn";
        commit.because = of_transaction(*client);
        for (const trace::Partition output : node.written)
            if (commit.because.empty()) commit.because = of_partition(consumer, output, true);
        if (commit.because.empty()) commit.because = of_consumer_response(consumer);
        return (node.ending == trace::no_event && !node.jobs.empty()) || commit.because.empty()
                   ? Waits{}
                   : Waits{commit};
    }
    /// The first leader that a client knows has no event, but its correction has.
    Waits of_unknown_leader(trace::Name consumer) {
        const auto& news = now_.leaders_learned[consumer];
        const auto next = news.upper_bound(time_);
        if (next == news.end() || next->second != now_.log(partition_).leader) return {};
        Wait stale = wait(For::stale_metadata, consumer, "");
        stale.partition = stall_.partition;
        stale.because = of_connection(consumer);
        return {stale};
    }
    /// A consumer that fetches from a follower also waits for whatever that follower waits for.
    Waits of_read_replica(trace::Name consumer, Waits found) {
        const auto& replicas = now_.node(consumer).read_replicas;
        const auto replica = replicas.find(partition_);
        if (replica == replicas.end() || replica->second == trace::Name{}) return found;
        if (const trace::Name leader = now_.log(partition_).leader;
            found.empty() && leader != trace::Name{} && leader != replica->second)
            found = of_link(replica->second, leader, core::ApiKey::fetch);
        if (found.empty()) return found;
        Wait follower = wait(For::read_replica, consumer, text(replica->second));
        follower.partition = stall_.partition;
        limit(follower, core::ConfigRole::consumer, consumer_settings(consumer), "client.rack");
        follower.because = std::move(found);
        return {follower};
    }
    /// What a paused consumer would wait for anyway: its assignment, or its position.
    Waits of_requests_in_pause(trace::Name consumer) {
        const Situation::Node& node = now_.node(consumer);
        if (!node.paused) return {};
        for (const Situation::Request& request : node.unanswered) {
            const core::ApiKey api = request.message.api;
            const bool is_for_position = !node.cursors.contains(partition_) &&
                                         (api == core::ApiKey::offset_fetch ||
                                          (api == core::ApiKey::list_offsets &&
                                           request.message.to == now_.log(partition_).leader));
            if (api != core::ApiKey::sync_group && !is_for_position) continue;
            if (Waits held = of_link(consumer, request.message.to, api); !held.empty()) return held;
        }
        return {};
    }
    Waits of_consumer(trace::Name consumer) {
        Waits found = of_process(subject_, consumer);
        append(found, of_requests_in_pause(consumer));
        if (found.empty()) found = of_own_disk(consumer);
        if (found.empty()) found = of_commit(consumer);
        if (found.empty()) found = of_output(consumer);
        // Retries of one record block the thread for all partitions.
        if (const scenario::Client* client = scenario_.client(text(consumer));
            found.empty() && !now_.node(consumer).failing.empty() && client != nullptr &&
            client->consumer &&
            (client->consumer->process.on_error == scenario::OnError::retry ||
             (now_.node(consumer).failing.contains(partition_) &&
              of_partition(consumer, partition_, false).empty())))
            return of_work(subject_, consumer);
        const auto& cursors = now_.node(consumer).cursors;
        const auto cursor = cursors.find(partition_);
        // It needs no broker for records that it has already polled.
        if (found.empty() && cursor != cursors.end() &&
            cursor->second.taken < cursor->second.polled)
            found = of_work(subject_, consumer);
        if (!found.empty()) return found;
        // Until it has reached a broker, the state of the leader does not matter.
        if (cursors.empty() && now_.node(consumer).unanswered.empty())
            if (found = of_connection(consumer); !found.empty()) return found;
        // Nor until it knows where to start.
        if (cursor == cursors.end() && awaits(consumer, core::ApiKey::offset_fetch))
            if (found =
                    of_link(consumer, now_.coordinator(stall_.name), core::ApiKey::offset_fetch);
                !found.empty())
                return found;
        if (cursor == cursors.end() && awaits(consumer, core::ApiKey::list_offsets))
            for (const Situation::Request& request : now_.node(consumer).unanswered)
                if (Waits held = of_link(consumer, request.message.to, core::ApiKey::list_offsets);
                    !held.empty() && !held.front().request.empty() &&
                    (!held.front().is_lost || !now_.node(consumer).jobs.empty()) &&
                    request.message.api == core::ApiKey::list_offsets)
                    return held;
        found = of_requests(consumer, core::ApiKey::fetch, false);
        // A slow leader delays only a consumer that has nothing else to do.
        if (!now_.node(consumer).jobs.empty())
            std::erase_if(found, [](const Wait& one) { return one.reason == For::slow_node; });
        found = of_read_replica(consumer, std::move(found));
        const bool is_at_lso =
            cursor != cursors.end() && cursor->second.polled + 1 >= now_.log(partition_).lso;
        if (is_at_lso) append(found, of_stable_offset(consumer));
        // Work on other partitions does not keep it from looking up its position in this one.
        if (found.empty() && cursor == cursors.end() && !now_.node(consumer).jobs.empty())
            found = of_connection(consumer);
        if (found.empty()) found = of_work(subject_, consumer);
        if (found.empty()) found = of_consumer_response(consumer);
        if (cursor == cursors.end() && (found.empty() || (found.front().reason == For::response &&
                                                          found.front().because.empty())))
            append(found, of_unknown_leader(consumer));
        if (found.empty()) found = of_stable_offset(consumer);
        // ListOffsets fails until a new leader's high watermark has caught up (KIP-207).
        if (found.empty() && cursor == cursors.end()) found = of_followers(partition_);
        return found;
    }

    /// Empty if the coordinator still hears from the member.
    Waits of_session(const Situation::Member& member, trace::Name coordinator) {
        const Situation::Node& node = now_.node(member.client);
        Wait session = wait(For::session_timeout, subject_, text(member.client));
        if (!node.runs || node.incarnation != member.incarnation) {
            // What happens to a later process of the same client does not keep this member in the
            // group.
            session = wait(For::session_timeout, subject_, session.whom,
                           now_.ends[{member.client, member.incarnation}]);
            if (node.incarnation == member.incarnation)
                session.because = of_process(subject_, member.client);
        } else {
            session.because = of_process(subject_, member.client);
            for (const core::ApiKey api :
                 {core::ApiKey::heartbeat, core::ApiKey::consumer_group_heartbeat})
                if (session.because.empty())
                    session.because = of_link(member.client, coordinator, api);
            if (session.because.empty()) return {};
        }
        const scenario::Settings& settings = consumer_settings(member.client);
        if (in_force(core::ConfigRole::consumer, settings, "group.protocol") == "consumer")
            limit_by_brokers(session, "group.consumer.session.timeout.ms");
        else
            limit(session, core::ConfigRole::consumer, settings, "session.timeout.ms");
        return {session};
    }
    /// The join phase also waits for every member ID that was handed out (KIP-394).
    Waits of_pending_member(const Situation::Group& group) {
        if (group.is_syncing || !group.lost_handshake.fault || group.members.empty()) return {};
        Wait pending = wait(For::pending_member, subject_, stall_.name, group.lost_handshake);
        limit(pending, core::ConfigRole::consumer,
              consumer_settings(group.members.begin()->second.client), "session.timeout.ms");
        return {pending};
    }
    Waits of_rebalance(const Situation::Group& group, trace::Name coordinator) {
        Waits found;
        Wait rebalance = wait(For::rebalance, subject_, stall_.name, {group.rebalancing, {}});
        constexpr std::string_view delay = "group.initial.rebalance.delay.ms";
        const bool is_first =
            group.was_empty && !group.is_syncing &&
            time_ - group.last_join <
                core::milliseconds(2 * number_in(in_force(core::ConfigRole::broker,
                                                          scenario_.cluster.config, delay)));
        for (const auto& [id, member] : group.members) {
            const Situation::Node& node = now_.node(member.client);
            const auto is_in = [&, joined = member.incarnation](core::ApiKey api) {
                return node.incarnation == joined &&
                       std::ranges::any_of(node.unanswered, [&](const auto& one) {
                           return one.message.api == api && one.message.to == coordinator &&
                                  one.incarnation == now_.node(coordinator).incarnation;
                       });
            };
            if (is_in(core::ApiKey::sync_group) && !node.paused) {
                if (rebalance.because.empty())
                    rebalance.because = of_consumer_response(member.client);
                continue;
            }
            if (is_in(core::ApiKey::join_group)) {
                if (node.paused && group.is_syncing) return of_process(subject_, member.client);
                if (Waits cut = of_link(member.client, coordinator, core::ApiKey::join_group);
                    !cut.empty())
                    return cut;
                if (is_first) limit_by_brokers(rebalance, delay);
                continue;
            }
            // Each new member extends the first rebalance, which does not notice that one has died.
            if (is_first && (!node.runs || node.incarnation != member.incarnation)) {
                limit_by_brokers(rebalance, delay);
                continue;
            }
            if (Waits silent = of_session(member, coordinator); !silent.empty()) {
                // The rebalance timeout removes it if that comes first.
                const scenario::Settings& settings = consumer_settings(member.client);
                if (Wait& one = silent.front();
                    one.setting == "session.timeout.ms" &&
                    number_in(in_force(core::ConfigRole::consumer, settings,
                                       "max.poll.interval.ms")) < number_in(one.value))
                    limit(one, core::ConfigRole::consumer, settings, "max.poll.interval.ms");
                append(found, std::move(silent));
                continue;
            }
            Wait late =
                wait(For::member_to_rejoin, subject_, text(member.client), {group.rebalancing, {}});
            limit(late, core::ConfigRole::consumer, consumer_settings(member.client),
                  "max.poll.interval.ms");
            late.because = of_work(subject_, member.client);
            if (late.because.empty()) late.because = of_connection(member.client);
            if (late.because.empty()) late.because = of_consumer_response(member.client);
            if (Waits lossy = of_link(member.client, coordinator); !lossy.empty()) return lossy;
            found.push_back(std::move(late));
        }
        if (rebalance.value == "0") rebalance.setting = rebalance.value = "";
        if (found.empty() && !is_first) found = of_pending_member(group);
        if (found.empty()) found.push_back(std::move(rebalance));
        return found;
    }
    /// Empty if the group has a running member.
    Waits of_members() {
        Wait nobody = wait(For::no_member, subject_, stall_.name);
        Waits paused;
        for (const scenario::Client& client : scenario_.clients) {
            if (!client.consumer || client.consumer->group() != stall_.name) continue;
            const trace::Name name = now_.name(client.id);
            const Situation::Node& node = now_.node(name);
            if (now_.is_closing(name) &&
                (awaits(name, core::ApiKey::leave_group) ||
                 (awaits(name, core::ApiKey::offset_commit) && node.jobs.empty() && !node.paused)))
                continue;
            if (node.runs && !node.stopped_by && !node.paused) return {};
            if (node.paused) append(paused, of_process(subject_, name));
            append(paused, of_requests_in_pause(name));
            if (node.incarnation > 0) append(nobody.because, of_process(subject_, name));
        }
        return paused.empty() ? Waits{nobody} : paused;
    }
    /// Without a coordinator, the offsets topic has no leader or too few brokers to be created.
    Waits of_coordinator(trace::Name coordinator) {
        Waits found;
        if (coordinator != trace::Name{}) {
            found = of_broker(subject_, coordinator);
            if (!found.empty()) append(found, of_failover(subject_, coordinator));
            return found;
        }
        for (const scenario::Broker& broker : scenario_.cluster.brokers)
            append(found, of_broker(subject_, now_.name(broker.id)));
        append(found, of_controller(subject_));
        return found;
    }
    /// An empty group needs only one member, so it waits for the one that joins next.
    bool is_awaited_member(const scenario::Client& client) {
        if (!client.consumer || client.consumer->group() != stall_.name) return false;
        const auto next = now_.joins.upper_bound(time_);
        return !now_.group(subject_).members.empty() || next == now_.joins.end() ||
               next->second == now_.name(client.id) || !now_.node(next->second).runs;
    }
    /// With no owner in sight, the members may be waiting for another broker.
    Waits of_member_responses() {
        for (const scenario::Client& client : scenario_.clients)
            if (is_awaited_member(client))
                if (Waits found = of_consumer_response(now_.name(client.id)); !found.empty())
                    return found;
        return {};
    }
    /// The hanging attempt that ends first, among the members that have no request under way.
    Waits of_member_connections() {
        Waits first;
        for (const scenario::Client& client : scenario_.clients) {
            if (!is_awaited_member(client) || !now_.node(now_.name(client.id)).unanswered.empty())
                continue;
            Waits found = of_connection(now_.name(client.id));
            if (!found.empty() && (first.empty() || found.front().events < first.front().events))
                first = std::move(found);
        }
        return first;
    }
    /// A member that missed its new epoch is fenced, and rejoins without a backoff. The coordinator
    /// fences it again each time, until its old session has expired.
    Waits of_fenced_member(const Situation::Group& group) {
        constexpr std::int32_t loop_min = 10;
        const Situation::Member* owner = owner_in(group);
        for (const scenario::Client& client : scenario_.clients) {
            if (!client.consumer || client.consumer->group() != stall_.name) continue;
            const trace::Name name = now_.name(client.id);
            const Situation::Node& node = now_.node(name);
            if (node.rapid_heartbeats < loop_min ||
                time_ - node.last_heartbeat > core::seconds(1) ||
                (owner != nullptr && owner->client != name))
                continue;
            Wait rejoin = wait(For::fenced_rejoin, subject_, client.id);
            rejoin.because = of_followers(now_.offsets_partition(stall_.name));
            limit_by_brokers(rejoin, "group.consumer.session.timeout.ms");
            return {rejoin};
        }
        return {};
    }
    Waits of_group() {
        if (Waits nobody = of_members(); !nobody.empty()) return nobody;
        const Situation::Group& group = now_.group(subject_);
        const trace::Name coordinator = now_.coordinator(stall_.name);
        Wait unavailable = wait(For::coordinator, subject_, text(coordinator));
        unavailable.because = of_coordinator(coordinator);
        const bool has_coordinator = coordinator != trace::Name{} && unavailable.because.empty();
        Waits found;
        if (const trace::Name holder = holder_in(group); holder != trace::Name{}) {
            found = of_consumer(holder);
            // A synchronous commit blocks the consumer until its coordinator responds.
            if (found.empty() && has_coordinator) found = of_link(holder, coordinator);
            if (!found.empty()) return found;
        }
        // A member that is still looking for its coordinator does not notice that it is down.
        if (found = of_member_responses();
            group.members.empty() && !found.empty() && !found.front().because.empty() &&
            (found.front().whom != text(coordinator) || found.front().request == "FindCoordinator"))
            return found;
        // Its attempt to connect can outlast the outage of the coordinator.
        found = group.members.empty() || !has_coordinator ? of_member_connections() : Waits{};
        // The offsets topic is created only when a member gets through to ask for it.
        const bool is_unasked =
            !found.empty() && now_.log(now_.offsets_partition(stall_.name)).replicas.empty();
        if (!has_coordinator && !is_unasked) found.push_back(std::move(unavailable));
        if (!found.empty()) return found;
        if (found = of_fenced_member(group); !found.empty()) return found;
        if (group.rebalancing != trace::no_event) return of_rebalance(group, coordinator);
        const Situation::Member* owner = owner_in(group);
        if (owner == nullptr) return of_member_responses();
        found = of_session(*owner, coordinator);
        return found.empty() ? of_consumer(owner->client) : found;
    }
    /// The member to which the coordinator has assigned the partition; null if there is none.
    const Situation::Member* owner_in(const Situation::Group& group) const {
        const auto assigned = group.assigned.find(partition_);
        if (assigned == group.assigned.end()) return nullptr;
        const auto owner = group.members.find(assigned->second);
        return owner == group.members.end() ? nullptr : &owner->second;
    }
    /// The consumer that considers the partition its own; empty if there is none.
    trace::Name holder_in(const Situation::Group& group) {
        if (const auto held = group.holders.find(partition_); held != group.holders.end())
            return held->second;
        const core::TopicPartition wanted{text(partition_.topic), partition_.index};
        for (const scenario::Client& client : scenario_.clients)
            if (client.consumer && client.consumer->group() == stall_.name &&
                std::ranges::count(client.consumer->assign, wanted) > 0)
                return now_.name(client.id);
        return {};
    }
};

}  // namespace

std::function<Waits(core::Instant)> obstacles_of(const Stall& stall, Situation& now,
                                                 const scenario::Scenario& scenario) {
    return std::bind_front(&Obstacles::at, Obstacles(now, scenario, stall));
}

}  // namespace brokerscope::sim::cause
