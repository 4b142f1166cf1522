#pragma once
// What to put into `expect` so that a failed run passes: the narrowest lines that cover what
// happened.

#include "sim/judge/verdict/report.h"

namespace brokerscope::sim {

/// Empty if the run passes, or if it also fails for something that no such line accepts. Pre:
/// `report` has everything else.
std::vector<AcceptingLine> accepting_lines(const scenario::Scenario& scenario,
                                           const RunFacts& facts, const Report& report);

}  // namespace brokerscope::sim
