#pragma once
// What each seed of a search tries: an aimed plan, a storm, or one of all single faults.

#include "sim/search/fault_search/aimed_plans.h"
#include "sim/search/fault_search/search_phases.h"

namespace brokerscope::sim {

class FaultPlans {
public:
    FaultPlans(const scenario::Scenario& scenario, SearchPhases phases);

    SearchPhases phases() const { return phases_; }
    const AimedPlans& aimed() const { return aimed_; }
    const std::vector<FaultKind>& kinds() const { return aimed_.kinds(); }
    /// The runs whose steps must be surveyed. The first has no faults.
    std::vector<FaultPlan> survey_plans() const;
    /// `surveys` has an entry for each of `survey_plans()`.
    void aim(const std::vector<StepSurvey>& surveys);

    /// Those of the run without faults at which some single fault fits.
    std::uint64_t steps() const { return steps_; }
    std::uint64_t single_faults() const { return single_faults_; }
    /// No later seed has a new aimed plan.
    std::uint64_t last_aimed_seed() const;
    /// Seeds 1 to this number have all plans, and 150 storms if there are any.
    std::uint64_t default_seeds() const;

    /// Nothing if the seed is a storm.
    std::optional<FaultPlan> plan(std::uint64_t seed) const;

private:
    FaultPlan single_fault(std::uint64_t index) const;
    std::uint64_t head() const;

    SearchPhases phases_;
    AimedPlans aimed_;
    StepSurvey baseline_;
    std::uint64_t steps_ = 0;
    std::uint64_t single_faults_ = 0;
};

}  // namespace brokerscope::sim
