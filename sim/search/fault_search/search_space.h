#pragma once
// One scenario under some fault models: turns a seed into a run with explicit faults.
//
// A plan's faults are placed one at a time. The scenario runs with the faults placed so far until
// the next one's step occurs; that fault is written down with a trigger on this very event, and the
// run starts over. Runs are deterministic, so each reaches the same event again. The last run is
// therefore exactly what `brokerscope run` does with the resulting file. The release of a
// held request, and the supervisor of an application that exits, are added in the same way. For
// the other seeds, see storm.h.

#include "sim/run/run.h"
#include "sim/scenario/scenario.h"
#include "sim/search/fault_search/added_fault.h"
#include "sim/search/fault_search/fault_plans.h"
#include "sim/search/sweep/faults_tried.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::sim {

struct SearchRun {
    /// Has ended, unless it exceeded its limit of inputs. Its scenario has the added faults last.
    std::unique_ptr<Run> run;
    /// They keep the limits of the models. Unless it is a storm, each had an effect.
    std::vector<AddedFault> faults;
    std::set<std::string> stopped =
        {};  ///< clients without a supervisor that stopped with an error
    bool is_storm = false;
};

class SearchSpace {
public:
    /// Surveys the scenario's protocol steps, with a few runs in worker processes. Fails if the
    /// scenario cannot be run, or if `go_on` returns false.
    static std::expected<SearchSpace, std::string> survey(scenario::Scenario scenario,
                                                          std::vector<scenario::FaultModel> models,
                                                          int workers,
                                                          const std::function<bool()>& go_on,
                                                          SearchPhases phases = SearchPhases::all);

    /// Without added faults, and with the models as `fault_models`.
    const scenario::Scenario& scenario() const { return scenario_; }
    const FaultPlans& plans() const { return plans_; }

    /// Runs in this process.
    SearchRun run(std::uint64_t seed) const;
    FaultsTried tried_in(const SearchRun& searched, std::uint64_t seed, bool has_failed) const;
    /// Until when storms spread the scenario's records; nothing if they leave them as they are.
    std::optional<core::Instant> spread_until() const { return spread_until_; }
    /// The scenario that `run(seed)` ends with, or crashes on. It runs in a worker process. Fails
    /// only if `go_on` returns false.
    std::expected<scenario::Scenario, std::string> scenario_of(
        std::uint64_t seed, const std::function<bool()>& go_on) const;

private:
    class Attempt;
    /// Called with the scenario of each attempt before it runs; false ends `execute` without a run.
    using BeforeAttempt = std::function<bool(const std::string&)>;

    SearchSpace(scenario::Scenario scenario, SearchPhases phases);
    /// `start` is a scenario's text without any faults.
    std::string with_faults(std::string start, const std::vector<AddedFault>& faults) const;
    SearchRun run(std::uint64_t seed, const BeforeAttempt& before) const;
    SearchRun run_storm(std::uint64_t seed, const BeforeAttempt& before) const;
    void prepare_storms(bool spreads_traffic);
    /// `survey`, if not null, receives the steps that occur after the plan's last fault.
    SearchRun execute(const FaultPlan& plan, std::uint64_t seed, StepSurvey* survey,
                      const BeforeAttempt& before) const;
    std::string survey_in_worker(const FaultPlan& plan) const;

    scenario::Scenario scenario_;
    std::string text_;              ///< the scenario without any faults
    scenario::Scenario read_back_;  ///< with only its own faults, loaded once
    /// The same two for storms.
    std::string storm_text_;
    scenario::Scenario storm_scenario_;
    std::optional<core::Instant> spread_until_;
    FaultPlans plans_;
    /// Clients that stop even without added faults. The scenario decides what becomes of them.
    std::set<std::string> stopping_anyway_;
    std::uint64_t inputs_max_ = UINT64_MAX;  ///< after which a run is given up as endless
};

}  // namespace brokerscope::sim
