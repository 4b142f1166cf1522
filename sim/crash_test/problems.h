#pragma once
// Why a program cannot be tested, and what to do about it, in the user's language.

#include "sim/crash_test/search.h"
#include "sim/language/speech.h"

#include <string>

namespace brokerscope::sim::crash_test {

/// For a run that did not work. `output` is the program's.
Problem problem_of(const Outcome& outcome, std::string output, const Spec& spec);

std::string describe_disagreement(const Difference& difference, const Outcome& first,
                                  const Outcome& second, const Speech& say);
/// Each run lacks the results of other input records, which `field` names.
std::string describe_unsteady_loss(const ResultCheck& check, const Outcome& first,
                                   const Outcome& second, const std::string& field,
                                   const Speech& say);
/// Brokers have acknowledged results that are not in their logs.
std::string describe_lost_acks(const Outcome& run, const Speech& say);
std::string describe_leftovers(const ResultCheck& check, const Spec& spec);
/// `check` is empty without faults; if it is null, there is no result at all.
std::string describe_emptiness(const ResultCheck* check, const Outcome& outcome, const Spec& spec);
/// Further lines on what the program was given: changed arguments and unreachable proxies.
std::string describe_surroundings(const Outcome& outcome, const Spec& spec, bool is_as_typed);

/// Each line behind a bar, without a line break at the end.
std::string quoted_output(const std::string& lines);

}  // namespace brokerscope::sim::crash_test
