#pragma once
// The sandbox's script as one line of ASCII, for links and saved files. Those outlive releases, so
// it has a version.

#include "sim/screen/sandbox/model/script.h"

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::sandbox {

std::string script_text(const Script& script);

/// Whether a later release wrote it, in a form that this one cannot read.
bool is_later_script(std::string_view text);

/// Nothing unless it is within the sandbox's limits, and every step would have been accepted.
std::optional<Script> parse_script(std::string_view text);

}  // namespace brokerscope::sim::sandbox
