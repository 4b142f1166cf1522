#pragma once
// The same run with other settings, to see what they would have changed.

#include "sim/explain/rerun/reruns.h"
#include "sim/session/recording.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// How to rerun a recording, with its edits as faults; nothing if real programs took part.
/// `go_on` is asked during every rerun, from the thread that runs it; false interrupts them.
std::optional<cause::Reruns> reruns_of(const Recording& recording,
                                       std::function<bool()> go_on = {});

/// Runs the recording's scenario, with its edits and its seed, under `settings` (`PATH=VALUE`) and
/// returns the report; nothing if they are refused or change nothing, if real programs took part,
/// or if `go_on` says no.
std::optional<Report> try_settings(const Recording& recording,
                                   const std::vector<std::string>& settings,
                                   const std::function<bool()>& go_on = {});

}  // namespace brokerscope::sim
