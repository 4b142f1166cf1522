#pragma once
// Stage 1 of an explanation: the faults, other clients and settings that a harm needs, found by
// rerunning without them.

#include "sim/explain/rerun/harm.h"
#include "sim/explain/rerun/lab.h"
#include "sim/explain/rerun/setting.h"

namespace brokerscope::sim::cause {

using Faults = std::vector<std::int32_t>;

struct Causes {
    /// With only these faults the harm persists, and none of them can be dropped.
    Faults faults;
    bool is_minimal = true;  ///< false: a rerun was not possible, so `faults` may have too many
    /// Starts, heals and new topics that the reruns keep. Without them, a run is harsher.
    Faults repairs = {};
    /// Each removes a client (`instances=0`) or restores a default. With it, the harm no longer
    /// persists, although the faults still act and the records are still delivered.
    std::vector<Setting> settings = {};

    Options only_faults = {};  ///< removes the other faults
    Options reduced = {};      ///< also removes the clients and settings that make no difference
    const Outcome* with_only_faults = nullptr;
    const Outcome* with_no_fault = nullptr;  ///< null if it could not be run
};

/// `late` are the faults that first fire after the harm has shown. They are the first to be
/// dropped.
Causes find_causes(Lab& lab, const Harm& harm, const ScenarioSettings& settings,
                   const Faults& late = {});

/// Disables faults in place, so that the others keep their numbers, names and random draws.
Options without_faults(const scenario::Scenario& scenario, const Faults& faults);
bool is_repair(const scenario::Scenario& scenario, std::int32_t fault);
/// Whether each of the faults has an effect in that run.
bool faults_act(const Faults& faults, const scenario::Scenario& scenario, const Report& report);

}  // namespace brokerscope::sim::cause
