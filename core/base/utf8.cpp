#include "core/base/utf8.h"

#include "core/base/assert.h"

#include <utf8cpp/utf8.h>

#include <algorithm>

namespace brokerscope::core {

bool is_utf8(std::string_view text) { return utf8::is_valid(text.begin(), text.end()); }

std::size_t utf8_character_length(std::string_view text) {
    // Layout measures every label in every frame, and most of them are ASCII.
    if (!text.empty() && static_cast<unsigned char>(text.front()) < 0x80) return 1;
    constexpr std::size_t longest = 4;
    for (std::size_t length = 2; length <= std::min(text.size(), longest); ++length)
        if (is_utf8(text.substr(0, length))) return length;
    return 0;
}

char32_t take_character(std::string_view& text) {
    ASSERT(!text.empty());
    const std::size_t length = utf8_character_length(text);
    const char32_t character =
        length == 0 ? replacement_character : utf8::unchecked::peek_next(text.begin());
    text.remove_prefix(std::max<std::size_t>(length, 1));
    return character;
}

std::size_t count_characters(std::string_view text) {
    std::size_t count = 0;
    for (; !text.empty(); ++count) take_character(text);
    return count;
}

std::string_view first_characters(std::string_view text, std::size_t count) {
    std::string_view rest = text;
    for (; count > 0 && !rest.empty(); --count) take_character(rest);
    return text.substr(0, text.size() - rest.size());
}

std::string_view first_bytes(std::string_view text, std::size_t count) {
    for (std::string_view rest = text; !rest.empty();) {
        const std::size_t before = text.size() - rest.size();
        take_character(rest);
        if (text.size() - rest.size() > count) return text.substr(0, before);
    }
    return text;
}

}  // namespace brokerscope::core
