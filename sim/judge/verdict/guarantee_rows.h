#pragma once
// Judges the guarantees that a scenario names. One holds only if the account shows that the user
// got it: a run in which no check fires can still have delivered nothing.

#include "sim/judge/guarantee/terms.h"
#include "sim/judge/verdict/report.h"

#include <vector>

namespace brokerscope::sim {

/// Pre: `report` has its checks and its account.
std::vector<GuaranteeRow> guarantee_rows(const scenario::Scenario& scenario, const RunFacts& facts,
                                         const Terms& terms, const Report& report);

}  // namespace brokerscope::sim
