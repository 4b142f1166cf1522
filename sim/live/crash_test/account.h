#pragma once
// What became of each input record in a failed trial, for the report and for its recording.

#include "sim/live/crash_test/search.h"

#include <expected>
#include <string>

namespace brokerscope::sim::crash_test {

/// For an input record without a result: could the program still finish it, if it went on?
bool is_waiting(const InputRecord& input, const std::string& field, const TrialResult& trial);

/// Sets `trial.record`, and the counts and records of `trial.account`. `found` are the items of the
/// result that has this `difference`.
void account_for(TrialResult& trial, const ReferenceResult& expected, const Difference& difference,
                 const Items& found);

/// The story of `trial.record`, a sentence for each step. Empty if there is none.
std::vector<ProgramAccount::Step> story_of(const TrialResult& trial, const Spec& spec);

/// Writes the whole account into the recording in `folder`, if there is one.
std::expected<void, std::string> add_account(const std::string& folder, const TrialResult& trial,
                                             const Spec& spec);

}  // namespace brokerscope::sim::crash_test
