#pragma once
// What the checks need to know about the consumers of a scenario.

#include "sim/judge/check/checks.h"
#include "sim/scenario/scenario.h"

namespace brokerscope::sim {

/// One rule for each group, and for each consumer without one.
struct ConsumerRules {
    /// A client that does not start with the run counts if it has `started`, or if a fault is meant
    /// to scale it up.
    std::vector<ScopeRule> present;
    /// The others, except for the spare instances of a client or a group that is present.
    std::vector<ScopeRule> absent;
};

ConsumerRules rules_of_consumers(const scenario::Scenario& scenario, trace::NameTable& names,
                                 const std::set<trace::Name>& started);

}  // namespace brokerscope::sim
