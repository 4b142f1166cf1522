#include "sim/explain/rerun/trial.h"

#include "sim/explain/rerun/outcome_listener.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/session/portable_actions.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

cause::Rerun rerun(scenario::Scenario scenario, std::uint64_t work_max, core::Instant until,
                   const std::function<bool()>& go_on) {
    using End = cause::Rerun::End;
    // The variants that it is compared with would have to run as well.
    scenario.expect.compare.clear();
    scenario.others = {};
    cause::OutcomeListener listener(scenario);
    Run run(scenario, {.record = false, .store_trace = false, .listener = &listener});
    listener.set_names(run.world().names());
    constexpr std::uint64_t ask_every = 1024;
    for (std::uint64_t steps = 0; run.step() && run.now() < until; ++steps) {
        if (steps % ask_every != 0) continue;
        if (go_on && !go_on()) return {.end = End::interrupted, .work = listener.work()};
        if (listener.work() > work_max) return {.end = End::too_long, .work = listener.work()};
    }
    if (!run.error().empty()) return {.end = End::no_boot, .work = listener.work()};
    cause::Rerun made = std::move(listener).finish(run.report());
    made.outcome.report.events = run.events();
    return made;
}

}  // namespace

std::optional<cause::Reruns> reruns_of(const Recording& recording, std::function<bool()> go_on) {
    if (recording.was_served()) return std::nullopt;
    cause::Reruns reruns{.scenario = recording.scenario(), .edits = recording.edits().size()};
    for (const scenario::Fault& edit : recording.edits()) {
        add_growth(reruns.scenario, edit.action);
        reruns.scenario.faults.push_back(edit);
    }
    reruns.scenario.faults = portable(std::move(reruns.scenario.faults), recording.scenario(),
                                      TraceReader(recording.store()));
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
    if (stopped || !run.error().empty()) return std::nullopt;
    return run.report();
}

}  // namespace brokerscope::sim
