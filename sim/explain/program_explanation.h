#pragma once
// The finding of a crash test, which its recording holds, in the form of any other explanation.

#include "sim/explain/problem_list.h"

namespace brokerscope::sim {

// Pre, for both: `what.program` is not null.
/// Its steps have no events.
PlainAnswer answer_of(const ProgramAccount& account);

Explanation explain_program(const Explainable& what, const std::string& language);
ListedProblem problem_of_program(const Explainable& what, const std::string& language);

}  // namespace brokerscope::sim
