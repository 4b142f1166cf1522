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
    /// Fills in `cause`, `why`, `mechanisms`, `needed_settings` and `reduced`.
    void tell_cause(const Analysis& found, const Report& report, Explanation& made) const;
    /// `a crash of broker-1`; empty if it never fired.
    std::string fault_text(std::int32_t fault) const;

    // narrator_reruns.cpp
    /// Fills in `fix`, `prevention`, `faults`, `tried` and `reruns`. Pre: there is a lab.
    void tell_reruns(const Analysis& found, Explanation& made) const;
    /// `acks=all and enable.idempotence=true on shop`; `value` says which value to show.
    std::string settings_text(const std::vector<cause::Setting>& some,
                              std::string cause::Setting::* value, bool with_targets = true) const;
};

}  // namespace brokerscope::sim::narrative
