#pragma once
// Decoding a file, and small operations on its text.

#include "core/base/strings.h"

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::config_files {

/// UTF-8 with `\n` line ends, from UTF-8, UTF-16 or Latin-1, with or without a byte order mark.
/// Returns nothing for a binary file.
std::optional<std::string> decode(std::string_view bytes);

/// The ASCII characters of a file that is text, but not in one supported encoding. PowerShell's
/// `>>` makes such files. Nothing for any other file.
std::optional<std::string> misencoded_text(std::string_view bytes);

using core::lowercase;
using core::split;
using core::trim;
using core::uppercase;

/// The nonempty parts between any of `separators`.
std::vector<std::string_view> tokens(std::string_view text, std::string_view separators = " \t\n");
/// A decimal number from 0 to INT32_MAX, and nothing else.
std::optional<std::int32_t> to_count(std::string_view text);
/// Whether every character is an ASCII letter, a digit or one of `others`.
bool is_alphanumeric(std::string_view text, std::string_view others);

inline bool is_one_of(std::string_view text, std::initializer_list<std::string_view> choices) {
    return std::ranges::find(choices, text) != choices.end();
}

inline bool contains_any(std::string_view text, std::initializer_list<std::string_view> parts) {
    return std::ranges::any_of(parts, [&](std::string_view part) { return text.contains(part); });
}

/// The lowercase words of a key in any style: `auto.offset.reset` for `AutoOffsetReset`.
std::string dotted_words(std::string_view key);

/// With its final slash; empty for a bare name.
inline std::string folder_of(std::string_view path) {
    return std::string(path.substr(0, path.rfind('/') + 1));
}
/// `relative`, as seen from the file at `path`, without `.` and `..` where possible.
std::string path_from(std::string_view path, std::string_view relative);

}  // namespace brokerscope::sim::config_files
