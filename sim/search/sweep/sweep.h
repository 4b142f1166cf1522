#pragma once
// Many seeds of given scenarios, or of ordinary ones drawn from the seed, on all cores.

#include "sim/scenario/scenario.h"
#include "sim/search/sweep/seeds.h"
#include "sim/search/sweep/tally.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

class Run;

/// The language in which the cause of each failure is told. Nothing: no cause is looked for.
using CauseLanguage = std::optional<std::string>;

/// One scenario of a sweep: loaded once, then run with every seed.
struct SweptScenario {
    std::string name;    ///< in the tally
    std::string replay;  ///< with `{seed}`
    /// The scenario with this seed, or what is wrong with it.
    std::function<std::expected<scenario::Scenario, std::string>(std::uint64_t seed)> with_seed;
    std::string content;              ///< see ScenarioTally
    std::vector<std::string> faults;  ///< their names; none where every seed has its own
    /// Inputs after which a run is given up as endless; 0: never.
    std::uint64_t inputs_max = 0;
    /// Of a fault search: runs a seed with its added faults, instead of `with_seed`.
    std::function<RunOutcome(std::uint64_t seed, const CauseLanguage&)> judge;
    FaultSearchPlan search;
    CauseLanguage cause_language = {};
};

SweptScenario swept(scenario::Scenario scenario, std::string name, std::string replay);
/// `ordinary_scenario(seed)`.
SweptScenario swept_ordinary(std::string replay);

/// The value of `content` for a sweep whose runs are determined by `text`.
std::string sweep_content(std::string_view text);

/// How a run went, after it has ended or was given up.
RunOutcome outcome_of(Run& run, const CauseLanguage& language = {});
RunOutcome outcome_of(const Report& report);
/// Did an application give up on a record because its send failed?
bool has_failed_sends(const Report& report);

/// Runs it and says how it went, in one process and without a trace.
RunOutcome judge_run(const SweptScenario& scenario, std::uint64_t seed);

/// The entry for `scenario` in `tally`; an empty one is added if there is none.
ScenarioTally& tally_of(const SweptScenario& scenario, Tally& tally);

struct SweepProgress {
    std::uint64_t done = 0;   ///< runs of this sweep
    std::uint64_t total = 0;  ///< that it has to do
    const Tally& tally;
    /// The one that just ended; none if time has only gone by.
    const SweptScenario* scenario = nullptr;
    const RunOutcome* outcome = nullptr;
};

/// Adds to `tally` every run of `seeds` that it does not have yet. `go_on` is told of each and a
/// few times a second; false ends the sweep, and what is done is in `tally`. Pre: what `tally` has
/// of these scenarios is of equal `content`.
void sweep(const std::vector<SweptScenario>& scenarios, SeedRange seeds, int workers, Tally& tally,
           const std::function<bool(const SweepProgress&)>& go_on);

}  // namespace brokerscope::sim
