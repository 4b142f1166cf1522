#pragma once
// The causes that a sweep has found, as its report lists them.

#include "sim/language/speech.h"
#include "sim/search/sweep/tally.h"

#include <string>

namespace brokerscope::sim {

/// What happened in the first run, why, and the command that tells more; a line for each. The first
/// line ends with `aside`.
std::string describe_cause(const ScenarioTally& tally, const FoundCause& found,
                           std::string_view aside = {});

/// A numbered list, with the worst and most frequent cause first.
std::string describe_causes(const ScenarioTally& tally, const Speech& say);

}  // namespace brokerscope::sim
