#pragma once
// The two halves of a "yes": the proof, and the fix. Internal to this module.

#include "sim/experiment/audit/searches.h"

namespace brokerscope::sim::audit {

/// Fills in the minimal scenario and its explanation.
void add_proof(Finding& finding, const Setup& setup, const Symptom& symptom,
               const scenario::Scenario& failing, Searches& searches, const Wording& say);

/// Fills in the smallest fix under which the same search finds nothing, or why there is none.
/// `evidence` is the search of `setup` under the finding's model.
void add_fix(Finding& finding, const Setup& setup, const Evidence& evidence, Searches& searches,
             const Wording& say);

/// Why the settings alone do not rule out these symptoms; empty if they do.
std::string missing_guarantee(const Report& report, const SymptomSet& wanted, const Wording& say);

}  // namespace brokerscope::sim::audit
