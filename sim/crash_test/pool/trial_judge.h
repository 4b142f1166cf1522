#pragma once
// Compares what one run has left behind with the run without faults.

#include "sim/crash_test/results/reference.h"

namespace brokerscope::sim::crash_test {

/// Its status is `passed` or `failed`, for this one run. `faults` may be empty.
TrialResult judge_trial(FinishedTrial& finished, const Storm& faults, const Reference& reference,
                        const Spec& spec);

}  // namespace brokerscope::sim::crash_test
