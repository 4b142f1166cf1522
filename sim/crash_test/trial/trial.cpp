#include "sim/crash_test/trial/trial.h"

#include "core/protocol/groups/find_coordinator.h"
#include "core/protocol/message.h"
#include "core/protocol/transactions/init_producer_id.h"
#include "sim/crash_test/storms.h"
#include "sim/run/guests/acts_from_outside.h"
#include "sim/serve/control/control_json.h"
#include "sim/serve/control/record_writer.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

constexpr Seconds stop_limit = 3;
constexpr Seconds patient_stop_limit = 10;
constexpr std::size_t moments_max = 100'000;

}  // namespace

Trial::Trial(const Spec& spec, const TrialPlan& plan, Server& server, const std::string& folder,
             const std::function<bool()>& is_cancelled)
    : spec_(spec),
      plan_(plan),
      server_(server),
      folder_(folder),
      is_cancelled_(is_cancelled),
      say_(spec.language),
      groups_(server.run()),
      relay_(server.gateway()),
      workspace_(spec, plan, relay_, folder),
      hooks_(spec, workspace_,
             [this] {
                 pump(std::chrono::milliseconds(10));
                 return !is_cancelled_();
             }),
      clock_(workspace_.folder()),
      baseline_(plan.baseline) {
    for (int number = 1; number <= spec.instances; ++number) {
        if (!spec.command.empty()) instances_.push_back({number});
        for (const auto& [name, script] : spec.services) instances_.push_back({number, name});
    }
    ASSERT(!instances_.empty(), "a test has a program");
    for (const std::string& topic : plan.late_topics) unwritten_[topic];
    server.defer_clients();
    if (plan.parts == 0 && !plan.faults.empty()) {
        fault_ = plan.faults.front();
        awaited_ = fault_->step;
    }
}

Outcome Trial::run() {
    if (const auto prepared = workspace_.prepare(server_); !prepared) {
        outcome_.ending = Ending::cannot_serve;
        outcome_.detail = prepared.error();
        return std::move(outcome_);
    }
    const auto goes_on = [this] {
        return outcome_.ending <= Ending::keeps_exiting && !hooks_.failure() && !is_cancelled_();
    };
    outcome_.ending = Ending::caught_up;
    warm_up();
    hooks_.set_up();
    if (plan_.mirrors_project) workspace_.mirror_project();
    if (goes_on()) write_input();
    outcome_.ending = early_ending_.value_or(Ending::caught_up);
    if (goes_on() && !plan_.is_probe) run_program();
    is_stopping_ = true;
    const bool has_results = goes_on();
    for (const ResultCheck& check : spec_.checks)
        if (has_results && !check.is_topic() && !outcome_.results.contains(check.what))
            run_query(check);
    outcome_.proxy_errors = relay_.errors();
    hooks_.tear_down();
    workspace_.remove_mirror();
    if (const auto& failure = hooks_.failure()) {
        outcome_.ending = Ending::hook_failed;
        outcome_.detail = failure->message;
        outcome_.hook_output = failure->output;
    } else if (has_results && !plan_.is_probe && !is_cancelled_()) {
        server_.end([this] { return !is_cancelled_(); });
        read_topics();
        read_inputs();
        save_run();
    }
    outcome_.baseline = baseline_;
    return std::move(outcome_);
}

void Trial::run_program() {
    for (const scenario::Topic& topic : spec_.scenario.cluster.topics)
        for (std::int32_t index = 0; index < topic.partitions; ++index)
            initial_ends_[{topic.name, index}] =
                high_watermark_of(server_.run(), {topic.name, index});
    began_ = clock_now();
    if (!parts_.empty()) begin_part();
    for (Instance& instance : instances_) start(instance);
    outcome_.ending = watch();
    outcome_.has_committed_all = !baseline_.commits.empty() && has_committed_all();
    if (outcome_.ending == Ending::stalled) outcome_.detail = backlog();
    if (is_reference()) complete_baseline();
    if (fault_) outcome_.steps_like_fault = step_counts_[fault_->step.kind()];
    if (!is_reference()) outcome_.unfinished_topics = unfinished_topics();
    hooks_.stop_driver();
    stop_program();
    outcome_.has_backlog = !baseline_.commits.empty() && !has_committed_all();
}

void Trial::end_early(Ending ending, std::string detail) {
    if (early_ending_) return;
    early_ending_ = ending;
    outcome_.detail = std::move(detail);
}

/// A new cluster rejects the first requests for a producer ID or a coordinator. Clients would wait
/// in real time before they retry, and some would go on without idempotence.
void Trial::warm_up() {
    const auto send = [this]<class Request>(std::size_t broker, const Request& request) {
        const core::RequestHeader header{Request::api, 0, 1, std::string(own_client_id)};
        const GuestLink link =
            server_.switchboard().send_own(broker, core::encode_request(header, request));
        server_.skip(core::milliseconds(50));
        server_.switchboard().close_own(link);
    };
    for (std::size_t broker = 0; broker < server_.endpoints().size(); ++broker)
        send(broker, core::InitProducerIdRequest{});
    send(0, core::FindCoordinatorRequest{.key = std::string(own_client_id)});
}

/// In simulated time, before the program starts.
void Trial::write_input() {
    Run& run = server_.run();
    const auto skip_to_rest = [&] {
        const core::Instant limit = run.now() + spec_.scenario.duration;
        do server_.skip(core::milliseconds(100));
        while (!run.is_at_rest() && run.now() < limit && !is_cancelled_());
    };
    skip_to_rest();
    for (const auto& [topic, records] : spec_.inputs)
        if (plan_.parts > 0 && topic == divided_topic(spec_))
            divide_input();
        else if (!unwritten_.contains(topic))
            write_file_input(topic);
    const scenario::Scenario whole = run.whole_scenario();
    for (const std::string& group : plan_.rewound_groups)
        for (const scenario::Topic& topic : whole.cluster.topics) {
            if (topic.name.starts_with("__") || plan_.share_groups.contains(group)) continue;
            act({{"do",
                  {{"reset-offsets",
                    {{"group", group}, {"topic", topic.name}, {"to", "earliest"}}}}}});
            skip_to_rest();
        }
}

void Trial::write_file_input(const std::string& topic) {
    // Its leader may be cut off right now. It is still due afterward.
    if (target_ && is_injected_ && is_fault(FaultKind::failover)) return;
    std::vector<StoredRecord> records = spec_.inputs.at(topic);
    if (const auto written = produce(server_, topic, records); !written)
        end_early(Ending::cannot_serve, written.error());
    unwritten_.erase(topic);
}

Ending Trial::watch() {
    while (!is_cancelled_()) {
        tick();
        if (hooks_.failure()) return Ending::hook_failed;
        if (early_ending_) return *early_ending_;
        if (target_ && fault_ && !std::exchange(is_injected_, true)) {
            inject(*fault_, *target_->instance);
            target_.reset();
            clock_.restart();
        }
        if (part_due_ && clock_now() > *part_due_) write_part();
        if (!clock_.is_sample_due() || part_due_) continue;
        sample();
        const auto ending = is_reference() ? ending_of_reference() : ending_of_trial();
        if (ending.value_or(Ending::caught_up) == Ending::caught_up &&
            begin_next_part(ending.has_value()))
            continue;
        if (ending) return *ending;
        if (!is_out_of_time()) continue;
        if (is_reference() && is_driving_) hooks_.time_out(plan_.time_limit);
        return connected_.empty() ? Ending::never_connects : Ending::never_idle;
    }
    return Ending::defect;
}

/// Without faults, the start and a silence have their own limits.
bool Trial::is_out_of_time() const {
    if (!is_reference()) return elapsed() - part_began_ > plan_.time_limit;
    return ready_at_ && (is_driving_ ? elapsed() : active_at_) >
                            *ready_at_ + plan_.time_limit + 2 * baseline_.commit_delay;
}

/// Starts the driver, and writes late input, when the program is ready for it.
void Trial::watch_start() {
    if (!ready_at_ &&
        (spec_.hooks.ready.empty() ? absent_services().empty() : hooks_.poll_ready())) {
        ready_at_ = elapsed();
        clock_.restart();
        if (!spec_.hooks.drive.empty()) {
            begin_work();
            hooks_.start_driver();
        }
    }
    if (std::exchange(is_driving_, hooks_.is_driving()) && !is_driving_) on_activity();
    hooks_.supervise();
    for (const auto& [topic, due] : std::map(unwritten_))
        if (due && clock_now() > *due) write_file_input(topic);
}

void Trial::tick() {
    const bool had_target = target_.has_value();
    const bool is_urgent = std::ranges::any_of(
        first_fetches_, [](const auto& one) { return one.second.instance != nullptr; });
    pump(std::chrono::milliseconds(is_urgent ? 1 : 10));
    look_for_processing(nullptr);
    // The fault must not wait for the rest.
    if (target_.has_value() != had_target) return;
    for (Instance& instance : instances_) supervise(instance);
    if (!is_stopping_) watch_start();
    skip_rebalance_delay();
}

bool Trial::wait_until(const std::function<bool()>& is_done, Seconds limit) {
    for (const Seconds until = clock_now() + limit; !is_done();) {
        if (clock_now() > until || is_cancelled_()) return false;
        tick();
        if (clock_.is_sample_due()) sample();
    }
    return true;
}

void Trial::stop_program() {
    is_stopping_ = true;
    awaited_.reset();
    release();
    for (Instance& instance : instances_) {
        instance.starts_at.reset();
        instance.life.is_terminated = true;
        if (instance.life.process) instance.life.process->signal(Signal::terminate);
    }
    const Seconds limit = plan_.is_patient || is_reference() ? patient_stop_limit : stop_limit;
    clock_.restart();
    wait_until(
        [&] {
            return clock_.quiet() > limit ||
                   std::ranges::none_of(
                       instances_, [](const Instance& one) { return one.life.process != nullptr; });
        },
        5 * limit);
    for (Instance& instance : instances_)
        if (instance.life.process) kill(instance);
}

void Trial::act(const nlohmann::ordered_json& fault) {
    nlohmann::ordered_json entry = fault;
    if (!entry.contains("when")) entry["at"] = "0s";
    const auto done = perform_act(server_.run(), json_text(entry));
    if (!done) end_early(Ending::defect, fmt::format("{}: {}", json_text(entry), done.error()));
}

void Trial::note(const Instance& instance, std::string text, bool is_fault) {
    if (!is_stopping_ && !is_reference() && outcome_.timeline.size() < moments_max)
        outcome_.timeline.push_back(
            {elapsed(), instance.number, std::move(text), is_fault, instance.service});
}

}  // namespace brokerscope::sim::crash_test
