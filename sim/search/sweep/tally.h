#pragma once
// What came of many runs of the same scenarios: counts by verdict, which faults struck at all, and
// every kind and cause of failure with its first seeds. Its size does not grow with the runs.
//
// Tallies add up: those of a sweep that is continued, and those of several machines. Whatever the
// order in which runs are told, the sum is the same.

#include "sim/search/sweep/failure_cause.h"
#include "sim/search/sweep/faults_tried.h"
#include "sim/search/sweep/seeds.h"
#include "sim/tell/report/report_text.h"

#include <array>
#include <compare>
#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// How one run ended, for a sweep.
enum class Fate : std::uint8_t {
    as_expected,
    idle_fault,    ///< as expected, but for a fault that did nothing with this seed
    inconclusive,  ///< a check that the scenario asks for could not be judged
    not_as_expected,
    invariant_broken,
    died,  ///< an assertion failed, or the process was killed
};
inline constexpr std::array<std::string_view, 6> fate_names{
    "as-expected", "idle-fault", "inconclusive", "not-as-expected", "invariant-broken", "died"};
constexpr bool is_failure(Fate fate) { return fate >= Fate::inconclusive; }

/// In how many runs one check or invariant was enforced.
struct Enforcement {
    std::uint64_t guaranteed = 0;
    std::uint64_t not_judged = 0;
    friend auto operator<=>(const Enforcement&, const Enforcement&) = default;
};

/// Something that several runs have in common, with the reason in the first of them.
struct RunsWithReason {
    std::uint64_t runs = 0;
    std::uint64_t first_seed = 0;
    std::string because;  ///< as in `Promise`
    friend bool operator==(const RunsWithReason&, const RunsWithReason&) = default;
};

/// What runs have tested, regardless of their verdicts.
struct SweepCoverage {
    /// The runs that are counted here: not those that crashed, nor those in older result files.
    std::uint64_t runs = 0;
    std::uint64_t without_faults = 0;
    std::uint64_t with_idle_fault = 0;
    std::map<std::string, Enforcement> checks;
    FaultsTried tried;                                      ///< by a fault search
    std::map<std::string, std::uint64_t> rare_states = {};  ///< the runs that reached each
    /// By check: the runs with violations that Kafka allows and that did not fail the run.
    std::map<std::string, RunsWithReason> allowed = {};
    /// By check that is expected to find nothing: the runs in which it was not guaranteed.
    std::map<std::string, RunsWithReason> unguaranteed = {};
    /// By guarantee or expected check: the runs that violated it, and those that left it open.
    std::map<std::string, RunsWithReason> broken = {}, left_open = {};
    std::uint64_t with_failed_sends = 0;

    void add(const SweepCoverage& other);
    friend bool operator==(const SweepCoverage&, const SweepCoverage&) = default;
};

struct RunOutcome {
    std::uint64_t seed = 1;
    Fate fate = Fate::as_expected;
    std::string what;          ///< of a failure: which checks, invariants or assertion
    std::string example;       ///< the same with its figures
    std::vector<bool> struck;  ///< by fault: did it do anything
    SweepCoverage coverage;    ///< of this one run
    FailureCause cause = {};
};

/// A verdict for a sweep of one scenario, or of all: the worst that applies.
enum class SweepVerdict : std::uint8_t {
    as_expected,
    not_ensured,  ///< no run of a search failed, but the settings leave a gap
    vacuous,
    inconclusive,
    not_as_expected,
    invariant_broken
};
std::string_view to_string(SweepVerdict verdict);

struct Finding {
    Fate fate = Fate::not_as_expected;
    std::string example;  ///< of the first seed
    std::uint64_t runs = 0;
    std::vector<std::uint64_t> seeds;  ///< the first ones
    std::string saved;  ///< the file with the first seed's minimized scenario; empty: none
    friend bool operator==(const Finding&, const Finding&) = default;
};

/// The runs with one cause. If that is not known, those with the same `what`.
struct FoundCause {
    Finding finding;
    std::string what;    ///< of the first seed
    FailureCause cause;  ///< in the words of the first seed
    friend bool operator==(const FoundCause&, const FoundCause&) = default;
};

/// Its key in `ScenarioTally::causes`.
std::string cause_key(const std::string& what, const FailureCause& cause);

struct SweptFault {
    std::string name;             ///< `0 lose`: its place in the file, and what it does
    std::uint64_t struck_in = 0;  ///< runs
    friend bool operator==(const SweptFault&, const SweptFault&) = default;
};

/// A range of seeds that was divided among several shards.
struct SeedSplit {
    SeedRange seeds;
    std::uint64_t shards = 1;
    friend bool operator==(const SeedSplit&, const SeedSplit&) = default;
};

/// A guarantee, or a check that must find nothing, that a search is to test.
struct SearchedGuarantee {
    std::string name;
    std::string scope = {};
    /// Why the settings do not ensure it under the searched models, as in `Promise`; or empty.
    std::string because = {}, subject = {};
    std::string accepted_by = {};  ///< the check whose expectation accepts that gap

    std::string title() const { return scope.empty() ? name : name + " (" + scope + ")"; }
    friend bool operator==(const SearchedGuarantee&, const SearchedGuarantee&) = default;
};

/// The worst comes last.
enum class SearchResult : std::uint8_t { holds, not_ensured, broken };
std::string_view to_string(SearchResult result);

/// What a sweep with `--faults` set out to try.
struct FaultSearchPlan {
    std::vector<std::string> models;  ///< empty: the sweep adds no faults
    std::uint64_t aimed_seeds = 0;    ///< seeds 1 to this try each kind of fault at each step
    std::vector<std::string> steps;   ///< that those seeds aim at
    std::uint64_t default_seeds = 0;
    /// What is possible in the run without faults; 0 in the results of earlier releases.
    std::uint64_t single_faults = 0, protocol_steps = 0;
    std::int64_t spread_seconds = 0;  ///< over which storms send the records; 0: as written
    std::optional<std::uint64_t> exhaustive_seed = {};
    std::vector<std::string> expected = {};  ///< the names of guarantees and checks
    std::vector<SearchedGuarantee> guarantees = {};
    friend bool operator==(const FaultSearchPlan&, const FaultSearchPlan&) = default;
};

/// The runs of one scenario.
struct ScenarioTally {
    static constexpr std::size_t seeds_kept = 5;

    std::string name;     ///< `dup-lost-response`, `dup-lost-response --variant idempotence`
    std::string replay;   ///< the command that runs it again, `{seed}` standing for the seed
    std::string content;  ///< a hash of the scenario: only equal ones are added up
    SeedSet seeds;        ///< that were run
    std::array<std::uint64_t, fate_names.size()> fates{};
    std::vector<SweptFault> faults;
    std::map<std::string, Finding> findings;  ///< by `what`
    std::vector<SeedSplit> splits;  ///< of sharded sweeps, so that `merge` can tell what is missing
    SweepCoverage coverage;
    FaultSearchPlan search;
    /// The same runs as in `findings`. Empty in the results of earlier releases.
    std::map<std::string, FoundCause> causes = {};

    void add(const RunOutcome& outcome);
    /// Pre: the same scenario, and no seed that both have.
    void add(const ScenarioTally& other);
    void add_split(const SeedSplit& split);
    /// The splits that have seeds without a result.
    std::vector<SeedSplit> unfinished_splits() const;
    std::uint64_t failures() const;
    /// Whether faults were to be added and none could be.
    bool added_no_fault() const;
    SearchResult result_of(const SearchedGuarantee& guarantee) const;
    SweepVerdict verdict() const;
    std::string replay_of(std::uint64_t seed) const;
    friend bool operator==(const ScenarioTally&, const ScenarioTally&) = default;
};

struct Tally {
    std::vector<ScenarioTally> scenarios;
    /// Set for a merged result. A single shard is not expected to have the seeds of the others.
    bool needs_all_shards = false;

    ScenarioTally* find(std::string_view name);
    /// Adds what another machine did, or says why the two do not go together.
    std::expected<void, std::string> add(const Tally& other);
    std::uint64_t runs() const;
    std::uint64_t failures() const;
    SweepVerdict verdict() const;
    /// Whether all shards are needed and some are missing or unfinished.
    bool lacks_shards() const;
    bool lacks_shards(const ScenarioTally& scenario) const;
    friend bool operator==(const Tally&, const Tally&) = default;
};

/// The verdict as printed. Without all shards, a sweep that found no failure is `incomplete`.
std::string_view verdict_name(SweepVerdict verdict, bool lacks_shards);
/// One sentence per unfinished split, naming its missing shards and seeds.
std::vector<std::string> describe_missing_shards(const ScenarioTally& tally);

/// What a sweep keeps in its file, and prints for machines; keys in a fixed order.
std::string to_json(const Tally& tally);
std::expected<Tally, std::string> read_tally(std::string_view json);
/// A test case a scenario, as CI servers read it.
std::string to_junit(const Tally& tally);
/// For people: the result, each cause with the command that explains it, and what was tried.
std::string to_text(const Tally& tally, bool colour, bool verbose,
                    std::string_view language = "en");

}  // namespace brokerscope::sim
