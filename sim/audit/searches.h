#pragma once
// The fault searches and single runs of one audit. No search is done twice. Internal to this
// module.

#include "sim/audit/setup.h"
#include "sim/audit/symptoms.h"
#include "sim/search/fault_search/fault_search.h"

namespace brokerscope::sim::audit {

/// One model gets aimed faults, and several get storms.
using Models = std::vector<scenario::FaultModel>;

/// What a search of one setup has seen so far.
struct Evidence {
    std::array<std::optional<FailingRun>, symptoms.size()> found;
    std::array<bool, symptoms.size()> unjudged{};  ///< in at least one run
    std::uint64_t runs = 0;
    std::uint64_t runs_with_faults = 0;
    std::vector<DefectiveRun> defects;
    std::string error;  ///< why the search could not be done
    bool is_complete = false;

    /// The first of `wanted` that was found.
    std::optional<std::size_t> first_of(const SymptomSet& wanted) const;
    /// Whether a complete search has judged `wanted` in every run, and found none of them.
    bool rules_out(const SymptomSet& wanted) const;
};

class Searches {
public:
    explicit Searches(const AuditOptions& options) : options_(options) {}

    /// Makes later searches long or usual. A search that was complete continues to the new length.
    void set_long(bool is_long) { is_long_ = is_long; }
    /// The number of runs in a search.
    std::uint64_t budget(const Models& models, bool is_long) const;
    /// Searches until the budget is spent, or soon after one of `enough` is found. The result stays
    /// valid as long as this object.
    const Evidence& search(const Setup& setup, const Models& models, const SymptomSet& enough = {});
    /// One run, with the seed and faults of `like` if that is given. Nothing if the faults do not
    /// fit the setup, or the run was stopped.
    const std::optional<Report>& run(const Setup& setup, const scenario::Scenario* like = nullptr);
    /// The smallest version of `failing` that a few runs reach.
    ShrunkFailure shrink(const scenario::Scenario& failing, const Symptom& symptom);

    /// Sets the share of the audit that is done when the next step starts and ends.
    void begin_step(double from, double to);
    /// Reports progress. Once it has returned false, it always does.
    bool go_on(std::uint64_t runs_in_progress = 0);
    bool was_stopped() const { return stopped_; }
    std::uint64_t runs() const { return runs_; }

    /// The findings with only their proof, by the text of their scenario without faults.
    std::map<std::string, Finding> proofs;

private:
    void extend(Evidence& evidence, const scenario::Scenario& scenario, const Models& models,
                std::uint64_t last_seed);

    const AuditOptions& options_;
    bool is_long_ = false;
    std::map<std::pair<std::string, Models>, Evidence> done_;  ///< by scenario text
    std::map<std::pair<std::string, std::uint64_t>, std::optional<Report>> reports_;  ///< and seed
    std::uint64_t runs_ = 0;
    std::uint64_t runs_before_step_ = 0;
    double step_from_ = 0;
    double step_to_ = 0;
    bool stopped_ = false;
};

}  // namespace brokerscope::sim::audit
