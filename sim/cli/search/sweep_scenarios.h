#pragma once
// The scenarios that a `sweep` command line names, and what `--faults` adds to the command: the
// survey of each scenario, `--print` and `--save`.

#include "sim/cli/command.h"
#include "sim/search/sweep/sweep.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {
class SearchSpace;
}

namespace brokerscope::sim::cli {

struct SweepSelection {
    std::vector<std::string> names;
    std::string variant;
    std::vector<std::string> sets;
    bool all_variants = false;
    std::optional<std::string> faults;  ///< as typed; without it, each scenario's `fault.models`
    bool exhaustive = false;
};

struct SweptScenarios {
    std::vector<SweptScenario> list;
    /// For those to which faults are added, by name.
    std::map<std::string, std::shared_ptr<const SearchSpace>> searches;
};

/// Loads the scenarios and surveys those that have fault models. Returns nothing after an error,
/// which it prints, or an interruption.
std::optional<SweptScenarios> select_scenarios(const Common& common,
                                               const SweepSelection& selection, int workers);

/// Times a few runs of each exhaustive search, and says what all of them will cost.
void print_estimates(const Common& common, const SweptScenarios& scenarios);

/// Prints the scenario of one seed, with its added faults. Returns the exit code.
int print_searched_scenario(const SearchSpace& space, std::uint64_t seed);

/// Saves a minimized scenario in `folder` for each cause of failure that a fault search has found,
/// and notes the file in `tally`. Returns false if one could not be written.
bool save_minimized_failures(const Common& common, const SweptScenarios& scenarios,
                             const std::string& folder, int workers, Tally& tally);

}  // namespace brokerscope::sim::cli
