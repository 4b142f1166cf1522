#include "core/base/printable.h"

#include <fmt/format.h>

#include <cstdint>

namespace brokerscope::core {

namespace {

/// Pre: `character` is one well-formed character.
std::uint32_t code_point_of(std::string_view character) {
    const auto lead = static_cast<unsigned char>(character.front());
    if (character.size() == 1) return lead;
    std::uint32_t point = lead & (0x7fu >> character.size());
    for (const char byte : character.substr(1))
        point = point << 6 | (static_cast<unsigned char>(byte) & 0x3fu);
    return point;
}

/// C0 and C1 controls, line and paragraph separators, and what reverses the text after it.
bool needs_escape(std::uint32_t point) {
    return point < 0x20 || (point >= 0x7f && point <= 0x9f) ||
           (point >= 0x2028 && point <= 0x202e) || (point >= 0x2066 && point <= 0x2069);
}

std::string escape_controls(std::string_view text, bool keep_line_feeds) {
    std::string result;
    result.reserve(text.size());
    while (!text.empty()) {
        const std::size_t length = utf8_character_length(text);
        if (length == 0) {
            result += fmt::format("\\x{:02x}", static_cast<unsigned char>(text.front()));
            text.remove_prefix(1);
            continue;
        }
        const std::string_view character = text.substr(0, length);
        text.remove_prefix(length);
        const std::uint32_t point = code_point_of(character);
        if (!needs_escape(point) || (point == '\n' && keep_line_feeds))
            result += character;
        else if (point == '\n')
            result += "\\n";
        else if (point == '\r')
            result += "\\r";
        else if (point == '\t')
            result += "\\t";
        else
            result += fmt::format("\\u{:04x}", point);
    }
    return result;
}

}  // namespace

std::size_t utf8_character_length(std::string_view text) {
    if (text.empty()) return 0;
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(text[i]); };
    const unsigned char lead = byte(0);
    if (lead < 0x80) return 1;
    std::size_t length = 0;
    unsigned char second_from = 0x80, second_to = 0xbf;
    if (lead >= 0xc2 && lead <= 0xdf) {
        length = 2;
    } else if (lead >= 0xe0 && lead <= 0xef) {
        length = 3;
        if (lead == 0xe0) second_from = 0xa0;  // no overlong forms
        if (lead == 0xed) second_to = 0x9f;    // no surrogates
    } else if (lead >= 0xf0 && lead <= 0xf4) {
        length = 4;
        if (lead == 0xf0) second_from = 0x90;
        if (lead == 0xf4) second_to = 0x8f;  // at most U+10FFFF
    }
    if (length == 0 || text.size() < length) return 0;
    if (byte(1) < second_from || byte(1) > second_to) return 0;
    for (std::size_t i = 2; i < length; ++i)
        if ((byte(i) & 0xc0) != 0x80) return 0;
    return length;
}

std::string printable(std::string_view text) { return escape_controls(text, false); }

std::string printable_lines(std::string_view text) { return escape_controls(text, true); }

}  // namespace brokerscope::core
