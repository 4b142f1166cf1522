#pragma once
// Judges the guarantees that a scenario names. One holds only if the account shows that the user
// got it: a run in which no check fires can still have delivered nothing.

#include "sim/judge/verdict/report.h"

namespace brokerscope::sim {

/// Fills in `report.guarantees`. A check that is expected only as part of a guarantee stops being
/// expected if the account shows that what it found did no harm, as when a retry group processes
/// what another group skipped. Pre: `report` has its checks, its account and its effects.
void judge_guarantees(const scenario::Scenario& scenario, const RunFacts& facts,
                      const Allowances& allowances, Report& report);

}  // namespace brokerscope::sim
