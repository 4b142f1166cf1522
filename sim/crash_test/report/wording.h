#pragma once
// Faults and failures, in the user's language.

#include "sim/crash_test/search.h"
#include "sim/language/speech.h"
#include "sim/tell/report/report_text.h"

#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim::crash_test {

/// Such as `SIGKILL after OffsetCommit 1 has taken effect`.
std::string describe(const Fault& fault, const Speech& say);
/// Its faults, unless it has failed before that fired.
std::string describe(const TrialResult& trial, const Speech& say);
/// What became of one that has no result. `field` names it.
std::string describe(const InputRecord& input, const std::string& field, const Speech& say);
/// `20 in, 20 out`
std::string describe_counts(std::size_t inputs, std::span<const ReferenceResult> results,
                            const Speech& say);

/// What was lost or duplicated, or how the program failed to finish. A line for each.
std::vector<std::string> describe_harm(const TrialResult& trial, const Speech& say);

/// Such as `it never connects`.
std::string describe_ending(const Outcome& outcome, const Speech& say);
std::string shortened(const std::string& item);
/// Its start command, or the names of its services.
std::string program_title(const Spec& spec);
/// The first few, quoted and shortened.
std::string some_of(const Items& items);

/// Such as `exits with code 3`.
std::string describe_exit(ExitStatus status, const Speech& say);

}  // namespace brokerscope::sim::crash_test
