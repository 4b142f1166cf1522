#pragma once
// What happened, why, and what fixes it, in a few short sentences. The terminal, the Problems panel
// and the post-mortem only lay it out.

#include "core/trace/events.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// Every part but the headline may be empty.
struct PlainAnswer {
    struct Step {
        core::trace::EventId event;
        core::Instant time;
        std::string text;  ///< without a period
    };
    static constexpr std::size_t steps_max = 5;

    std::string headline = {};
    std::string cause = {};
    std::string mechanism = {};    ///< the ID of the one that `cause` tells
    std::vector<Step> steps = {};  ///< in the order of the trace
    std::string impact = {};       ///< if the headline's record is not the only one
    std::string advice = {};       ///< the fix, or that there is none
    std::string result = {};       ///< what the rerun with the fix showed
    std::string cost = {};         ///< of the fix, in normal operation
    std::string caveats = {};      ///< its limits, and an alternative
    /// How to rerun with the fix: arguments of `--set`, or else a variant.
    std::vector<std::string> settings = {};
    std::optional<std::string> variant = {};
    /// The scenario expects the problem, so it fails with the fix.
    bool outdates_expectations = false;
};

/// For a terminal.
std::string to_text(const PlainAnswer& answer, std::string_view language, bool color);

}  // namespace brokerscope::sim
