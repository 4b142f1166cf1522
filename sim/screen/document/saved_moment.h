#pragma once
// A continued run is saved with the moment at which the user left it.

#include "sim/session/recording.h"

#include <span>
#include <string>

namespace brokerscope::sim {

/// Adds the line that `parse_continuation` reads to `text`, which is a scenario that gives `run`.
/// Any other run than a continued one opens on its problem, so its text stays as it is.
std::string with_moment(std::string text, const Recording& run, core::Instant time,
                        trace::EventId event, std::span<const std::string> layers = {});

}  // namespace brokerscope::sim
