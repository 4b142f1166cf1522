#pragma once
// Reruns a scenario to test faults and changes, and reports the results in words.

#include "sim/experiment/explain/subject.h"
#include "sim/experiment/remedy/preventions.h"
#include "sim/experiment/rerun/excerpt.h"

namespace brokerscope::sim::narrative {

class Experiments {
public:
    /// Tests the faults, as far as `findings.what` allows. Both arguments outlive the object.
    Experiments(const Findings& findings, const cause::Harm& harm);
    Experiments(const Experiments&) = delete;
    Experiments& operator=(const Experiments&) = delete;

    /// Compares the results with the facts of the story. Faults and settings that they name come
    /// first. Returns whether that has cleared a fault, which changes the story.
    bool weigh(const std::vector<Fact>& facts);
    /// Reruns the faults that the summary names, and adds one if they do not reproduce the case.
    void confirm(const std::vector<Fact>& facts);
    /// Checks that a rerun with the named faults takes the steps of `facts`, and otherwise looks
    /// for faults with which it does. Returns whether it found some, which changes the story.
    bool retrace(const std::vector<Fact>& facts);
    /// Call after `weigh`.
    void try_changes();

    const cause::NeededFaults& needed() const { return needed_; }
    /// Whether the harm is known to occur without any fault.
    bool needs_no_fault() const;
    /// The faults of the main cause. If the reruns were cut short, only those known to matter, if
    /// there are any.
    std::vector<std::int32_t> blamed() const;
    /// `fault 0 (a crash of broker-1)`, for each of them; empty if there is none.
    std::string main_faults() const;
    /// The same as a plain list.
    std::string listed_faults() const;
    /// The same for another set of faults that is enough too; empty if none was found.
    std::string other_faults() const;
    /// The faults that the case being told needs; empty unless they differ from the main ones.
    std::vector<std::int32_t> own() const;
    std::string own_faults() const;
    /// The faults that were waited for in this run; empty if the reruns blame them all anyway.
    std::string acting_faults() const;
    /// Whether a consumer's harm needed faults that appear nowhere in its story.
    bool is_indirect() const;
    /// Given if no fact cites the blamed faults, and another seed has the harm without them.
    std::optional<std::uint64_t> seed_without_faults() const { return calm_seed_; }
    /// Whether other faults do most of such harm without the main ones.
    bool is_replaceable() const { return is_alternative_idle_ && !needed_.alternative.empty(); }
    /// Whether a good part of the harm is not due to the main faults.
    bool is_partial() const;
    /// Whether one of the main waits was for a fault.
    bool is_awaited() const { return !awaited_.empty(); }
    /// Whether the summary may name this fault.
    bool names(std::int32_t fault) const;
    /// The sentence that says how much of the run the reruns cover; empty if they cover all of it.
    std::string extent() const;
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
    std::vector<Sentence> own_fault_sentences(const std::vector<std::int32_t>& own) const;
    std::string describe(std::int32_t fault) const;
    std::string describe(const cause::Change& change) const;
    std::string settings_text(const cause::Change& change, bool as_they_were) const;
    std::string setting_text(const cause::Setting& setting, bool as_it_was) const;
    std::string described(const std::vector<std::int32_t>& faults) const;
    /// Without the faults that the story does not show, and that the harm can do without.
    std::vector<std::int32_t> evident(const std::vector<std::int32_t>& faults) const;
    /// The same, but faults that the story does not show are set apart.
    std::string described_as_cause(std::vector<std::int32_t> faults) const;
    std::vector<std::int32_t> acting() const;
    std::vector<std::int32_t> named_faults() const;
    bool is_shown(std::int32_t fault) const;
    bool is_dispensable(std::int32_t fault) const;
    bool has_left_its_mark(std::int32_t fault) const;
    std::string_view action_of(std::int32_t fault) const;
    bool starts_the_stall(std::int32_t fault) const;
    std::string victim_of(trace::EventId fired) const;
    bool hands_over_leadership(std::int32_t fault) const;
    std::vector<std::string> targets_of(std::int32_t fault) const;
    bool is_on_client(std::int32_t fault) const;
    void find_timing_faults(std::vector<std::int32_t> named);
    bool shares_a_node(std::int32_t fault) const;
    bool shares_a_broker(std::int32_t fault) const;
    std::string fault_list(const std::vector<std::int32_t>& faults) const;
    std::string side_effects(const cause::Attempt& attempt) const;
    /// Names the starts and heals that a rerun with only `faults` also has.
    std::string kept_repairs(const std::vector<std::int32_t>& faults) const;
    Sentence incidental_sentence() const;
    /// For tests that the story calls for.
    cause::Lab extra_lab(std::uint64_t budget) const;
    void test_own_case();
    bool drop_bystanders();
    bool is_late(std::int32_t fault) const;
    bool prefer_acting_set();
    bool prefer_involved(cause::Lab& lab);
    void retest_example(cause::Lab& lab);
    bool drop_late_faults();
    bool is_of_consumer() const;
    bool drop_prolonging();
    bool drop_incidental(cause::Lab& lab);
    bool drop_spare(cause::Lab& lab);
    bool keep_cited(cause::Lab& lab);
    bool drop_amplifiers(cause::Lab& lab);
    bool is_in_facts(const cause::Change& change) const;
    std::string best_fix() const;
    /// What else gets worse. Empty if nothing does.
    std::string drawbacks(const cause::Attempt& attempt) const;
    Sentence tell_fix(const cause::Attempt& attempt) const;
    Arguments measured(std::int64_t value) const;
    /// The harm in the part of the run that the reruns cover, as a user reads it.
    std::int64_t value_before() const;

    const Findings& findings_;
    const Words& words_;
    const cause::Harm& harm_;
    bool is_testable_ = false;
    bool is_alternative_idle_ = false;
    bool has_amplifiers_ = false;

    cause::Reruns reruns_;
    std::optional<cause::Excerpt> excerpt_;
    std::optional<cause::Lab> lab_;
    cause::NeededFaults needed_;
    cause::Preventions preventions_;
    cause::Incidental incidental_;
    std::vector<std::int32_t> involved_;  ///< the faults that the facts cite
    std::vector<std::int32_t> awaited_;
    std::vector<std::int32_t> retraced_;  ///< see `retrace`
    std::set<std::int32_t> timing_;       ///< not needed with other seeds

    std::set<std::int32_t> rooted_;        ///< behind a wait that the summary may tell
    std::optional<std::int32_t> missing_;  ///< without it, the named faults do not cause the case
    std::vector<std::int32_t> over_;       ///< faults that had ended before the first fact
    std::optional<std::uint64_t> calm_seed_;
    core::Instant harm_done_ = core::Instant::never();  ///< by the last fact
    std::string facts_text_;
    std::set<Message> told_;  ///< the kinds of the facts
};

/// Tries changes through `Explainable::try_out`, for callers that supply no `reruns`.
cause::Preventions try_changes_by_callback(const Findings& findings, const cause::Harm& harm);

}  // namespace brokerscope::sim::narrative
