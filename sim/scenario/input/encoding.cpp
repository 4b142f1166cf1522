#include "sim/scenario/input/encoding.h"

#include <utf8cpp/utf8.h>

#include <cstddef>
#include <iterator>

namespace brokerscope::sim::scenario {
namespace {

/// As in YAML 1.2, section 5.2: UTF-16 starts with its byte order mark or with an ASCII character.
std::optional<std::string> decode_utf16(std::string_view bytes) {
    if (bytes.size() < 2 || bytes.size() % 2 != 0) return std::nullopt;
    const bool is_big_endian = bytes.starts_with("\xfe\xff") || bytes[0] == '\0';
    if (!is_big_endian && !bytes.starts_with("\xff\xfe") && bytes[1] != '\0') return std::nullopt;
    std::u16string units;
    for (std::size_t at = 0; at < bytes.size(); at += 2) {
        const auto first = static_cast<unsigned char>(bytes[at]);
        const auto second = static_cast<unsigned char>(bytes[at + 1]);
        units += static_cast<char16_t>(is_big_endian ? first << 8 | second : second << 8 | first);
    }
    return from_utf16(units);
}

}  // namespace

std::optional<std::string> from_utf16(std::u16string_view units) {
    try {
        return utf8::utf16to8(units);
    } catch (const utf8::exception&) {
        return std::nullopt;
    }
}

std::string decode_text(std::string_view bytes) {
    constexpr std::string_view mark = "\xef\xbb\xbf";
    std::string text = decode_utf16(bytes).value_or(std::string(bytes));
    std::size_t marks = 0;
    while (text.compare(marks, mark.size(), mark) == 0) marks += mark.size();
    text.erase(0, marks);
    for (std::size_t at = text.find('\r'); at != std::string::npos; at = text.find('\r', at + 1))
        if (text.compare(at, 2, "\r\n") != 0) text[at] = '\n';
    return text;
}

std::string utf8_or_latin1(std::string text) {
    if (utf8::is_valid(text.begin(), text.end())) return text;
    std::string decoded;
    for (const char byte : text)
        utf8::append(static_cast<unsigned char>(byte), std::back_inserter(decoded));
    return decoded;
}

}  // namespace brokerscope::sim::scenario
