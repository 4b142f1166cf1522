#pragma once
// Adds faults to a scenario, within named fault models, and looks for runs that fail
// (docs/guides/search.md).
//
// The faults of a run depend only on the scenario, the models and the seed. The first seeds aim at
// protocol steps, the most dangerous first; later ones are storms. Runs happen in forked workers,
// and no result depends on how many there are.

#include "sim/judge/verdict/report.h"
#include "sim/scenario/fault_models.h"
#include "sim/scenario/scenario.h"
#include "sim/search/fault_search/search_phases.h"
#include "sim/search/sweep/faults_tried.h"
#include "sim/search/sweep/seeds.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// A kind of failure to look for, whatever the scenario expects or guarantees.
struct Watch {
    std::string name;
    /// Called in a worker process, so it must not rely on side effects. Some faults outlast the
    /// producers' `delivery.timeout.ms`, so unavailable writes show as failed or unknown sends.
    std::function<bool(const Report&)> fails;
};

struct FaultSearchOptions {
    std::vector<scenario::FaultModel> models;  ///< not empty; one run may combine them
    std::vector<Watch> watches;
    SeedRange seeds{1, 200};  ///< the budget: one run per seed
    int workers = 1;
    /// Ends the search at the first seed by which every watch has failed.
    bool stops_when_all_found = true;
    /// Called after each run and a few times per second; false interrupts the search.
    std::function<bool(std::uint64_t done, std::uint64_t total)> go_on;
    SearchPhases phases = SearchPhases::all;
};

struct FailingRun {
    std::uint64_t seed = 1;
    std::uint64_t runs = 0;  ///< up to and including this one
    /// An ordinary scenario: the given one with this seed, `fault_models`, and more faults on named
    /// nodes. A storm also spreads its records. `Run` reproduces the failure.
    scenario::Scenario scenario;
};

/// A run that crashed Brokerscope, broke an invariant or did not finish. No watch sees it.
struct DefectiveRun {
    std::uint64_t seed = 1;
    std::string what;
};

struct FaultSearchResult {
    std::vector<std::optional<FailingRun>> found;  ///< for each watch, its first failing run
    std::vector<DefectiveRun> defects;
    /// `tried.runs` counts the runs. If `tried.runs_with_faults` is 0, the search proves nothing.
    FaultsTried tried;
    /// Seeds 1 to this number try each kind of fault at each step; later seeds are storms.
    std::uint64_t aimed_runs = 0;
    bool is_interrupted = false;
};

/// Fails if the scenario cannot be searched, for example because its cluster does not start.
/// Throws what `do_apart` throws.
std::expected<FaultSearchResult, std::string> search_faults(const scenario::Scenario& scenario,
                                                            const FaultSearchOptions& options);

struct FailureShrinkOptions {
    int workers = 1;
    /// The result is the smallest scenario that is reached within so many runs; 0: no limit.
    std::uint64_t runs_max = 0;
    /// Called often, with the number of runs so far; false keeps what has been reached.
    std::function<bool(std::uint64_t runs)> go_on;
};

struct ShrunkFailure {
    scenario::Scenario scenario;
    std::string text;  ///< the same as a file, without the keys that have their default
    std::uint64_t runs = 0;
};

/// Removes faults, clients and records from `failing` while `watch` still fails and the faults stay
/// within the limits of `failing.fault_models`. The cluster, all settings and `expect` are kept, so
/// put into `expect` beforehand whatever should make `brokerscope run` fail on the file.
std::expected<ShrunkFailure, std::string> shrink_failure(const scenario::Scenario& failing,
                                                         const Watch& watch,
                                                         const FailureShrinkOptions& options = {});

}  // namespace brokerscope::sim
