#pragma once
// Characters in UTF-8 text. Text from users and clients can be any bytes, so here each byte that is
// not part of a well-formed character counts as one U+FFFD.

#include <cstddef>
#include <string_view>

namespace brokerscope::core {

inline constexpr char32_t replacement_character = 0xfffd;

bool is_utf8(std::string_view text);

/// The length of the well-formed character at the start of `text`, or 0 if there is none.
std::size_t utf8_character_length(std::string_view text);

/// Removes the first character from `text`, and returns it. Pre: `text` is not empty.
char32_t take_character(std::string_view& text);

std::size_t count_characters(std::string_view text);

/// The first `count` characters, or all that there are.
std::string_view first_characters(std::string_view text, std::size_t count);

/// At most `count` bytes, without half a character at the end.
std::string_view first_bytes(std::string_view text, std::size_t count);

}  // namespace brokerscope::core
