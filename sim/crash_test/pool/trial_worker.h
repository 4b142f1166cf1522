#pragma once
// The process of one trial, and what passes between it and the search.

#include "sim/crash_test/outcome.h"

namespace brokerscope::sim::crash_test {

std::string worker_input(const Spec& spec, const TrialPlan& plan, const std::string& folder);
/// See platform::Worker. It leaves the outcome in the trial's folder.
void run_trial_worker(const std::string& input, const std::function<platform::Parent()>& parent);
/// `status` is the worker's.
Outcome read_outcome(const std::string& folder, ExitStatus status);

}  // namespace brokerscope::sim::crash_test
