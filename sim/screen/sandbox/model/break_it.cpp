#include "sim/screen/sandbox/model/break_it.h"

#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/screen/sandbox/model/deployment.h"
#include "sim/screen/sandbox/model/playthrough.h"
#include "sim/search/fault_search/search_space.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

constexpr std::uint64_t runs_max = 200;
/// Faults are placed while the producers of the searched scenario send.
constexpr core::Instant search_end{core::seconds(24).ns};
constexpr core::Instant watch_end{core::seconds(90).ns};

bool has_found(const Report& report, std::initializer_list<Check> checks) {
    return std::ranges::any_of(report.checks, [&](const CheckRow& row) {
        return row.found > 0 &&
               std::ranges::any_of(checks, [&](Check one) { return row.name == one; });
    });
}

/// Plays the faults of a failed run in the sandbox, whose producers never stop.
std::optional<Breakage> reproduce(const Setup& setup, const scenario::Scenario& failed,
                                  bool as_loss) {
    Script script{.start = setup, .seed = failed.seed};
    for (const scenario::Fault& fault : failed.faults) {
        // The sandbox has no place for a consumer that the user has not added.
        if (std::holds_alternative<scenario::Scale>(fault.action.what)) return std::nullopt;
        script.found.push_back(to_yaml(fault));
    }
    Playthrough run(Deployment(script).scenario_text(time_max));
    run.go_to(watch_end);
    const auto fits = [&](const Harm& one) { return one.is_loss() || !as_loss; };
    if (std::ranges::none_of(run.account().harms(), fits) || run.view().faults().empty())
        return std::nullopt;
    return Breakage{std::move(script),
                    std::ranges::min(run.view().faults(), {}, &FaultView::since).since};
}

}  // namespace

BreakResult break_it(Setup setup,
                     const std::function<bool(std::uint64_t done, std::uint64_t total)>& go_on) {
    using Model = scenario::FaultModel;
    // Without traffic, no fault could do harm, and every setup would look safe.
    for (TopicSetup& topic : setup.topics) topic.settings.sends_by_hand = false;
    auto loaded =
        scenario::load(Deployment(Script{.start = setup}).scenario_text(search_end), "the sandbox");
    if (!loaded) return {};  // one of the other settings may need more time
    BreakResult result;
    // The user is to watch the faults, so there are no storms.
    const auto space = SearchSpace::survey(
        std::move(*loaded), {Model::one_broker, Model::network, Model::clients}, 1,
        [&] { return go_on(0, runs_max); }, SearchPhases::aimed);
    while (space && result.runs < runs_max && go_on(result.runs, runs_max)) {
        const SearchRun searched = space->run(++result.runs);
        const Report report = searched.run->report();
        const scenario::Scenario& failed = searched.run->scenario();
        if (has_found(report, {Check::lost_acked, Check::lost_effect})) {
            if (auto loss = reproduce(setup, failed, true)) {
                result.found = std::move(loss);
                break;
            }
        }
        if (!result.found && has_found(report, {Check::dup_log, Check::dup_effect, Check::order_log,
                                                Check::order_key}))
            result.found = reproduce(setup, failed, false);
    }
    return result;
}

}  // namespace brokerscope::sim::sandbox
