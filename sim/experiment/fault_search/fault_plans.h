#pragma once
// Which faults each seed tries: first every aimed combination, then random ones.

#include "sim/experiment/fault_search/fault_kinds.h"
#include "sim/experiment/fault_search/protocol_steps.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// A fault that waits for its step. It can only follow the plan's earlier faults.
struct PlannedFault {
    std::size_t kind = 0;  ///< an index into the search's kinds
    ProtocolStep step = ProtocolStep::heartbeat;
    /// So many suitable occurrences pass first. If there are fewer, the last one is used.
    std::int64_t skipped = 0;
    FaultDetails details;
    bool takes_any_step = false;  ///< if its own step does not occur
    bool waits_for_recovery = false;
    std::string client = {};  ///< only the steps of this client's instances count; empty: all
    /// It adds no fault, but releases the request that the previous one holds.
    bool releases = false;
};
using FaultPlan = std::vector<PlannedFault>;

/// By step and kind of fault: at how many occurrences of the step that kind could be injected.
using StepSurvey = std::array<std::vector<std::int64_t>, protocol_step_names.size()>;

class FaultPlans {
public:
    static constexpr std::size_t faults_max = 3;

    FaultPlans(const scenario::Scenario& scenario, const std::vector<scenario::FaultModel>& models);

    const std::vector<FaultKind>& kinds() const { return kinds_; }
    /// The runs whose steps must be surveyed: one without faults, and one for each fault
    /// that opens a sequence.
    std::vector<FaultPlan> survey_plans() const;
    /// Derives the aimed combinations. `surveys` has an entry for each of `survey_plans()`.
    void aim(const std::vector<StepSurvey>& surveys);

    /// Seeds 1 to this number are aimed.
    std::uint64_t aimed_count() const { return aimed_.size(); }
    /// The steps of the aimed combinations.
    std::vector<ProtocolStep> aimed_steps() const;
    FaultPlan plan(std::uint64_t seed) const;

private:
    struct Combination {
        std::optional<std::size_t> opening;  ///< the fault before it, in `openings_`
        std::size_t kind = 0;
        ProtocolStep step = ProtocolStep::heartbeat;
        bool is_at_last = false;  ///< after an opening fault: the last occurrence, not the first
        std::optional<ProtocolStep> release = {};  ///< of a held request
        /// Up to so many occurrences pass before the second fault, or before the release.
        std::int64_t spread = 0;
        std::optional<std::int64_t> skipped = {};  ///< before the first fault; none: it is drawn
    };

    PlannedFault planned(std::size_t kind, ProtocolStep step) const;
    std::int64_t occurrences(std::size_t kind, ProtocolStep step) const;
    std::vector<Combination> combinations(const StepSurvey& survey, scenario::FaultModel model,
                                          std::optional<std::size_t> opening) const;
    std::vector<Combination> in_applications(scenario::FaultModel model) const;
    std::vector<Combination> late_requests(scenario::FaultModel model) const;
    std::vector<Combination> pairs(const StepSurvey& survey, scenario::FaultModel model,
                                   std::size_t opening) const;
    /// The riskiest kinds of `model`, at most `most`, that apply where a survey has these counts.
    std::vector<std::size_t> kinds_at(const std::vector<std::int64_t>& counts,
                                      scenario::FaultModel model, std::size_t most) const;
    FaultPlan random_plan(std::uint64_t seed) const;

    std::vector<scenario::FaultModel> models_;
    std::vector<FaultKind> kinds_;
    std::array<core::Duration, fault_length_count> durations_;
    std::vector<PlannedFault> openings_;
    StepSurvey baseline_;
    std::vector<Combination> aimed_;
};

}  // namespace brokerscope::sim
