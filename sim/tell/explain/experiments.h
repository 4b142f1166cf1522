#pragma once
// Reruns a scenario to test faults and changes, and reports the results in words.

#include "sim/judge/cause/preventions.h"
#include "sim/tell/explain/subject.h"

namespace brokerscope::sim::narrative {

class Experiments {
public:
    /// Runs them, as far as `findings.what` allows. Both arguments outlive the object.
    Experiments(const Findings& findings, const cause::Harm& harm);

    const cause::NeededFaults& needed() const { return needed_; }
    /// Whether the harm is known to occur without any fault.
    bool needs_no_fault() const;
    /// `fault 0 (a crash of broker-1)`, for each fault of the main cause; empty if there is none.
    std::string main_faults() const;
    /// What the reruns showed about the faults.
    std::vector<Sentence> fault_sentences() const;
    /// The settings that the best fix changes, with the values that they had.
    std::optional<Sentence> settings_that_mattered() const;
    /// The last sentence of the summary; empty if nothing was tried.
    std::string fix() const;
    /// Everything that was tried, with its cost.
    std::vector<Sentence> change_sentences() const;
    std::vector<FaultTrial> fault_trials() const;
    std::vector<ChangeTrial> change_trials() const;

private:
    std::string describe(std::int32_t fault) const;
    std::string describe(const cause::Change& change) const;
    std::string settings_text(const cause::Change& change, bool as_they_were) const;
    std::string fault_list(const std::vector<std::int32_t>& faults) const;
    std::string side_effects(const cause::Attempt& attempt) const;
    Sentence tell_fix(const cause::Attempt& attempt) const;
    Arguments measured(std::int64_t value) const;

    const Findings& findings_;
    const Words& words_;
    const cause::Harm& harm_;
    bool is_testable_ = false;
    cause::NeededFaults needed_;
    cause::Preventions preventions_;
};

/// Tries changes through `Explainable::try_out`, for callers that supply no `reruns`.
cause::Preventions try_changes_by_callback(const Findings& findings, const cause::Harm& harm);

}  // namespace brokerscope::sim::narrative
