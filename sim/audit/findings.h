#pragma once
// The findings for one configuration, with their proofs and fixes. Internal to this module.

#include "sim/audit/searches.h"

namespace brokerscope::sim::audit {

/// Fills in the minimal scenario and its explanation.
void add_proof(Finding& finding, const Setup& setup, const Symptom& symptom,
               const scenario::Scenario& failing, Searches& searches, const Wording& say);

/// Fills in the smallest fix under which the same search finds nothing, or why there is none.
/// `evidence` is the search of `setup` under the finding's model.
void add_fix(Finding& finding, const Setup& setup, const Evidence& evidence, Searches& searches,
             const Wording& say);

/// Why the settings alone do not rule out these symptoms; empty if they do.
std::string missing_guarantee(const Setup& setup, const Report& report, const SymptomSet& wanted,
                              const Wording& say);

bool needs_answer(std::string_view guarantee, Question question, bool is_transactional);

/// What a finding means for the verdict, if the failure is possible.
enum class Weight : std::uint8_t {
    error,  ///< it breaks a required guarantee, or without one, at-least-once
    warning,
    normal,  ///< every Kafka cluster has this risk
    irrelevant,
};
Weight weight_of(const Finding& finding, const AuditOptions& options, bool is_transactional);

/// Answers all questions about one configuration. Throws what `search_faults` throws.
Audit audit(const Intake& intake, const AuditOptions& options, Searches& searches);

}  // namespace brokerscope::sim::audit
