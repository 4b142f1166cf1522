#include "sim/explain/text/wrapped_text.h"
#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "sim/language/line_breaks.h"
#include "sim/tell/report/figure_text.h"

namespace brokerscope::sim {

namespace {

/// The start of `text`, up to the first place where a line may end.
std::string_view piece_of(std::string_view text) {
    std::string_view rest = text;
    for (char32_t last = 0; !rest.empty();) {
        const std::size_t at = text.size() - rest.size();
        const char32_t next = core::take_character(rest);
        if (next == ' ' || (at > 0 && may_break_between(last, next))) return text.substr(0, at);
        last = next;
    }
    return text;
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
