#pragma once
// The crash test as a whole: two runs without faults, then the planned faults, alone or in storms,
// and repetitions of those that fail.

#include "sim/crash_test/outcome.h"
#include "sim/crash_test/results/difference.h"
#include "sim/crash_test/results/record_history.h"
#include "sim/judge/view/records/program_account.h"

#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim::crash_test {

struct SearchOptions {
    Seconds budget = 120;
    int cores = 1;
    /// Nothing: as many as keep the cores busy, by what the run without faults has used.
    std::optional<int> jobs = std::nullopt;
    std::optional<Storm> only = std::nullopt;
    /// How many items the results must have without faults: one number for all, or one for each.
    std::vector<std::size_t> counts = {};
    bool keeps_going = false;
    std::vector<Waiver> waivers = {};
    /// Where failed trials are kept. Empty: in a new temporary folder.
    std::string out = {};
};

enum class TrialStatus : std::uint8_t {
    passed,
    failed,
    unconfirmed,  ///< it failed once, and passed when it was repeated
    not_reached,  ///< the program did not come to the step this time
};

struct TrialResult {
    Storm faults;  ///< several only if it has failed, and has not failed with fewer
    TrialStatus status = TrialStatus::passed;
    int runs = 0;
    Seconds duration = 0;
    // Of the last run that failed, but for `needed_restart`.
    Outcome outcome = {};
    std::vector<Difference> differences = {};
    std::string output = {};  ///< the program's last lines
    std::string folder = {};  ///< where it is kept; empty if that was not possible

    /// Unchecked topics that the program wrote to only with the fault, and their record counts.
    std::map<std::string, std::size_t> detours = {};
    std::vector<std::string> lost_inputs = {};  ///< what became of the first few, in words
    std::string_view framework = {};            ///< see frameworks.h
    std::optional<RecordHistory> record = {};   ///< of the first that was harmed
    ProgramAccount account = {};                ///< only its counts and records
    /// The program writes to a dependency, or to a topic that it also reads, so committed input may
    /// still wait there, as in an outbox.
    bool has_stages = false;
    /// A consumer began after input that has no result, and that nobody had committed.
    bool has_skipped_input = false;

    const Fault& fault() const { return faults.back(); }
    bool is_injected() const { return !outcome.fired.empty(); }
    bool needed_restart() const { return outcome.restarts.contains(fault().part); }
    bool has_surplus() const;
    /// Has it stopped short of the end of its input? Then what is missing is still in Kafka,
    /// except for the `lost_inputs`.
    bool is_stall() const {
        return outcome.has_backlog ||
               (outcome.ending == Ending::stalled && !outcome.has_committed_all);
    }
    bool is_stall_with_loss() const { return is_stall() && account.lost > 0; }
    /// The program still has retries to make, so nothing is known to be lost.
    bool is_unfinished() const { return !outcome.unfinished_topics.empty() && !has_surplus(); }
    /// Whether its results differ in a way that waiting cannot explain.
    bool has_lasting_difference() const {
        return has_surplus() || has_skipped_input || is_stall_with_loss() ||
               (outcome.has_committed_all && !differences.empty());
    }
};

struct ReferenceResult {
    ResultCheck check;
    Items items;
    std::size_t preexisting = 0;   ///< items that are there without the program
    std::string input_field = {};  ///< see `matching_field`
    /// Its items differ from run to run, so `items` has the `input_field` of each in their place.
    bool is_by_input = false;
    /// Input records have no result, and the user has not said how many results there must be.
    bool is_short = false;
    Items inputs_without_result = {};  ///< known only with an `input_field`
};

enum class SearchVerdict : std::uint8_t {
    passed,
    failed,
    /// Something that a pass needs was not tested, or harm was seen that did not appear again.
    inconclusive,
    incomplete,  ///< interrupted before a trial had failed
};

struct SearchResult {
    std::vector<ReferenceResult> reference;
    std::size_t inputs = 0;  ///< records, without faults
    std::size_t steps = 0;
    std::size_t planned = 0;
    std::set<FaultKind> planned_kinds;
    std::set<std::string> rewound_groups;
    /// Groups, each with a topic that it has skipped without faults, in spite of its offsets.
    std::set<std::pair<std::string, std::string>> ignored_offsets;
    std::vector<TrialResult> trials;  ///< in the order of their starts
    std::size_t storms = 0;           ///< the runs in which several of them have passed
    /// How the run without faults differs if its input comes in parts. Then there are no storms.
    std::vector<std::string> harm_in_parts = {};
    bool loses_input_in_parts = false;
    int jobs = 1;
    Seconds duration = 0;
    bool is_interrupted = false;
    /// Checked topics that the program writes only while it shuts down, where no fault aims.
    std::vector<std::string> untested_topics = {};
    std::set<std::string> silent_groups = {};         ///< see Outcome
    std::map<std::string, std::size_t> skipped = {};  ///< trials, by the text of the waiver
    std::size_t lacking_sigterm = 0;                  ///< trials that this system cannot run
    bool mirrors_project = false;
    bool is_single_trial = false;
    /// The user's files that the program has changed. State in them can hide a failure.
    std::vector<std::string> shared_files = {};
    /// Why failed trials could not be kept where they belong.
    std::vector<std::string> write_errors = {};

    SearchVerdict verdict() const;
    std::size_t count(TrialStatus status) const;
};

/// Why there is no result.
struct Problem {
    std::string message;
    std::string output = {};  ///< the program's last lines
    bool is_defect = false;   ///< of Brokerscope
};

/// Calls `go_on` many times a second with the result so far; false interrupts the search. Pre: this
/// process has one thread.
std::expected<SearchResult, Problem> search(Spec spec, const SearchOptions& options,
                                            const std::function<bool(const SearchResult&)>& go_on);

}  // namespace brokerscope::sim::crash_test
