#pragma once
// The sandbox's script as the text that a link holds. Links outlive releases, so it has a version.

#include "sim/teach/sandbox/model/script.h"

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::web {

std::string script_text(const sandbox::Script& script);

/// Whether a later release wrote it, in a form that this one cannot read.
bool is_later_script(std::string_view text);

/// Nothing unless it is within the sandbox's limits, and every step would have been accepted.
std::optional<sandbox::Script> parse_script(std::string_view text);

}  // namespace brokerscope::sim::web
