#include "sim/crash_test/trial/end_watch.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

/// Longer than the default of auto.commit.interval.ms.
constexpr Seconds commit_wait = 6.5;
constexpr Seconds patient_settle = 5;
/// After a commit, for the response to it.
constexpr Seconds part_gap = 0.1;

}  // namespace

bool EndWatch::is_part_settled() {
    // A restart must not interrupt any work, or it would be a fault of its own.
    const bool needs_restart = std::ranges::any_of(trial_.plan.faults, [&](const Fault& one) {
        return one.part == input_.part() + 1 && one.step.is_starting();
    });
    return !needs_restart && trial_.clock.quiet() > part_gap + trial_.baseline.settling_gap &&
           !membership_.awaits_rejoin() && consumption_.has_read_all() &&
           consumption_.has_committed_all() &&
           std::ranges::all_of(instances_,
                               [](const Instance& one) { return one.life.has_connected; });
}

std::optional<Ending> EndWatch::ending_of_reference() {
    for (const std::string& line : trial_.server.notes())
        if ((line.contains("TLS") || line.contains("SASL")) && trial_.outcome.steps.empty())
            trial_.end_early(Ending::rejected, line);
    if (activity_.is_driving()) return std::nullopt;
    if (std::ranges::all_of(instances_, &Instance::is_finished)) return Ending::caught_up;
    const Seconds quiet = trial_.clock.quiet();
    if (!activity_.ready_at()) {
        if (trial_.elapsed() < trial_.spec.start_timeout &&
            (quiet < trial_.spec.start_patience || !trial_.spec.hooks.ready.empty()))
            return std::nullopt;
        trial_.hooks.time_out(trial_.spec.start_timeout);
        return Ending::never_connects;
    }
    // Many services check their topics first, and start their consumers much later.
    const bool awaits_consumer =
        !trial_.spec.inputs.empty() && (consumption_.fetched().empty() || has_idle_service());
    if ((awaits_consumer || !instances_.absent_services().empty()) &&
        quiet < 2 * trial_.spec.patience)
        return std::nullopt;
    if (instances_.connected().empty()) return Ending::never_connects;
    // One service can be done while the group of the next is still forming.
    if (awaits_group()) return std::nullopt;
    const bool has_read = consumption_.has_read_all();
    activity_.set_caught_up(consumption_.has_committed_all());
    if (trial_.plan.awaits_commits && has_read && !processing_.silent_groups().empty() &&
        trial_.elapsed() < activity_.active_at() + first_commit_wait)
        return std::nullopt;
    const Seconds settle = 3 * trial_.spec.settle;
    if (has_read && activity_.was_caught_up() && quiet > settle) return Ending::caught_up;
    const Seconds next_commit =
        std::max(commit_wait, activity_.was_caught_up() ? 0 : 1.3 * trial_.baseline.commit_delay);
    if ((has_read || activity_.was_caught_up()) && quiet > std::max(settle, next_commit))
        return Ending::caught_up;
    if (!has_read && quiet > std::max(settle, 2 * trial_.spec.patience)) return Ending::stalled;
    return std::nullopt;
}

std::optional<Ending> EndWatch::ending_of_trial() {
    if (std::ranges::all_of(instances_, &Instance::is_finished)) return Ending::caught_up;
    if (membership_.awaits_rejoin()) return std::nullopt;
    if (activity_.is_driving() || (!activity_.ready_at() && !trial_.spec.hooks.drive.empty())) {
        // The driver may wait for a program that waits for one of these.
        if (trial_.clock.quiet() > heartbeat_wait + trial_.baseline.working_gap &&
            !restart_after_fatal_error())
            skipper_.skip_leftovers();
        return std::nullopt;
    }
    const Seconds quiet = trial_.clock.quiet();
    Seconds settle = std::max(trial_.spec.settle, 1.5 * trial_.baseline.settling_gap);
    Seconds patience = trial_.spec.patience + trial_.baseline.working_gap + trial_.baseline.startup;
    if (trial_.plan.is_patient) {
        settle = std::max(2 * settle, patient_settle);
        patience *= 2;
        // An exponential backoff has grown as long as the outage.
        if (aim_.is_fault(FaultKind::outage)) settle += trial_.spec.outage;
    }
    // A producer that has nothing left to send may never connect.
    const bool is_up = std::ranges::all_of(instances_, [&](const Instance& one) {
        return one.is_finished || one.life.has_connected ||
               (one.life.process && quiet > settle + 2 * trial_.baseline.startup);
    });
    const bool has_read = consumption_.has_read_all();
    const bool has_committed = consumption_.has_committed_all();
    // A retry may be due much later, and its record has been fetched already.
    if (!has_committed && quiet <= patience + settle && !consumption_.unfinished_topics().empty())
        return std::nullopt;
    // A job says that it is done by exiting. Until then, it may still write duplicates.
    if (trial_.baseline.is_job && has_read && has_committed && quiet <= patience)
        return std::nullopt;
    if (is_up && has_read && has_committed && quiet > settle) return Ending::caught_up;
    if (!(has_read && has_committed) && quiet > heartbeat_wait + trial_.baseline.working_gap &&
        restart_after_fatal_error())
        return std::nullopt;
    // A commit that has failed need not be repeated, and a consumer with nothing to do need not
    // fetch.
    const Seconds last_wait =
        trial_.plan.is_patient
            ? patience
            : settle + 1 + 1.5 * trial_.baseline.working_gap + trial_.baseline.startup;
    if (is_up && (has_read || (has_committed && !trial_.baseline.commits.empty())) &&
        quiet > last_wait)
        return Ending::caught_up;
    if (quiet > heartbeat_wait) skipper_.skip_leftovers();
    if (quiet > std::max(patience, last_wait) + settle && !awaits_group()) return Ending::stalled;
    return std::nullopt;
}

/// The coordinator's own delay is not the program's silence, so it does not use up the patience.
bool EndWatch::awaits_group() {
    return trial_.clock.quiet() < join_wait_max + 2 * trial_.spec.patience &&
           std::ranges::any_of(
               traffic_.links(),
               [&](const auto& one) {
                   return one.second.owner != nullptr && one.second.joining_since &&
                          trial_.server.switchboard().awaits_response(one.first);
               });
}

/// One that still runs, and has neither fetched nor produced anything.
bool EndWatch::has_idle_service() const {
    std::set<std::string> idle;
    for (const Instance& one : instances_) idle.insert(one.service);
    for (const Instance& one : instances_)
        if (one.is_finished || !one.life.positions.empty()) idle.erase(one.service);
    for (const Step& step : trial_.outcome.steps)
        if (step.role() == "Produce") idle.erase(step.service);
    return !idle.empty();
}

/// A program can handle a failed send or commit. After other fatal errors, client libraries may
/// give up for good, and somebody has to restart the process. librdkafka also does if an
/// OffsetFetch gets NOT_COORDINATOR (tests/conformance/moved_coordinator.py). Returns true if it
/// was restarted now.
bool EndWatch::restart_after_fatal_error() {
    if (!aim_.fault() || !aim_.is_injected()) return false;
    const bool is_fatal = aim_.is_fault(FaultKind::fatal_error) && !aim_.is_fault_at("Produce") &&
                          aim_.fault()->step.role() != "OffsetCommit";
    const bool is_known_stall =
        aim_.is_fault(FaultKind::retriable_error) && aim_.is_fault_at("OffsetFetch") &&
        std::ranges::any_of(trial_.outcome.clients, [](const std::string& name) {
            return name.contains("rdkafka") || name.starts_with("confluent-kafka");
        });
    if ((!is_fatal && !is_known_stall) || !trial_.outcome.restarts.insert(input_.part()).second)
        return false;
    for (Instance& instance : instances_) supervisor_.kill(instance);
    trial_.clock.restart();
    return true;
}

}  // namespace brokerscope::sim::crash_test
