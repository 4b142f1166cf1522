#pragma once
// The sandbox's script as the text that a link holds. Links outlive releases, so its form is fixed.

#include "sim/teach/sandbox/model/script.h"

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::web {

std::string script_text(const sandbox::Script& script);

/// Nothing unless it is within the sandbox's limits, and every step would have been accepted.
std::optional<sandbox::Script> parse_script(std::string_view text);

}  // namespace brokerscope::sim::web
