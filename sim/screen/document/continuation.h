#pragma once
// A run whose cluster keeps running after its scenario has ended, so that the user can go on
// acting.

#include "sim/session/recording.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

struct Continuation {
    std::string text = {};  ///< of a scenario, with the user's actions among its faults
    core::Instant time;
    trace::EventId event = trace::no_event;  ///< at `time`; none: after all of them
    /// Their names in a lesson, after `+` to show one, or `-` to hide it.
    std::vector<std::string> layers = {};
};

/// The same run up to this moment. Its main phase lasts for 150 s more, which is longer than the
/// default delivery.timeout.ms. Pre: no real client took part.
Continuation continuation_of(const Recording& recording, core::Instant time, trace::EventId cursor);

/// Reads a scenario whose last line is `# sandbox-continues`, as release 0.3.0 saved them. Nothing
/// for any other file.
std::optional<Continuation> parse_continuation(std::string_view file);

}  // namespace brokerscope::sim
