#pragma once
// Recognizes the files that someone with an incident has at hand: logs, and what Kafka's tools
// print. They are no scenarios, and a YAML error would not say so.

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

/// What the file is, and which command reads it. `is_audited`: `audit` finds settings in it.
std::optional<std::string> mistaken_tool_output(std::string_view path, std::string_view text,
                                                bool is_audited);

}  // namespace brokerscope::sim::scenario
