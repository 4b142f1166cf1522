#pragma once
// Applies the verdict on records (record_rules.h) to every topic and side effect of a run. A
// guarantee holds only if the account shows that the user got it, so a run that proves nothing
// does not pass either.

#include "sim/judge/guarantee/terms.h"
#include "sim/judge/verdict/report.h"

namespace brokerscope::sim {

/// A row for each guarantee that the scenario names, and one for the default if any record falls
/// under it. Pre: `report` has its checks, its counts, its account and its effects.
std::vector<GuaranteeRow> judge_guarantees(const scenario::Scenario& scenario,
                                           const RunFacts& facts, const Terms& terms,
                                           const Report& report);

}  // namespace brokerscope::sim
