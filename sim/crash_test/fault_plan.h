#pragma once
// Which faults a crash test tries, and in what order.

#include "sim/crash_test/faults.h"

#include <cstddef>
#include <vector>

namespace brokerscope::sim::crash_test {

struct PlanFacts {
    /// Then a commit may overtake the processing of its records, so that is tried before all else.
    bool commits_on_timer = false;
    std::size_t items = 0;   ///< of the result that the steps lead to
    bool has_peers = false;  ///< another instance can take over
};

/// Every fault at each of `steps`. The targeted ones come first. Then come the other required ones,
/// which are each fault at an early and at a late step of each kind. Of the rest, each kind of step
/// comes once before any comes again.
std::vector<Fault> plan_faults(const std::vector<Step>& steps, const PlanFacts& facts);

}  // namespace brokerscope::sim::crash_test
