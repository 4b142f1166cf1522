#pragma once
// Stage 4 of an explanation: reruns with the remedies that the history points to.

#include "sim/explain/remedy/attempt.h"

namespace brokerscope::sim::cause {

struct Fixes {
    /// By result, those without a new harm first, and otherwise in the order of the table.
    std::vector<Attempt> attempts;
    bool is_complete = true;  ///< false: some candidates did not fit the budget
};

/// Tries each candidate alone. If none is a fix without a new harm, tries them together and
/// minimizes that. `resets` are candidates too.
Fixes find_fixes(Lab& lab, const Harm& harm, const ScenarioSettings& settings, const Faults& needed,
                 const Leads& leads, const std::vector<Setting>& resets);

/// A variant counts as a fix only if it has the same faults.
std::vector<Attempt> try_variants(Lab& lab, const Harm& harm, const Faults& needed,
                                  std::span<const scenario::Scenario> variants);

Options options_of(const Changes& changes);

}  // namespace brokerscope::sim::cause
