#include "sim/session/trial.h"

#include "sim/run/run.h"
#include "sim/scenario/load.h"

#include <utility>

namespace brokerscope::sim {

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
