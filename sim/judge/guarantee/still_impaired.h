#pragma once
// Chooses the reason for a node that has not recovered when the run ends.

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/scenario/disk_size.h"

#include <string_view>

namespace brokerscope::sim::because {

/// Why `node` was still impaired when the run ended.
inline std::string_view still_impaired(const scenario::Scenario& scenario, std::string_view node) {
    const bool faults_ended =
        scenario.settle == scenario::Settle::all && !has_endless_fault(scenario.faults);
    return faults_ended && scenario::disk_size_of(scenario.cluster, node) ? disk_filled_up
                                                                          : endless_fault;
}

}  // namespace brokerscope::sim::because
