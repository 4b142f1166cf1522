#include "sim/language/xml_text.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// What to write for one well-formed character.
std::string_view xml_character(std::string_view character) {
    if (character == "&") return "&amp;";
    if (character == "<") return "&lt;";
    if (character == ">") return "&gt;";
    if (character == "\"") return "&quot;";
    if (character == "\t" || character == "\n") return character;
    const bool is_control = static_cast<unsigned char>(character.front()) < 0x20;
    const bool is_noncharacter = character == "\ufffe" || character == "\uffff";
    return is_control || is_noncharacter ? std::string_view() : character;
}

}  // namespace

std::string xml_text(std::string_view text) {
    std::string out;
    out.reserve(text.size());
    while (!text.empty()) {
        const std::size_t length = core::utf8_character_length(text);
        out += length == 0 ? std::string_view("\ufffd") : xml_character(text.substr(0, length));
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
    return out;
}

std::string junit_text(std::string_view text) { return xml_text(core::printable_lines(text)); }

}  // namespace brokerscope::sim
