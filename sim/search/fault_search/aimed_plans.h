#pragma once
// The aimed phase of a search: one or two faults at chosen steps, the most dangerous first.

#include "sim/search/fault_search/step_survey.h"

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
    std::string client = {};  ///< only the steps of this client's instances count; empty: all
    /// It adds no fault, but releases the request that the previous one holds.
    bool releases = false;
    std::optional<StepPlace> place = {};  ///< only the steps of this topic and client count
    /// `skipped` counts each possible fault, not each occurrence, and so decides `details.pick`.
    bool counts_picks = false;
};
using FaultPlan = std::vector<PlannedFault>;

class AimedPlans {
public:
    /// A short search gets only these plans. They do not change between releases, because a lab's
    /// marks depend on them.
    static constexpr std::size_t head = 120;

    AimedPlans(const scenario::Scenario& scenario, const std::vector<scenario::FaultModel>& models);

    const std::vector<FaultKind>& kinds() const { return kinds_; }
    core::Duration duration(FaultLength length) const;
    PlannedFault planned(std::size_t kind, ProtocolStep step) const;
    /// The runs whose steps must be surveyed: one without faults, and one for each fault
    /// that opens a sequence.
    std::vector<FaultPlan> survey_plans() const;
    /// Derives the plans. `surveys` has an entry for each of `survey_plans()`.
    void aim(const std::vector<StepSurvey>& surveys);

    std::size_t size() const { return aimed_.size(); }
    std::vector<ProtocolStep> steps() const;
    /// `seed` decides at which occurrences the faults hit.
    FaultPlan plan(std::size_t index, std::uint64_t seed) const;

private:
    /// By step and kind of fault: the occurrences at which it fits, for all topics and clients.
    using StepTotals = std::array<std::vector<std::int64_t>, protocol_step_names.size()>;
    struct Combination {
        std::optional<std::size_t> opening;  ///< the fault before it, in `openings_`
        std::size_t kind = 0;
        ProtocolStep step = ProtocolStep::heartbeat;
        bool is_at_last = false;  ///< after an opening fault: the last occurrence, not the first
        std::optional<ProtocolStep> release = {};  ///< of a held request
        /// Up to so many occurrences pass before the second fault, or before the release.
        std::int64_t spread = 0;
        std::optional<std::int64_t> skipped = {};  ///< before the first fault; none: it is drawn
        std::optional<StepPlace> place = {};       ///< of the first fault
    };

    StepTotals totals_of(const StepSurvey& survey) const;
    static bool occurs_in(const StepTotals& totals, ProtocolStep step);
    std::int64_t occurrences(const PlannedFault& fault) const;
    std::vector<Combination> by_risk(const std::vector<StepSurvey>& surveys) const;
    std::vector<Combination> for_everyone(scenario::FaultModel model) const;
    std::vector<Combination> sequences_for_each_writer(scenario::FaultModel model) const;
    std::vector<Combination> combinations(const StepTotals& survey, scenario::FaultModel model,
                                          std::optional<std::size_t> opening) const;
    std::vector<Combination> in_applications(scenario::FaultModel model) const;
    std::vector<Combination> late_requests(scenario::FaultModel model) const;
    std::vector<Combination> pairs(const StepTotals& survey, scenario::FaultModel model,
                                   std::size_t opening) const;
    /// The riskiest kinds of `model`, at most `most`, that apply where a survey has these counts.
    std::vector<std::size_t> kinds_at(const std::vector<std::int64_t>& counts,
                                      scenario::FaultModel model, std::size_t most) const;

    std::vector<scenario::FaultModel> models_;
    std::vector<FaultKind> kinds_;
    std::array<core::Duration, fault_length_count> durations_;
    std::vector<PlannedFault> openings_;
    StepSurvey places_;  ///< without faults
    StepTotals baseline_;
    std::vector<Combination> aimed_;
};

}  // namespace brokerscope::sim
