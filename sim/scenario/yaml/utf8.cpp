#include "sim/scenario/yaml/utf8.h"

namespace brokerscope::sim::scenario {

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
