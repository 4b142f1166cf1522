#include "core/base/printable.h"

#include "core/base/utf8.h"

#include <fmt/format.h>

#include <cstdint>

namespace brokerscope::core {

namespace {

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
        const std::uint32_t point = take_character(text);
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

std::string printable(std::string_view text) { return escape_controls(text, false); }

std::string printable_lines(std::string_view text) { return escape_controls(text, true); }

}  // namespace brokerscope::core
