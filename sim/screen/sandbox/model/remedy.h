#pragma once
// A fix that `explain` has tested, as a change to the sandbox's own settings.

#include "sim/screen/sandbox/model/script.h"

#include <optional>
#include <span>
#include <string>

namespace brokerscope::sim::sandbox {

/// The same actions at the same times, with `settings` (arguments of `--set`) from the start.
/// Nothing if the sandbox has no control for one of them, or if they change nothing.
std::optional<Script> with_fix(Script script, std::span<const std::string> settings);

}  // namespace brokerscope::sim::sandbox
