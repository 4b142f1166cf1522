#pragma once
// Replaces `{bootstrap}` and its like in the user's text. `${NAME}` belongs to a shell or to
// Spring, and always stays.

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::crash_test {

/// Gets the text between two braces. Nothing: they are no placeholder, and stay.
using Lookup = std::function<std::optional<std::string>(const std::string&)>;

std::string fill_text(std::string_view text, const Lookup& lookup);
/// Quotes each value as its place in the script needs, so that the shell takes it literally.
std::string fill_script(std::string_view script, const Lookup& lookup);

/// Is this word of `command` the script of `sh -c`, or of a similar shell?
bool is_script(const std::vector<std::string>& command, std::size_t index);
bool is_shell(const std::string& program);

}  // namespace brokerscope::sim::crash_test
