#include "sim/search/fault_search/fault_plans.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// They alternate with the aimed plans that follow the head, so that a search that is cut short has
/// some of both.
constexpr std::uint64_t default_storms = 150;

}  // namespace

FaultPlans::FaultPlans(const scenario::Scenario& scenario, SearchPhases phases)
    : phases_(phases), aimed_(scenario, scenario.fault_models) {}

std::vector<FaultPlan> FaultPlans::survey_plans() const {
    const bool aims = phases_ == SearchPhases::all || phases_ == SearchPhases::aimed;
    return aims ? aimed_.survey_plans() : std::vector<FaultPlan>(1);
}

void FaultPlans::aim(const std::vector<StepSurvey>& surveys) {
    baseline_ = surveys.front();
    for (const auto& [place, counts] : baseline_) {
        steps_ += static_cast<std::uint64_t>(counts.steps);
        for (std::size_t kind = 0; kind < kinds().size(); ++kind)
            if (!kinds()[kind].needs_sequel())
                single_faults_ += static_cast<std::uint64_t>(counts.faults[kind]);
    }
    if (phases_ == SearchPhases::all || phases_ == SearchPhases::aimed) aimed_.aim(surveys);
}

std::uint64_t FaultPlans::head() const { return std::min(aimed_.size(), AimedPlans::head); }

std::uint64_t FaultPlans::last_aimed_seed() const {
    if (phases_ == SearchPhases::exhaustive) return single_faults_;
    const std::uint64_t rest = aimed_.size() - head();
    return aimed_.size() +
           (phases_ == SearchPhases::all && rest > 0 ? std::min(rest - 1, default_storms) : 0);
}

std::uint64_t FaultPlans::default_seeds() const {
    const bool has_storms = phases_ == SearchPhases::all || phases_ == SearchPhases::storms;
    return has_storms ? aimed_.size() + default_storms
                      : std::max<std::uint64_t>(1, last_aimed_seed());
}

FaultPlan FaultPlans::single_fault(std::uint64_t index) const {
    for (const auto& [place, counts] : baseline_)
        for (std::size_t kind = 0; kind < kinds().size(); ++kind) {
            const auto faults =
                kinds()[kind].needs_sequel() ? 0 : static_cast<std::uint64_t>(counts.faults[kind]);
            if (index >= faults) {
                index -= faults;
                continue;
            }
            PlannedFault fault = aimed_.planned(kind, place.step);
            fault.place = place;
            fault.skipped = static_cast<std::int64_t>(index);
            fault.counts_picks = true;
            return {fault};
        }
    return {};
}

std::optional<FaultPlan> FaultPlans::plan(std::uint64_t seed) const {
    const std::uint64_t index = seed - 1;  // seed 0 comes after all others
    if (phases_ == SearchPhases::exhaustive) return single_fault(index);
    if (phases_ == SearchPhases::aimed)
        return aimed_.size() == 0 ? FaultPlan{} : aimed_.plan(index % aimed_.size(), seed);
    if (index < head()) return aimed_.plan(index, seed);
    if (index >= last_aimed_seed()) return std::nullopt;
    const std::uint64_t later = index - head();
    if (later % 2 == 1 && later / 2 < default_storms) return std::nullopt;
    return aimed_.plan(index - std::min(later / 2, default_storms), seed);
}

}  // namespace brokerscope::sim
