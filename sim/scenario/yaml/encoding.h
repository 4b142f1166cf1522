#pragma once
// Files as people's programs save them: UTF-8 with or without a byte-order mark, UTF-16 with its
// mark, line ends of Unix, Windows or an old Mac. What has no mark and is not UTF-8 is not guessed.

#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

struct DecodedText {
    std::string text;  ///< UTF-8, well-formed if the file was; lines end in \n, perhaps behind \r
    bool was_utf16 = false;
};

/// What is broken in a UTF-16 text becomes bytes that are no UTF-8, at the same line and column.
DecodedText decode_text(std::string_view bytes);

/// Is it UTF-16 whose mark is missing? Latin text then has a zero in every other byte.
bool looks_like_utf16(std::string_view bytes);

}  // namespace brokerscope::sim::scenario
