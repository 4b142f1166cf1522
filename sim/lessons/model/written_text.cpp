#include "sim/lessons/model/written_text.h"
#include "sim/scenario/input/input_file.h"

#include <cctype>

namespace brokerscope::sim::lesson {

std::optional<std::string> text_of_file(const std::string& path) {
    auto text = read_input_file(path);
    return text ? std::optional(*std::move(text)) : std::nullopt;
}

std::string text_of(const Caption& caption) {
    std::string text;
    for (const Piece& piece : caption) text += piece.text;
    return text;
}

std::string_view language_of(std::string_view text) {
    std::string_view language;
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if (byte >= 0xe3 && byte <= 0xe9) return "zh";  // U+3000 to U+9FFF
        if (byte >= 0x80 || std::isalpha(byte) != 0) language = "en";
    }
    return language;
}

}  // namespace brokerscope::sim::lesson
