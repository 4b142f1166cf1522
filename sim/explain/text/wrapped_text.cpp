#include "sim/explain/text/wrapped_text.h"
#include "core/base/printable.h"
#include "sim/tell/report/figure_text.h"

#include <utility>

namespace brokerscope::sim {

namespace {

/// What stays in one piece at the front of `text`: up to a space, or an ideograph with the signs
/// that must not begin a line, and those that must not end one.
std::string_view piece_of(std::string_view text) {
    for (const std::string_view opening : {"（", "“"})
        if (text.starts_with(opening) && text.size() > opening.size())
            return text.substr(0, opening.size() + piece_of(text.substr(opening.size())).size());
    constexpr std::string_view closing[] = {"，", "。", "：", "；", "、", "）", "”", "？", "！"};
    std::size_t end = 0;
    while (end < text.size() && text[end] != ' ') {
        const auto byte = static_cast<unsigned char>(text[end]);
        const bool ideograph = byte >= 0xe3 && byte < 0xf0;
        if (ideograph && end > 0) break;
        end += byte < 0x80 ? 1 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4;
        if (ideograph) break;
    }
    for (bool more = true; std::exchange(more, false);)
        for (const std::string_view sign : closing)
            if (text.substr(end).starts_with(sign)) {
                end += sign.size();
                more = true;
            }
    return text.substr(0, end);
}

}  // namespace

std::string wrapped(std::string_view raw, std::size_t first_column, std::size_t indent,
                    std::size_t width) {
    const std::string escaped = core::printable(raw);
    std::string_view text = escaped;
    std::string out;
    std::size_t column = first_column;
    bool space = false;
    while (!text.empty()) {
        const std::string_view piece = piece_of(text);
        const std::size_t size = columns_of(piece) + (space ? 1 : 0);
        if (column > indent && column + size > width) {
            out += "\n" + std::string(indent, ' ');
            column = indent + size - (space ? 1 : 0);
        } else {
            if (space) out += ' ';
            column += size;
        }
        out += piece;
        text.remove_prefix(piece.size());
        space = text.starts_with(' ');
        if (space) text.remove_prefix(1);
    }
    return out + "\n";
}

}  // namespace brokerscope::sim
