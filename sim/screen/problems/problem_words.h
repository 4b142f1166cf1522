#pragma once
// The headings of the Problems panel.

#include "sim/explain/problem_list.h"

namespace brokerscope::sim {

/// `3 acknowledged records lost`. For a problem without a count, its example.
std::string title_of(const ListedProblem& problem);

/// `In the report: lost-acked, lost-silent`; empty if the title says all.
std::string names_in_report(const ListedProblem& problem);

}  // namespace brokerscope::sim
