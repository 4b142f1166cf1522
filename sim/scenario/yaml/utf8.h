#pragma once
// Counting the characters of UTF-8 text.

#include <cstddef>
#include <string_view>

namespace brokerscope::sim::scenario {

/// Code points in a well-formed text.
std::size_t count_characters(std::string_view text);
/// The first `count` of them, or all that there are.
std::string_view first_characters(std::string_view text, std::size_t count);

}  // namespace brokerscope::sim::scenario
