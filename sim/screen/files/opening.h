#pragma once
// From a name that a user gives to a run that can be shown, and what to say about a damaged one.

#include "sim/language/catalog.h"
#include "sim/session/recording.h"

namespace brokerscope::sim::ui {

struct OpenRequest {
    std::string name;     ///< a library scenario's ID, or the path of a scenario or a trace
    std::string variant;  ///< empty: the base scenario
    std::vector<scenario::Fault> edits;  ///< the user's actions, with their times
};

/// The error is for the user. It is empty if `go_on` has said no.
using OpenedRun = std::expected<std::shared_ptr<const Recording>, std::string>;

OpenedRun open_recording(const OpenRequest& request, const std::function<bool()>& go_on);

/// A run is shown only if its boot has finished, and every action has found its step.
OpenedRun trusted(std::shared_ptr<const Recording> made);

/// Whether `name` opens as a stored run, without being simulated.
bool opens_as_trace(const std::string& name);

/// Why `name` cannot be opened, as far as that is known without loading it; empty if it can.
std::string why_not_open(const std::string& name);

/// A truncated or damaged trace file can be viewed up to the damage, but no conclusion is drawn
/// from it: no verdict, explanation, violation marks or metrics of the whole run.
bool is_truncated(const Recording& recording);

inline constexpr Translatable truncated_notice =
    msg("This trace file is truncated or damaged. Only its first part is shown, and there is no "
        "verdict.");

/// Why its file does not have the whole run; empty if it does.
std::string truncation_notice(const Recording& recording, std::string_view language);

}  // namespace brokerscope::sim::ui
