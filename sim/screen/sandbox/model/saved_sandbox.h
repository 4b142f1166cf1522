#pragma once
// A saved sandbox is an ordinary scenario file. Its last line is a comment with the script and the
// cursor, from which the sandbox continues.

#include "sim/screen/sandbox/model/sandbox.h"

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::sandbox {

std::string saved_text(const SavedSandbox& sandbox);

/// Nothing if the file has no script that this release can read, or if its scenario was edited
/// afterward. The sandbox would ignore such an edit, so the file must open as a scenario.
std::optional<SavedSandbox> parse_saved(std::string_view file);

}  // namespace brokerscope::sim::sandbox
