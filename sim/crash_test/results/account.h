#pragma once
// What became of each input record in a failed trial, for the report and for its recording.

#include "sim/crash_test/search.h"

#include <expected>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim::crash_test {

/// `missing` are places in `inputs`, of records without a result. Returns those that the program
/// would not finish even if it went on.
std::vector<std::size_t> lost_among(const std::vector<std::optional<std::size_t>>& missing,
                                    std::span<const InputRecord> inputs, const std::string& field,
                                    const TrialResult& trial);

/// Sets `trial.record`, and the counts and records of `trial.account`. `found` are the items of the
/// result that has this `difference`.
void account_for(TrialResult& trial, const ReferenceResult& expected, const Difference& difference,
                 const Items& found);

/// The story of `trial.record`, a sentence for each step. Empty if there is none.
std::vector<ProgramAccount::Step> story_of(const TrialResult& trial, const Spec& spec);

/// With its texts, and without secrets.
ProgramAccount account_of(const TrialResult& trial, const Spec& spec);

/// Writes the whole account into the recording in `folder`, if there is one.
std::expected<void, std::string> add_account(const std::string& folder, const TrialResult& trial,
                                             const Spec& spec);

}  // namespace brokerscope::sim::crash_test
