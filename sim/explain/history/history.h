#pragma once
// Stage 3 of an explanation: the decisive events of the example, and the reasons for them in the
// causal graph. It needs no rerun, so a recording gets it too.

#include "sim/explain/example.h"
#include "sim/explain/mechanisms.h"
#include "sim/explain/rerun/causes.h"

#include <map>

namespace brokerscope::sim::narrative {

struct Step {
    Moment moment;
    bool is_decisive = false;  ///< false: it only leads to one that is
    bool is_injected = false;  ///< it is the direct effect of a fault
    std::int64_t repeats = 1;
    std::optional<RecordId> record = {};  ///< of the example, if the event is part of its life
};

/// A mechanism, and the event that shows it.
struct Finding {
    const Mechanism* mechanism = nullptr;
    Moment moment;
    std::int64_t count = 0, other = 0;  ///< see the mechanism's sentence
    core::Duration span = {};
    trace::Name crashed = {};  ///< the client whose crash has led to it, if there is one
};

struct History {
    std::map<Place, Step> steps;
    std::vector<Finding> findings;  ///< in trace order; each mechanism once
    cause::Symptoms symptoms = 0;   ///< that the example turned out to have
    cause::Faults faults = {};      ///< that the causal graph leads to
};

/// `needed` are the faults that stage 1 found; null without reruns.
History history_of(const Evidence& run, const cause::ScenarioSettings& settings,
                   const Example& example, const cause::Faults* needed);

/// Everything that happened to a record, with the reasons for whatever went wrong.
History history_of(const Evidence& run, const cause::ScenarioSettings& settings, RecordId record);

/// The value of a setting at that moment. Nothing for a real client, or if it changes during the
/// run.
std::optional<std::string> value_at(const Evidence& run, const cause::ScenarioSettings& settings,
                                    const Moment& moment, Scope scope, std::string_view key);

}  // namespace brokerscope::sim::narrative
