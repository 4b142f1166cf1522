#include "sim/scenario/yaml/encoding.h"

#include <cstddef>
#include <cstdint>

namespace brokerscope::sim::scenario {
namespace {

constexpr std::string_view utf8_mark = "\xef\xbb\xbf";
constexpr std::string_view big_endian_mark = "\xfe\xff";
constexpr std::string_view little_endian_mark = "\xff\xfe";

/// As UTF-8. A surrogate alone becomes its three bytes, which no well-formed text has.
void append(std::string& text, std::uint32_t character) {
    const auto put = [&](std::uint32_t byte) { text += static_cast<char>(byte); };
    const auto follow = [&](int shift) { put(0x80 | ((character >> shift) & 0x3f)); };
    if (character < 0x80) return put(character);
    if (character < 0x800) {
        put(0xc0 | (character >> 6));
        return follow(0);
    }
    if (character < 0x10000) {
        put(0xe0 | (character >> 12));
    } else {
        put(0xf0 | (character >> 18));
        follow(12);
    }
    follow(6);
    follow(0);
}

std::string from_utf16(std::string_view bytes, bool big_endian) {
    const auto unit = [&](std::size_t at) {
        const auto first = static_cast<unsigned char>(bytes[at]);
        const auto second = static_cast<unsigned char>(bytes[at + 1]);
        return static_cast<std::uint32_t>(big_endian ? first << 8 | second : second << 8 | first);
    };
    std::string text;
    text.reserve(bytes.size());
    std::size_t at = 0;
    for (; at + 2 <= bytes.size(); at += 2) {
        std::uint32_t character = unit(at);
        const bool is_high = character >= 0xd800 && character < 0xdc00;
        if (is_high && at + 4 <= bytes.size()) {
            const std::uint32_t low = unit(at + 2);
            if (low >= 0xdc00 && low < 0xe000) {
                character = 0x10000 + ((character - 0xd800) << 10) + (low - 0xdc00);
                at += 2;
            }
        }
        append(text, character);
    }
    if (at < bytes.size()) text += '\xff';  // half a character
    return text;
}

/// An old Mac ends a line with \r alone.
void end_lines(std::string& text) {
    for (std::size_t i = text.find('\r'); i != std::string::npos; i = text.find('\r', i + 1))
        if (i + 1 == text.size() || text[i + 1] != '\n') text[i] = '\n';
}

}  // namespace

DecodedText decode_text(std::string_view bytes) {
    DecodedText decoded;
    const bool big_endian = bytes.starts_with(big_endian_mark);
    if (big_endian || bytes.starts_with(little_endian_mark)) {
        decoded.text = from_utf16(bytes.substr(2), big_endian);
        decoded.was_utf16 = true;
    } else {
        decoded.text = bytes;
    }
    // The parser would skip a mark that is left, and its positions would no longer match the text.
    std::size_t marks = 0;
    while (decoded.text.compare(marks, utf8_mark.size(), utf8_mark) == 0) marks += utf8_mark.size();
    decoded.text.erase(0, marks);
    end_lines(decoded.text);
    return decoded;
}

bool looks_like_utf16(std::string_view bytes) {
    if (bytes.size() < 4) return false;
    const auto zeros = [&](std::size_t first) {
        return bytes[first] == '\0' && bytes[first + 2] == '\0' && bytes[1 - first] != '\0' &&
               bytes[3 - first] != '\0';
    };
    return zeros(0) || zeros(1);
}

}  // namespace brokerscope::sim::scenario
