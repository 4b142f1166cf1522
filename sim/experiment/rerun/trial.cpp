#include "sim/experiment/rerun/trial.h"

#include "sim/run/run.h"
#include "sim/scenario/load.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Counts what a rerun costs, in about microseconds of CPU time, and finds its stalls and errors.
class RerunListener final : public trace::EventSink {
public:
    explicit RerunListener(const scenario::Scenario& scenario) : stalls(scenario) {}

    void on_event(const trace::Event& event) override {
        stalls.on_event(event);
        timeline.on_event(event);
        nanoseconds_ += per_event;
        if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload)) {
            nanoseconds_ += per_byte * sent->bytes;
            if (sent->api == core::ApiKey::fetch && sent->kind == trace::Kind::request)
                nanoseconds_ += per_fetched_partition * partitions_;
        } else if (const auto* created = std::get_if<trace::TopicCreated>(&event.payload)) {
            partitions_ += created->partitions;
        } else if (std::holds_alternative<trace::LeaderStarted>(event.payload) ||
                   std::holds_alternative<trace::FollowerStarted>(event.payload)) {
            nanoseconds_ += per_replica_start;
        } else if (std::holds_alternative<trace::RowWritten>(event.payload) ||
                   std::holds_alternative<trace::DiskSynced>(event.payload)) {
            nanoseconds_ += per_durable_write;
        } else {
            follow_sends(event);
        }
    }
    std::uint64_t work() const { return static_cast<std::uint64_t>(nanoseconds_ / 1000); }

    cause::StallFinder stalls;
    cause::TimelineRecorder timeline;
    std::map<std::pair<trace::Name, core::ErrorCode>, std::vector<std::int64_t>> failures;

private:
    void follow_sends(const trace::Event& event) {
        const auto add = [](std::vector<std::int64_t>& numbers, const auto& records) {
            for (std::int64_t i = 0; i < records.count; ++i)
                numbers.push_back(records.record.value + i);
        };
        if (const auto* sent = std::get_if<trace::RecordSent>(&event.payload)) {
            std::vector<std::int64_t>& batch = batches_[{event.node, sent->batch}];
            if (sent->index == 0) batch.clear();
            add(batch, *sent);
        } else if (const auto* split = std::get_if<trace::BatchSplit>(&event.payload)) {
            const auto part = batches_[{event.node, split->batch}] |
                              std::views::drop(split->index) | std::views::take(split->count);
            batches_[{event.node, split->into}] = std::vector(part.begin(), part.end());
        } else if (const auto* acked = std::get_if<trace::BatchAcknowledged>(&event.payload)) {
            batches_.erase({event.node, acked->batch});
        } else if (const auto* failed = std::get_if<trace::BatchFailed>(&event.payload)) {
            std::ranges::copy(batches_[{event.node, failed->batch}],
                              std::back_inserter(failures[{event.node, failed->error}]));
        } else if (const auto* refused = std::get_if<trace::RecordRefused>(&event.payload)) {
            add(failures[{event.node, refused->error}], *refused);
        }
    }

    std::map<std::pair<trace::Name, trace::BatchNumber>, std::vector<std::int64_t>> batches_;
    // Fitted to the CPU time of random scenarios. `per_run` includes preparing the scenario.
    static constexpr std::int64_t per_run = 3'000'000, per_event = 2000, per_byte = 3,
                                  per_fetched_partition = 180, per_replica_start = 30'000,
                                  per_durable_write = 5000;
    std::int64_t nanoseconds_ = per_run;
    std::int64_t partitions_ = 0;
};

cause::Rerun rerun(scenario::Scenario scenario, std::uint64_t work_max, core::Instant until,
                   const std::function<bool()>& go_on) {
    using End = cause::Rerun::End;
    // The variants that it is compared with would have to run as well.
    scenario.expect.compare.clear();
    scenario.others = {};
    // One row per check, with the violations of all scopes.
    std::vector<scenario::Expectation>& checks = scenario.expect.checks;
    for (scenario::Expectation& check : checks) check.scope.clear();
    const auto repeated = std::ranges::unique(checks, {}, &scenario::Expectation::name);
    checks.erase(repeated.begin(), repeated.end());
    RerunListener listener(scenario);
    Run run(scenario, {.record = false, .store_trace = false, .listener = &listener});
    listener.stalls.set_names(run.world().names());
    constexpr std::uint64_t ask_every = 1024;
    for (std::uint64_t steps = 0; run.step() && run.now() < until; ++steps) {
        if (steps % ask_every != 0) continue;
        if (go_on && !go_on()) return {.end = End::interrupted, .work = listener.work()};
        if (listener.work() > work_max) return {.end = End::too_long, .work = listener.work()};
    }
    if (!run.boot_error().empty()) return {.end = End::no_boot, .work = listener.work()};
    cause::Rerun made{.outcome = {run.report(), listener.stalls.stalls()}, .work = listener.work()};
    made.outcome.report.events = run.events();
    for (auto& [key, records] : listener.failures) {
        const std::pair names(std::string(run.world().names().text(key.first)),
                              std::string(core::to_string(key.second)));
        made.outcome.failures[names] = std::ssize(records);
        made.outcome.failed_records[names] = std::move(records);
    }
    made.timeline = std::move(listener.timeline).finish(run.world().names());
    return made;
}

std::optional<scenario::MessageFilter>* filter_of(scenario::Action& action) {
    if (auto* lose = std::get_if<scenario::Lose>(&action.what)) return &lose->filter;
    if (auto* delay = std::get_if<scenario::Delay>(&action.what)) return &delay->filter;
    if (auto* hold = std::get_if<scenario::Hold>(&action.what)) return &hold->filter;
    if (auto* answer = std::get_if<scenario::Answer>(&action.what)) return &answer->filter;
    return nullptr;
}

/// A trigger for the message as "the third Produce response from broker-1 to shop".
std::string describe_message(const Recording& recording, const Flight& flight) {
    TraceReader reader(recording.store());
    const bool is_request = flight.kind == trace::Kind::request;
    std::int64_t nth = 0;
    for (std::size_t place = reader.lower_bound(core::Instant{}); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.id > flight.sent_event) break;
        if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload))
            nth += sent->from == flight.from && sent->to == flight.to && sent->api == flight.api &&
                   sent->kind == flight.kind;
        const auto* idle = std::get_if<trace::Idle>(&event.payload);
        if (idle != nullptr && idle->api == flight.api &&
            idle->from == (is_request ? flight.from : flight.to) &&
            idle->to == (is_request ? flight.to : flight.from))
            nth += idle->exchanges;
    }
    return fmt::format("{{message.sent: {{from: {}, to: {}, api: {}, kind: {}}}, nth: {}}}",
                       recording.names().text(flight.from), recording.names().text(flight.to),
                       core::to_string(flight.api), trace::name_of(flight.kind), nth);
}

/// Input and message numbers hold for one run only. Rewrites a fault that uses them so that it
/// means the same in a changed run.
void make_portable(scenario::Fault& fault, const Recording& recording) {
    auto* at = std::get_if<scenario::AtInstant>(&fault.trigger);
    if (at == nullptr) return;
    at->step.reset();
    std::optional<scenario::MessageFilter>* filter = filter_of(fault.action);
    if (filter == nullptr || !filter->has_value()) return;
    const auto& fields = (*filter)->fields;
    const auto field = std::ranges::find(fields, "message", &scenario::FieldCondition::name);
    const auto* number = field == fields.end() ? nullptr : std::get_if<std::int64_t>(&field->value);
    const Flight* flight =
        number == nullptr ? nullptr : recording.flights().find(trace::MessageId{*number});
    if (flight == nullptr) return;
    const auto model = scenario::load_fault(
        fmt::format("{{when: {}, do: lose}}", describe_message(recording, *flight)),
        recording.scenario());
    if (!model) return;
    fault.trigger = model->trigger;
    filter->reset();
}

}  // namespace

std::optional<cause::Reruns> reruns_of(const Recording& recording, std::function<bool()> go_on) {
    if (recording.was_served()) return std::nullopt;
    cause::Reruns reruns{.scenario = recording.scenario(), .edits = recording.edits().size()};
    for (const scenario::Fault& edit : recording.edits()) {
        add_growth(reruns.scenario, edit.action);
        reruns.scenario.faults.push_back(edit);
    }
    for (scenario::Fault& fault : reruns.scenario.faults) make_portable(fault, recording);
    reruns.needs_control =
        recording.file() != nullptr || reruns.scenario.faults != recording.scenario().faults;
    reruns.run = [go_on](const scenario::Scenario& scenario, std::uint64_t work_max) {
        return rerun(scenario, work_max, core::Instant::never(), go_on);
    };
    reruns.run_until = [go_on = std::move(go_on)](const scenario::Scenario& scenario,
                                                  std::uint64_t work_max, core::Instant until) {
        return rerun(scenario, work_max, until, go_on);
    };
    return reruns;
}

std::optional<Report> try_settings(const Recording& recording,
                                   const std::vector<std::string>& settings,
                                   const std::function<bool()>& go_on) {
    if (recording.was_served()) return std::nullopt;
    const std::string text = recording.save();
    const std::uint64_t seed = recording.scenario().seed;
    const auto was =
        scenario::load(text, "the same run", {.variant = {}, .sets = {}, .seed = seed});
    auto is = scenario::load(text, "the same run", {.variant = {}, .sets = settings, .seed = seed});
    if (!was || !is || *was == *is) return std::nullopt;
    Run run(std::move(*is), {.store_trace = false});
    bool stopped = false;
    run.finish([&] {
        stopped = go_on && !go_on();
        return !stopped;
    });
    if (stopped || !run.boot_error().empty()) return std::nullopt;
    return run.report();
}

}  // namespace brokerscope::sim
