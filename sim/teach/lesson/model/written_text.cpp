#include "sim/teach/lesson/model/written_text.h"

#include <array>
#include <cctype>
#include <fstream>

namespace brokerscope::sim::lesson {

std::optional<std::string> text_of_file(const std::string& path) {
    std::ifstream in(path, std::ios::binary);
    if (!in) return std::nullopt;
    // `read` reports an error, such as reading a directory; a stream iterator would throw.
    std::string text;
    std::array<char, 4096> buffer{};
    while (in.read(buffer.data(), buffer.size()) || in.gcount() > 0)
        text.append(buffer.data(), static_cast<std::size_t>(in.gcount()));
    if (in.bad()) return std::nullopt;
    return text;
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
