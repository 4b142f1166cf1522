#include "sim/scenario/yaml/utf8.h"

#include "core/base/printable.h"

namespace brokerscope::sim::scenario {

TextProblem find_text_problem(std::string_view text) {
    TextProblem at;
    while (at.position < text.size()) {
        at.byte = static_cast<unsigned char>(text[at.position]);
        const std::size_t length = core::utf8_character_length(text.substr(at.position));
        if (length == 0) {
            at.kind = TextProblem::Kind::encoding;
            return at;
        }
        const bool allowed = at.byte == '\t' || at.byte == '\n' || at.byte == '\r';
        // DEL passes, because JSON writers do not escape it.
        if (at.byte < 0x20 && !allowed) {
            at.kind = TextProblem::Kind::control;
            return at;
        }
        at.position += length;
        if (at.byte == '\n') {
            ++at.line;
            at.column = 1;
        } else {
            ++at.column;
        }
    }
    return at;
}

std::size_t count_characters(std::string_view text) {
    std::size_t count = 0;
    for (const char byte : text)
        if ((static_cast<unsigned char>(byte) & 0xc0) != 0x80) ++count;
    return count;
}

std::string_view first_characters(std::string_view text, std::size_t count) {
    for (std::size_t at = 0; at < text.size(); ++at) {
        const bool begins_one = (static_cast<unsigned char>(text[at]) & 0xc0) != 0x80;
        if (begins_one && count-- == 0) return text.substr(0, at);
    }
    return text;
}

}  // namespace brokerscope::sim::scenario
