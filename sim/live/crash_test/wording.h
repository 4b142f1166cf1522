#pragma once
// Faults, failures and their likely causes, in the user's language.

#include "sim/live/crash_test/search.h"
#include "sim/scenario/speech.h"
#include "sim/tell/report/report_text.h"

#include <string>
#include <vector>

namespace brokerscope::sim::crash_test {

/// Such as `SIGKILL after OffsetCommit 1 has taken effect`.
std::string describe(const Fault& fault, const Speech& say);

/// What was lost or duplicated, or how the program failed to finish. A line for each.
std::vector<std::string> describe_harm(const TrialResult& trial, const Speech& say);

struct Diagnosis {
    std::string why;
    std::string fix;
};
Diagnosis diagnose(const TrialResult& trial, const Speech& say);

/// Why a run without faults did not work, and what to do about it.
std::string describe_calm_ending(const Outcome& outcome, const Spec& spec, const Speech& say);
std::string describe_disagreement(const Difference& difference, const Speech& say);

}  // namespace brokerscope::sim::crash_test
