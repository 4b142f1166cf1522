#pragma once
// The fault search of a run that is on the screen. It is `sweep --faults` in short slices, so that
// a front end can show what it has so far, and stop at any time.

#include "sim/screen/document/run_document.h"
#include "sim/search/fault_search/search_space.h"
#include "sim/search/sweep/search_coverage.h"
#include "sim/search/sweep/sweep.h"
#include "sim/session/recording.h"

#include <array>
#include <expected>
#include <memory>
#include <string>

namespace brokerscope::sim {

inline constexpr auto searched_guarantees =
    std::to_array<std::string_view>({"at-least-once", "at-most-once", "effectively-once",
                                     "exactly-once", "key-order", "total-order"});

/// The one of those that rules out what this check finds; empty if none does.
std::string_view guarantee_against(std::string_view check);

struct SearchQuestion {
    std::string guarantee;        ///< one of `searched_guarantees`
    bool has_all_models = false;  ///< else the scenario's own, or one-broker, network and clients
    int workers = 1;
};

/// The guarantee that the scenario expects, or whose check it names, or else at-least-once.
std::string usual_guarantee(const scenario::Scenario& story);

struct SearchReport {
    std::string headline;
    bool has_failed = false;
    bool is_finished = false;
    double part = 0;  ///< of its runs that are done
    std::vector<std::string> sentences = {};
    CoverageTable table = {};  ///< the rows with failures first
};

/// Its functions take seconds. They are safe on any one thread at a time.
class RunSearch {
public:
    using GoOn = std::function<bool()>;

    /// The error says why this run cannot be searched. `document` is its text, and may be null.
    static std::expected<RunSearch, std::string> start(const Recording& recording,
                                                       const RunDocument* document,
                                                       const SearchQuestion& question,
                                                       std::string_view language,
                                                       const GoOn& go_on);

    /// Runs a few more seeds.
    void advance(const GoOn& go_on);
    SearchReport report(std::string_view language) const;

    /// The text of the smallest scenario that fails as `seed` did.
    std::expected<std::string, std::string> minimized(
        std::uint64_t seed, const std::function<bool(std::uint64_t runs)>& go_on) const;

private:
    RunSearch(std::shared_ptr<const SearchSpace> space, SearchQuestion question,
              bool omits_failures);

    const ScenarioTally& tally() const { return tally_.scenarios.front(); }
    std::string headline(std::string_view language) const;

    std::shared_ptr<const SearchSpace> space_;
    SearchQuestion question_;
    bool omits_failures_;          // the run's own, with which every cell would fail
    bool is_behind_view_ = false;  // the stage shows a minimized run
    SweptScenario swept_;
    Tally tally_;
    std::map<std::uint64_t, std::string> failed_;  // by seed: its key among the findings
};

}  // namespace brokerscope::sim
