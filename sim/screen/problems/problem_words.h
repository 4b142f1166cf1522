#pragma once
// The headings of the Problems panel.

#include "sim/explain/problem_list.h"

namespace brokerscope::sim {

/// `3 acknowledged records lost`. For a problem without a count, its example.
std::string title_of(const ListedProblem& problem);

/// False for what a crash test has found, because no scenario has its application.
bool can_be_rerun(const ListedProblem& problem);

/// With `#2` for `shop/2`, where that is what its card says.
std::string as_on_cards(std::string text, const scenario::Scenario& scenario,
                        std::string_view topic = {});

}  // namespace brokerscope::sim
