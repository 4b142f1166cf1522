#pragma once
// Puts the results of an analysis into words. Nothing here decides a cause or a fix.

#include "sim/explain/analysis.h"
#include "sim/explain/text/words.h"

namespace brokerscope::sim::narrative {

struct Narrator {
    const Evidence& run;
    const cause::ScenarioSettings& settings;
    const Words& words;

    // narrator_causes.cpp
    std::vector<Sentence> timeline(const History& history) const;
    /// One sentence for each mechanism.
    std::vector<Sentence> reasons(const History& history) const;
    /// Fills in both causes, `why`, `mechanisms`, `needed_settings` and `reduced`.
    void tell_cause(const Analysis& found, const Report& report, Explanation& made) const;
    /// `a crash of broker-1`; empty if it never fired.
    std::string fault_text(std::int32_t fault) const;

    // narrator_steps.cpp
    /// The few steps that show the cause, in the scenario's own words.
    std::vector<PlainAnswer::Step> plain_steps(const Analysis& found) const;

    // narrator_fix.cpp
    /// Fills in the answer's advice, result, cost, caveats and settings. Pre: there is a lab.
    void tell_fix(const Analysis& found, PlainAnswer& answer) const;
    /// `acks=all on shop`, or `the variant queue`.
    std::string change_text(const cause::Attempt& attempt, bool with_targets) const;
    /// Empty unless the change makes sends much slower.
    std::string cost_text(const cause::Attempt& attempt) const;
    /// What else the user must know before making the change.
    std::string caveats_text(const cause::Attempt& attempt) const;
    std::string new_harms_text(const cause::Attempt& attempt) const;

    // narrator_reruns.cpp
    /// Fills in the fix, `prevention`, `faults`, `tried` and `reruns`. Pre: there is a lab.
    void tell_reruns(const Analysis& found, Explanation& made) const;
    /// `acks=all and enable.idempotence=true on shop`; `value` says which value to show.
    std::string settings_text(const std::vector<cause::Setting>& some,
                              std::string cause::Setting::* value, bool with_targets = true) const;
};

/// Adds the fields of an event whose names are not taken.
void add_fields(const trace::Event& event, const trace::NameTable& names, Arguments& arguments);
/// The attempt that is recommended; null if none helps.
const cause::Attempt* best_attempt(const Analysis& found);
/// The mechanism that the fix undoes, or else the first that names a setting; null if there is
/// none.
const Finding* decisive_finding(const Analysis& found);
/// Whether it gives the cluster one of Kafka's own fixes.
bool is_upgrade(const cause::Setting& setting);
bool postpones_a_shutdown(const cause::Attempt& attempt);

}  // namespace brokerscope::sim::narrative
