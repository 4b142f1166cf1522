#pragma once
// The protocol steps of a run, counted by topic and client, with the faults that fit there.

#include "sim/search/fault_search/fault_actions.h"

#include <istream>
#include <map>

namespace brokerscope::sim {

struct StepPlace {
    ProtocolStep step = ProtocolStep::heartbeat;
    std::string topic = {};   ///< empty: none
    std::string client = {};  ///< its key in the scenario, which stands for all instances
    friend auto operator<=>(const StepPlace&, const StepPlace&) = default;
};
StepPlace place_of(const StepOccurrence& occurrence, const StepContext& context);

struct PlaceCounts {
    std::int64_t steps = 0;
    /// By kind of fault: the occurrences at which it fits, and the faults that it has there.
    std::vector<std::int64_t> fitting = {}, faults = {};
};
using StepSurvey = std::map<StepPlace, PlaceCounts>;

void count_step(const StepOccurrence& occurrence, const std::vector<FaultKind>& kinds,
                const StepContext& context, StepSurvey& survey);

/// Carries a survey from a worker process to its parent.
std::string to_words(const StepSurvey& survey);
StepSurvey read_survey(std::istream& words, std::size_t kinds);

}  // namespace brokerscope::sim
