#include "sim/crash_test/trial/trial.h"

#include "core/protocol/groups/find_coordinator.h"
#include "core/protocol/transactions/init_producer_id.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

constexpr Seconds stop_limit = 3;
constexpr Seconds patient_stop_limit = 10;

}  // namespace

Trial::Trial(const Spec& spec, const TrialPlan& plan, Server& server, const std::string& folder,
             const std::function<bool()>& is_cancelled)
    : trial_{spec, plan, server, folder, is_cancelled, [this] {
                 traffic_.pump(std::chrono::milliseconds(10));
                 return !trial_.is_cancelled();
             }} {
    server.defer_clients();
    if (plan.parts > 0 || plan.faults.empty()) return;
    aim_.arm(plan.faults.front());
    aim_.await_step();
}

Outcome Trial::run() {
    if (const auto prepared = trial_.workspace.prepare(trial_.server); !prepared) {
        trial_.outcome.ending = Ending::cannot_serve;
        trial_.outcome.detail = prepared.error();
        return std::move(trial_.outcome);
    }
    const auto goes_on = [this] {
        return trial_.outcome.ending <= Ending::keeps_exiting && !trial_.hooks.failure() &&
               !trial_.is_cancelled();
    };
    trial_.outcome.ending = Ending::caught_up;
    warm_up();
    trial_.hooks.set_up();
    if (trial_.plan.mirrors_project) trial_.workspace.mirror_project();
    if (goes_on()) input_.write_input();
    trial_.outcome.ending = trial_.early_ending.value_or(Ending::caught_up);
    if (goes_on() && !trial_.plan.is_probe) run_program();
    trial_.is_stopping = true;
    const bool has_results = goes_on();
    for (const ResultCheck& check : trial_.spec.checks)
        if (has_results && !check.is_topic() && !trial_.outcome.results.contains(check.what))
            results_.run_query(check, wait_until_);
    trial_.outcome.proxy_errors = trial_.relay.errors();
    trial_.hooks.tear_down();
    trial_.workspace.remove_mirror();
    if (const auto& failure = trial_.hooks.failure()) {
        trial_.outcome.ending = Ending::hook_failed;
        trial_.outcome.detail = failure->message;
        trial_.outcome.hook_output = failure->output;
    } else if (has_results && !trial_.plan.is_probe && !trial_.is_cancelled()) {
        trial_.server.end([this] { return !trial_.is_cancelled(); });
        results_.read_topics();
        consumption_.read_inputs();
        results_.save_run();
    }
    trial_.outcome.baseline = trial_.baseline;
    return std::move(trial_.outcome);
}

/// A new cluster rejects the first requests for a producer ID or a coordinator. Clients would wait
/// in real time before they retry, and some would go on without idempotence.
void Trial::warm_up() {
    const auto send = [this]<class Request>(std::size_t broker, const Request& request) {
        const core::RequestHeader header{Request::api, 0, 1, std::string(own_client_id)};
        const GuestLink link =
            trial_.server.switchboard().send_own(broker, core::encode_request(header, request));
        trial_.server.skip(core::milliseconds(50));
        trial_.server.switchboard().close_own(link);
    };
    for (std::size_t broker = 0; broker < trial_.server.endpoints().size(); ++broker)
        send(broker, core::InitProducerIdRequest{});
    send(0, core::FindCoordinatorRequest{.key = std::string(own_client_id)});
}

void Trial::run_program() {
    consumption_.note_initial_ends();
    trial_.began = clock_now();
    if (input_.has_next_part()) begin_part();
    for (Instance& instance : instances_) supervisor_.start(instance);
    trial_.outcome.ending = watch();
    trial_.outcome.has_committed_all =
        !trial_.baseline.commits.empty() && consumption_.has_committed_all();
    if (trial_.outcome.ending == Ending::stalled) trial_.outcome.detail = consumption_.backlog();
    if (trial_.is_reference()) complete_baseline();
    if (const auto& fault = aim_.fault())
        trial_.outcome.steps_like_fault = aim_.count_of(fault->step.kind());
    if (!trial_.is_reference()) trial_.outcome.unfinished_topics = consumption_.unfinished_topics();
    trial_.hooks.stop_driver();
    stop_program();
    trial_.outcome.has_backlog =
        !trial_.baseline.commits.empty() && !consumption_.has_committed_all();
}

Ending Trial::watch() {
    while (!trial_.is_cancelled()) {
        tick();
        if (trial_.hooks.failure()) return Ending::hook_failed;
        if (trial_.early_ending) return *trial_.early_ending;
        if (aim_.begin_injection()) {
            const std::optional<Fault>& fault = aim_.fault();
            const std::optional<Target>& target = aim_.target();
            ASSERT(fault && target);
            injector_.inject(*fault, *target->instance);
            aim_.end_injection();
            trial_.clock.restart();
        }
        input_.write_overdue_part();
        if (!trial_.clock.is_sample_due() || input_.awaits_fetch()) continue;
        activity_.sample();
        const auto ending = end_.ending();
        if (input_.has_next_part() &&
            (ending ? ending == Ending::caught_up : end_.is_part_settled())) {
            begin_part();
            continue;
        }
        if (ending) return *ending;
        if (!is_out_of_time()) continue;
        if (trial_.is_reference() && activity_.is_driving())
            trial_.hooks.time_out(trial_.plan.time_limit);
        return instances_.connected().empty() ? Ending::never_connects : Ending::never_idle;
    }
    return Ending::defect;
}

void Trial::begin_part() {
    part_began_ = trial_.elapsed();
    skipper_.begin_part();
    const auto fault = std::ranges::find(trial_.plan.faults, input_.part() + 1, &Fault::part);
    const bool has_fault = fault != trial_.plan.faults.end();
    aim_.arm(has_fault ? std::optional(*fault) : std::nullopt);
    if (has_fault && fault->step.is_starting())
        for (Instance& instance : instances_)
            if (instance.service == fault->step.service) supervisor_.kill(instance);
    input_.begin_part();
}

/// Without faults, the start and a silence have their own limits.
bool Trial::is_out_of_time() const {
    if (!trial_.is_reference()) return trial_.elapsed() - part_began_ > trial_.plan.time_limit;
    const std::optional<Seconds>& ready_at = activity_.ready_at();
    return ready_at && (activity_.is_driving() ? trial_.elapsed() : activity_.active_at()) >
                           *ready_at + trial_.plan.time_limit + 2 * trial_.baseline.commit_delay;
}

void Trial::tick() {
    const bool had_target = aim_.target().has_value();
    traffic_.pump(std::chrono::milliseconds(processing_.is_expected() ? 1 : 10));
    processing_.look_for_processing(nullptr);
    // The fault must not wait for the rest.
    if (aim_.target().has_value() != had_target) return;
    for (Instance& instance : instances_) supervisor_.supervise(instance);
    if (!trial_.is_stopping) {
        activity_.watch_start();
        input_.write_overdue_topics();
    }
    skipper_.skip_rebalance_delay();
}

bool Trial::wait_until(const std::function<bool()>& is_done, Seconds limit) {
    for (const Seconds until = clock_now() + limit; !is_done();) {
        if (clock_now() > until || trial_.is_cancelled()) return false;
        tick();
        if (trial_.clock.is_sample_due()) activity_.sample();
    }
    return true;
}

void Trial::complete_baseline() {
    consumption_.complete_baseline();
    if (trial_.baseline.commits.empty())
        trial_.baseline.settling_gap =
            std::max(trial_.baseline.settling_gap, trial_.baseline.working_gap);
    trial_.baseline.is_always_busy = !trial_.baseline.is_job && trial_.clock.is_always_busy();
    trial_.baseline.written_topics = trial_.outcome.written_topics;
    trial_.baseline.duration = trial_.elapsed();
    trial_.outcome.silent_groups = processing_.silent_groups();
}

void Trial::stop_program() {
    trial_.is_stopping = true;
    aim_.stop_waiting();
    traffic_.release();
    for (Instance& instance : instances_) {
        instance.starts_at.reset();
        instance.life.is_terminated = true;
        if (instance.life.process) instance.life.process->signal(Signal::terminate);
    }
    const Seconds limit =
        trial_.plan.is_patient || trial_.is_reference() ? patient_stop_limit : stop_limit;
    trial_.clock.restart();
    wait_until(
        [&] {
            return trial_.clock.quiet() > limit ||
                   std::ranges::none_of(
                       instances_, [](const Instance& one) { return one.life.process != nullptr; });
        },
        5 * limit);
    for (Instance& instance : instances_)
        if (instance.life.process) supervisor_.kill(instance);
}

}  // namespace brokerscope::sim::crash_test
