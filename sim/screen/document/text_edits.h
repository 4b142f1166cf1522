#pragma once
// Changes to the text of a scenario that leave the rest of it as the user wrote it, comments
// included.
//
// Each result is parsed again and compared with the intended tree. So a form that is not understood
// here, such as a value that other places share through an anchor, gives nothing, and never a wrong
// text.

#include "sim/scenario/yaml/document.h"

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim {

/// `setting` is `PATH=VALUE`, as for `--set`.
std::optional<std::string> with_setting_in_text(const std::string& text, std::string_view setting);

/// The same, in the `set` of that variant.
std::optional<std::string> with_setting_in_variant(const std::string& text,
                                                   std::string_view variant,
                                                   std::string_view setting);

/// Null if it has no variant of that name.
const scenario::Node* variant_in(const scenario::Node& document, std::string_view name);

/// Whether any of its maps has that key.
bool has_key(const std::string& text, std::string_view key);

/// `entry` becomes the last of `faults`. It is YAML on one line.
std::optional<std::string> with_fault_in_text(const std::string& text, std::string_view entry);

/// As YAML.
std::string on_one_line(const scenario::Node& node);

}  // namespace brokerscope::sim
