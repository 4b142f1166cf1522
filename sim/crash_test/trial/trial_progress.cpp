// Decides when the program is done, and when simulated time may run ahead. See trial.h.

#include "core/base/printable.h"
#include "sim/crash_test/trial/trial.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::crash_test {

namespace {

/// Longer than the default of auto.commit.interval.ms.
constexpr Seconds commit_wait = 6.5;
/// Longer than the 60 s of Kafka Connect, and the 30 s of Kafka Streams.
constexpr Seconds first_commit_wait = 65;
constexpr Seconds patient_settle = 5;
/// Files that change for so long without any request are a log, not results. Likewise for polls.
constexpr Seconds constant_writing = 12;

/// Other consumers of the same process get this long to join, too.
constexpr Seconds join_wait = 0.2;
/// After this long, a rebalance is completed without the members that have not rejoined.
constexpr Seconds join_wait_max = 6;
/// Longer than the default of heartbeat.interval.ms.
constexpr Seconds heartbeat_wait = 4;
/// Longer than the default of max.poll.interval.ms, for which a rebalance can wait.
constexpr core::Duration rebalance_max = core::seconds(310);
/// Longer than the default session timeout, and than the transaction timeout plus its check.
constexpr core::Duration timeouts_max = core::seconds(75);

}  // namespace

void Trial::sample() {
    const bool is_busy =
        !baseline_.is_always_busy && std::ranges::any_of(instances_, [](Instance& one) {
            return one.life.process && one.life.process->is_busy();
        });
    if (clock_.sample(is_busy)) on_weak_sign("");
}

void Trial::on_weak_sign(const std::string& source) {
    if (baseline_.constant_signs.contains(source)) return;
    const bool may_be_work = !source.empty() && (!ready_at_ || is_driving_ ||
                                                 (!outcome_.groups.empty() && !was_caught_up_));
    if (is_reference() &&
        clock_.without_requests() > (may_be_work ? first_commit_wait : constant_writing)) {
        baseline_.constant_signs.insert(source);
        const auto idle = std::ranges::remove_if(
            std::views::drop(outcome_.steps, static_cast<std::ptrdiff_t>(steps_at_activity_)),
            [&](const Step& step) { return !source.empty() && step.proxy == source; });
        outcome_.steps.erase(idle.begin(), idle.end());
    }
    on_gap();
    clock_.restart_for_file();
}

/// A silence has ended.
void Trial::on_gap() {
    if (!is_reference() || is_stopping_ || (!has_begun_work_ && outcome_.written_topics.empty()))
        return;
    Seconds& longest = was_caught_up_ ? baseline_.settling_gap : baseline_.working_gap;
    longest = std::max(longest, clock_.quiet());
}

void Trial::on_activity() {
    on_gap();
    clock_.restart();
    active_at_ = elapsed();
    steps_at_activity_ = outcome_.steps.size();
}

bool Trial::has_read(const core::TopicPartition& partition) {
    if (!groups_.has_records_from(partition, core::Offset{0})) return true;
    return std::ranges::any_of(instances_, [&](const Instance& instance) {
        const auto position = instance.life.positions.find(partition);
        return position != instance.life.positions.end() &&
               !groups_.has_records_from(partition, position->second);
    });
}

bool Trial::has_read_all() {
    return unwritten_.empty() &&
           std::ranges::all_of(is_reference() ? fetched_ : baseline_.inputs,
                               [&](const core::TopicPartition& one) { return has_read(one); });
}

/// Without a baseline: every partition of the topics that it fetches, for one of its groups.
bool Trial::has_committed_all() {
    for (const auto& [group, partitions] : baseline_.commits)
        for (const core::TopicPartition& partition : partitions)
            if (!groups_.has_committed_all(group, partition)) return false;
    if (!is_reference()) return true;
    std::set<core::TopicPartition> partitions = fetched_;
    for (const core::TopicPartition& partition : fetched_)
        if (const scenario::Topic* topic = spec_.scenario.topic(partition.topic))
            for (std::int32_t index = 0; index < topic->partitions; ++index)
                partitions.insert({topic->name, index});
    return !partitions.empty() && std::ranges::all_of(partitions, [&](const auto& partition) {
        return std::ranges::any_of(outcome_.groups, [&](const std::string& group) {
            return groups_.has_committed_all(group, partition);
        });
    });
}

std::int64_t Trial::committed_total() const {
    std::int64_t total = 0;
    for (const std::string& group : outcome_.groups)
        for (const auto& [partition, offset] : groups_.group(group).offsets) total += offset.value;
    return total;
}

/// The groups of each service that has got records, but has committed nothing.
std::set<std::string> Trial::silent_groups() const {
    std::set<std::string> silent;
    for (const Instance& instance : instances_)
        if (const auto fetch = first_fetches_.find(instance.service);
            fetch != first_fetches_.end() && !fetch->second.has_committed)
            silent.insert(instance.life.groups.begin(), instance.life.groups.end());
    return silent;
}

/// The coordinator's own delay is not the program's silence, so it does not use up the patience.
bool Trial::awaits_group() {
    return clock_.quiet() < join_wait_max + 2 * spec_.patience &&
           std::ranges::any_of(
               links_,
               [&](const auto& one) {
                   return one.second.owner != nullptr && one.second.joining_since &&
                          server_.switchboard().awaits_response(one.first);
               });
}

/// One that still runs, and has neither fetched nor produced anything.
bool Trial::has_idle_service() const {
    std::set<std::string> idle;
    for (const Instance& one : instances_) idle.insert(one.service);
    for (const Instance& one : instances_)
        if (one.is_finished || !one.life.positions.empty()) idle.erase(one.service);
    for (const Step& step : outcome_.steps)
        if (step.role() == "Produce") idle.erase(step.service);
    return !idle.empty();
}

std::optional<Ending> Trial::ending_of_reference() {
    for (const std::string& line : server_.notes())
        if ((line.contains("TLS") || line.contains("SASL")) && outcome_.steps.empty())
            end_early(Ending::rejected, line);
    if (is_driving_) return std::nullopt;
    if (std::ranges::all_of(instances_, &Instance::is_finished)) return Ending::caught_up;
    const Seconds quiet = clock_.quiet();
    if (!ready_at_) {
        if (elapsed() < spec_.start_timeout &&
            (quiet < spec_.start_patience || !spec_.hooks.ready.empty()))
            return std::nullopt;
        hooks_.time_out(spec_.start_timeout);
        return Ending::never_connects;
    }
    // Many services check their topics first, and start their consumers much later.
    const bool awaits_consumer = !spec_.inputs.empty() && (fetched_.empty() || has_idle_service());
    if ((awaits_consumer || !absent_services().empty()) && quiet < 2 * spec_.patience)
        return std::nullopt;
    if (connected_.empty()) return Ending::never_connects;
    // One service can be done while the group of the next is still forming.
    if (awaits_group()) return std::nullopt;
    const bool has_read = has_read_all();
    was_caught_up_ = has_committed_all();
    if (plan_.awaits_commits && has_read && !silent_groups().empty() &&
        elapsed() < active_at_ + first_commit_wait)
        return std::nullopt;
    const Seconds settle = 3 * spec_.settle;
    if (has_read && was_caught_up_ && quiet > settle) return Ending::caught_up;
    const Seconds next_commit =
        std::max(commit_wait, was_caught_up_ ? 0 : 1.3 * baseline_.commit_delay);
    if ((has_read || was_caught_up_) && quiet > std::max(settle, next_commit))
        return Ending::caught_up;
    if (!has_read && quiet > std::max(settle, 2 * spec_.patience)) return Ending::stalled;
    return std::nullopt;
}

std::optional<Ending> Trial::ending_of_trial() {
    if (std::ranges::all_of(instances_, &Instance::is_finished)) return Ending::caught_up;
    if (clock_now() < awaits_rejoin_until_) return std::nullopt;
    if (is_driving_ || (!ready_at_ && !spec_.hooks.drive.empty())) {
        // The driver may wait for a program that waits for one of these.
        if (clock_.quiet() > heartbeat_wait + baseline_.working_gap && !restart_after_fatal_error())
            skip_leftovers();
        return std::nullopt;
    }
    const Seconds quiet = clock_.quiet();
    Seconds settle = std::max(spec_.settle, 1.5 * baseline_.settling_gap);
    Seconds patience = spec_.patience + baseline_.working_gap + baseline_.startup;
    if (plan_.is_patient) {
        settle = std::max(2 * settle, patient_settle);
        patience *= 2;
        // An exponential backoff has grown as long as the outage.
        if (is_fault(FaultKind::outage)) settle += spec_.outage;
    }
    // A producer that has nothing left to send may never connect.
    const bool is_up = std::ranges::all_of(instances_, [&](const Instance& one) {
        return one.is_finished || one.life.has_connected ||
               (one.life.process && quiet > settle + 2 * baseline_.startup);
    });
    const bool has_read = has_read_all();
    const bool has_committed = has_committed_all();
    // A retry may be due much later, and its record has been fetched already.
    if (!has_committed && quiet <= patience + settle && !unfinished_topics().empty())
        return std::nullopt;
    // A job says that it is done by exiting. Until then, it may still write duplicates.
    if (baseline_.is_job && has_read && has_committed && quiet <= patience) return std::nullopt;
    if (is_up && has_read && has_committed && quiet > settle) return Ending::caught_up;
    if (!(has_read && has_committed) && quiet > heartbeat_wait + baseline_.working_gap &&
        restart_after_fatal_error())
        return std::nullopt;
    // A commit that has failed need not be repeated, and a consumer with nothing to do need not
    // fetch.
    const Seconds last_wait =
        plan_.is_patient ? patience : settle + 1 + 1.5 * baseline_.working_gap + baseline_.startup;
    if (is_up && (has_read || (has_committed && !baseline_.commits.empty())) && quiet > last_wait)
        return Ending::caught_up;
    if (quiet > heartbeat_wait) skip_leftovers();
    if (quiet > std::max(patience, last_wait) + settle && !awaits_group()) return Ending::stalled;
    return std::nullopt;
}

std::string Trial::backlog() {
    std::vector<std::string> names;
    for (const core::TopicPartition& partition : is_reference() ? fetched_ : baseline_.inputs)
        if (!has_read(partition)) names.push_back(core::printable(core::to_string(partition)));
    constexpr std::size_t shown_max = 5;
    if (names.size() > shown_max) {
        names.resize(shown_max);
        names.emplace_back("…");
    }
    return fmt::format("{}", fmt::join(names, ", "));
}

void Trial::complete_baseline() {
    for (const core::TopicPartition& partition : fetched_) {
        if (has_read(partition) || baseline_.is_job) baseline_.inputs.insert(partition);
        for (const std::string& group : outcome_.groups)
            if (groups_.group(group).offsets.contains(partition) &&
                groups_.has_committed_all(group, partition))
                baseline_.commits[group].insert(partition);
    }
    // A topic for retries is empty without faults, so only its reader shows whose work it is.
    for (const Instance& instance : instances_) {
        const std::set<std::string>& groups = instance.life.groups;
        if (groups.size() != 1 || !baseline_.commits.contains(*groups.begin())) continue;
        for (const auto& [partition, position] : instance.life.positions)
            if (!groups_.has_records_from(partition, core::Offset{0}))
                baseline_.commits[*groups.begin()].insert(partition);
    }
    if (baseline_.commits.empty())
        baseline_.settling_gap = std::max(baseline_.settling_gap, baseline_.working_gap);
    baseline_.is_always_busy = !baseline_.is_job && clock_.is_always_busy();
    baseline_.written_topics = outcome_.written_topics;
    baseline_.duration = elapsed();
    outcome_.silent_groups = silent_groups();
}

std::set<std::string> Trial::unfinished_topics() {
    std::set<std::string> topics;
    for (const auto& [group, partitions] : baseline_.commits)
        for (const core::TopicPartition& partition : partitions)
            if (outcome_.written_topics.contains(partition.topic) &&
                !baseline_.written_topics.contains(partition.topic) &&
                !groups_.has_committed_all(group, partition))
                topics.insert(partition.topic);
    return topics;
}

std::vector<const Trial::Member*> Trial::live_members() const {
    // Longer than the default of group.consumer.max.heartbeat.interval.ms.
    constexpr Seconds silence_max = 16;
    std::vector<const Member*> members;
    for (const Instance& instance : instances_)
        for (const auto& [key, member] : instance.life.members)
            if (!instance.life.is_paused && member.heard_at > clock_now() - silence_max)
                members.push_back(&member);
    return members;
}

/// No client is heard meanwhile, so the heartbeats that a classic member would have sent are sent
/// for it. Its coordinator may move, so they go to every broker. For any other member, time runs at
/// its real speed whenever the session needs a heartbeat.
void Trial::skip(core::Duration time, const std::function<bool()>& goes_on) {
    constexpr core::Duration interval = core::seconds(2), step = core::milliseconds(500);
    const Run& run = server_.run();
    const core::Instant until = run.now() + time;
    const auto is_needed = [&] {
        return run.now() < until && !run.has_ended() && !is_cancelled_() && (!goes_on || goes_on());
    };
    while (is_needed()) {
        std::vector<GuestLink> links;
        for (const Member* member : live_members())
            for (std::size_t broker = 0; broker < server_.endpoints().size(); ++broker)
                if (!member->heartbeat.empty())
                    links.push_back(server_.switchboard().send_own(broker, member->heartbeat));
        for (const core::Instant next = run.now() + interval; run.now() < next && is_needed();) {
            core::Instant stop = std::min({until, next, run.now() + step});
            for (const Member* member : live_members()) stop = std::min(stop, member->safe_until);
            if (stop > run.now())
                server_.skip(stop - run.now());
            else
                pump(std::chrono::milliseconds(10));
        }
        for (const GuestLink link : links) server_.switchboard().close_own(link);
    }
}

/// A member's session does not run while its JoinGroup or SyncGroup waits. If that goes for all
/// running members, the coordinator only waits for a timer, and time can run ahead.
void Trial::skip_rebalance_delay() {
    const Seconds now = clock_now();
    const auto waits = [&](GuestLink link) {
        const auto known = links_.find(link);
        return known != links_.end() && known->second.joining_since && !known->second.is_held &&
               server_.switchboard().awaits_response(link);
    };
    std::vector<GuestLink> waiting;
    std::set<const Instance*> waiting_instances;
    Seconds shortest = join_wait_max;
    for (const auto& [number, link] : links_) {
        if (link.owner == nullptr || !link.joining_since || !waits(number)) continue;
        waiting.push_back(number);
        waiting_instances.insert(link.owner);
        shortest = std::min(shortest, now - *link.joining_since);
    }
    if (waiting.empty() || shortest < join_wait || !held_.empty()) return;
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
    skip(rebalance_max, [&] { return held_.empty() && std::ranges::all_of(waiting, waits); });
    for (const GuestLink link : waiting)
        if (waits(link)) links_[link].joining_since = clock_now();
}

/// A program can handle a failed send or commit. After other fatal errors, client libraries may
/// give up for good, and somebody has to restart the process. librdkafka also does if an
/// OffsetFetch gets NOT_COORDINATOR (tests/conformance/moved_coordinator.py). Returns true if it
/// was restarted now.
bool Trial::restart_after_fatal_error() {
    if (!fault_ || !is_injected_) return false;
    const bool is_fatal = is_fault(FaultKind::fatal_error) && !is_fault_at("Produce") &&
                          fault_->step.role() != "OffsetCommit";
    const bool is_known_stall =
        is_fault(FaultKind::retriable_error) && is_fault_at("OffsetFetch") &&
        std::ranges::any_of(outcome_.clients, [](const std::string& name) {
            return name.contains("rdkafka") || name.starts_with("confluent-kafka");
        });
    if ((!is_fatal && !is_known_stall) || !outcome_.restarts.insert(part_).second) return false;
    for (Instance& instance : instances_) kill(instance);
    clock_.restart();
    return true;
}

/// The program may wait for the timeout of a member or a transaction that no process has anymore.
void Trial::skip_leftovers() {
    const auto is_owned = [&](const auto& has) {
        return std::ranges::any_of(instances_, [&](const Instance& one) { return has(one.life); });
    };
    bool has_leftovers = false;
    for (const std::string& group : outcome_.groups)
        for (const std::string& member : groups_.group(group).members)
            has_leftovers |= !is_owned([&](const Life& life) {
                const auto known = life.members.find({group, member});
                return known != life.members.end() && known->second.heard_at > 0;
            });
    for (const std::string& id : groups_.open_transactions())
        has_leftovers |=
            !is_owned([&](const Life& life) { return life.transactions.contains(id); });
    if (!has_leftovers || has_skipped_leftovers_) return;
    // The program may come to the step of the fault while a heartbeat is awaited.
    skip(timeouts_max, [this] { return !target_; });
    has_skipped_leftovers_ = !target_;
    clock_.restart();
}

}  // namespace brokerscope::sim::crash_test
