#include "sim/crash_test/trial/time_skipper.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

/// Other consumers of the same process get this long to join, too.
constexpr Seconds join_wait = 0.2;
/// Longer than the default of max.poll.interval.ms, for which a rebalance can wait.
constexpr core::Duration rebalance_max = core::seconds(310);
/// Longer than the default session timeout, and than the transaction timeout plus its check.
constexpr core::Duration timeouts_max = core::seconds(75);

}  // namespace

/// No client is heard meanwhile, so the heartbeats that a classic member would have sent are sent
/// for it. Its coordinator may move, so they go to every broker. For any other member, time runs at
/// its real speed whenever the session needs a heartbeat.
void TimeSkipper::skip(core::Duration time, const std::function<bool()>& goes_on) {
    constexpr core::Duration interval = core::seconds(2), step = core::milliseconds(500);
    const Run& run = trial_.server.run();
    const core::Instant until = run.now() + time;
    const auto is_needed = [&] {
        return run.now() < until && !run.has_ended() && !trial_.is_cancelled() &&
               (!goes_on || goes_on());
    };
    while (is_needed()) {
        std::vector<GuestLink> links;
        for (const Member* member : membership_.live_members())
            for (std::size_t broker = 0; broker < trial_.server.endpoints().size(); ++broker)
                if (!member->heartbeat.empty())
                    links.push_back(
                        trial_.server.switchboard().send_own(broker, member->heartbeat));
        for (const core::Instant next = run.now() + interval; run.now() < next && is_needed();) {
            core::Instant stop = std::min({until, next, run.now() + step});
            for (const Member* member : membership_.live_members())
                stop = std::min(stop, member->safe_until);
            if (stop > run.now())
                trial_.server.skip(stop - run.now());
            else
                traffic_.pump(std::chrono::milliseconds(10));
        }
        for (const GuestLink link : links) trial_.server.switchboard().close_own(link);
    }
}

/// A member's session does not run while its JoinGroup or SyncGroup waits. If that goes for all
/// running members, the coordinator only waits for a timer, and time can run ahead.
void TimeSkipper::skip_rebalance_delay() {
    const Seconds now = clock_now();
    const auto waits = [&](GuestLink link) {
        const auto known = traffic_.links().find(link);
        return known != traffic_.links().end() && known->second.joining_since &&
               !known->second.is_held && trial_.server.switchboard().awaits_response(link);
    };
    std::vector<GuestLink> waiting;
    std::set<const Instance*> waiting_instances;
    Seconds shortest = join_wait_max;
    for (const auto& [number, link] : traffic_.links()) {
        if (link.owner == nullptr || !link.joining_since || !waits(number)) continue;
        waiting.push_back(number);
        waiting_instances.insert(link.owner);
        shortest = std::min(shortest, now - *link.joining_since);
    }
    if (waiting.empty() || shortest < join_wait || traffic_.holds_requests()) return;
    const auto is_running = [&](const Instance& instance) {
        if (instance.is_finished || instance.life.is_paused) return false;
        const bool is_peer = std::ranges::any_of(waiting_instances, [&](const Instance* one) {
            return one->service == instance.service;
        });
        return (is_peer && !waiting_instances.contains(&instance)) ||
               std::ranges::any_of(instance.life.members, [&](const auto& member) {
                   return member.second.heard_at > now - heartbeat_wait &&
                          !waits(member.second.link);
               });
    };
    if (shortest < join_wait_max && std::ranges::any_of(instances_, is_running)) return;
    skip(rebalance_max,
         [&] { return !traffic_.holds_requests() && std::ranges::all_of(waiting, waits); });
    for (const GuestLink link : waiting)
        if (waits(link)) traffic_.restart_joining(link);
}

/// The program may wait for the timeout of a member or a transaction that no process has anymore.
void TimeSkipper::skip_leftovers() {
    const auto is_owned = [&](const auto& has) {
        return std::ranges::any_of(instances_, [&](const Instance& one) { return has(one.life); });
    };
    bool has_leftovers = false;
    for (const std::string& group : trial_.outcome.groups)
        for (const std::string& member : trial_.groups.group(group).members)
            has_leftovers |= !is_owned([&](const Life& life) {
                const auto known = life.members.find({group, member});
                return known != life.members.end() && known->second.heard_at > 0;
            });
    for (const std::string& id : trial_.groups.open_transactions())
        has_leftovers |=
            !is_owned([&](const Life& life) { return life.transactions.contains(id); });
    if (!has_leftovers || has_skipped_leftovers_) return;
    // The program may come to the step of the fault while a heartbeat is awaited.
    skip(timeouts_max, [this] { return !aim_.target(); });
    has_skipped_leftovers_ = !aim_.target();
    trial_.clock.restart();
}

}  // namespace brokerscope::sim::crash_test
