#pragma once
// Operations on ASCII text that the standard library lacks. None depends on the locale.

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

/// Without the white space at both ends.
std::string_view trim(std::string_view text);
/// Keeps empty parts, so there is always at least one.
std::vector<std::string_view> split(std::string_view text, char separator);
std::string lowercase(std::string_view text);
std::string uppercase(std::string_view text);

}  // namespace brokerscope::core
