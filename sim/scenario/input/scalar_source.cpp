#include "sim/scenario/input/scalar_source.h"

#include "core/base/utf8.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

namespace brokerscope::sim::scenario {
namespace {

constexpr std::string_view white_space = " \t\r\n";

std::size_t skip_any(std::string_view text, std::size_t at, std::string_view characters) {
    return std::min(text.find_first_not_of(characters, at), text.size());
}

std::size_t skip_to(std::string_view text, std::size_t at, std::string_view characters) {
    return std::min(text.find_first_of(characters, at), text.size());
}

/// Whether `line` starts with `key:` or `- `, indented by at most `column`.
bool starts_outer_entry(std::string_view line, std::size_t column) {
    const std::size_t first = skip_any(line, 0, " ");
    if (first > column) return false;
    const std::size_t end = skip_any(line, first, "abcdefghijklmnopqrstuvwxyz0123456789._-");
    if (line.substr(first).starts_with("- ")) return true;
    return end > first && line.substr(end).starts_with(':') &&
           (end + 1 == line.size() || white_space.contains(line[end + 1]));
}

/// The source bytes that produce one character of a value.
struct SourceCharacter {
    std::size_t length = 1;
    bool is_white = false;  ///< white space, or an escaped line break, which produces nothing
};

SourceCharacter source_character(std::string_view rest, char style) {
    if (style == '\'' && rest.starts_with("''")) return {2, false};
    if (style != '"' || rest.front() != '\\' || rest.size() < 2)
        return {std::max<std::size_t>(core::utf8_character_length(rest), 1),
                white_space.contains(rest.front())};
    const char kind = rest[1];
    const std::size_t digits = kind == 'x' ? 2 : kind == 'u' ? 4 : kind == 'U' ? 8 : 0;
    if (digits == 0) return {2, std::string_view("tnr \t\r\n").contains(kind)};
    const std::string_view hex = rest.substr(2, digits);
    std::uint32_t point = 0;
    (void)std::from_chars(hex.data(), hex.data() + hex.size(), point, 16);
    return {2 + hex.size(), point <= ' ' && white_space.contains(static_cast<char>(point))};
}

/// Han, kana, bopomofo and their punctuation. Not Hangul: Korean separates words with spaces.
bool is_chinese_or_japanese(std::string_view rest) {
    // UTF-8 sorts like the code points that it encodes.
    const auto in = [&](std::string_view from, std::string_view before) {
        return rest >= from && rest < before;
    };
    return in("\u3000", "\u3130") || in("\u3190", "\ua000") || in("\uf900", "\ufb00") ||
           in("\ufe30", "\ufe50") || in("\uff00", "\uffa0") || in("\U00020000", "\U00040000");
}

}  // namespace

std::size_t scalar_start(std::string_view text, std::size_t node_position) {
    std::size_t at = std::min(node_position, text.size());
    while (at < text.size() && std::string_view("&!#").contains(text[at]))
        at = skip_any(text, skip_to(text, at, text[at] == '#' ? "\n" : white_space), white_space);
    return at;
}

bool is_unclosed_quote(std::string_view text, std::size_t start, std::size_t outer_column) {
    if (start >= text.size() || (text[start] != '"' && text[start] != '\'')) return false;
    const char quote = text[start];
    for (std::size_t at = start + 1; at < text.size();) {
        const std::size_t length = source_character(text.substr(at), quote).length;
        if (length == 1 && text[at] == quote) return false;
        if (text[at] == '\n' && starts_outer_entry(text.substr(at + 1), outer_column)) return true;
        at += length;
    }
    return true;
}

// Walks the source and the value side by side. Apart from white space they hold the same
// characters, so each run of white space in one belongs to the run in the other.
std::vector<std::size_t> find_folds(std::string_view text, std::size_t start,
                                    std::string_view value) {
    std::vector<std::size_t> folds;
    if (start >= text.size()) return folds;
    const char style = text[start];
    std::size_t at = start;
    if (style == '"' || style == '\'') ++at;
    if (style == '>' || style == '|') at = skip_to(text, at, "\n");
    for (std::size_t in_value = 0; in_value < value.size() && at < text.size();) {
        const std::size_t gap_start = at;
        SourceCharacter next;
        while (at < text.size() && (next = source_character(text.substr(at), style)).is_white)
            at += next.length;
        const std::string_view gap = text.substr(gap_start, at - gap_start);
        const std::size_t word = skip_any(value, in_value, white_space);
        if (value.substr(in_value, word - in_value) == " " && gap.contains('\n') &&
            !gap.contains('\\'))
            folds.push_back(in_value);
        at += next.length;
        in_value = word + std::max<std::size_t>(core::utf8_character_length(value.substr(word)), 1);
    }
    return folds;
}

std::string without_cjk_folds(std::string_view value, const std::vector<std::size_t>& folds) {
    std::string joined;
    std::size_t from = 0;
    for (const std::size_t fold : folds) {
        if (fold == 0 || fold >= value.size()) continue;
        std::size_t before = fold - 1;
        while (before > 0 && core::utf8_character_length(value.substr(before)) == 0) --before;
        if (!is_chinese_or_japanese(value.substr(before)) ||
            !is_chinese_or_japanese(value.substr(fold + 1)))
            continue;
        joined += value.substr(from, fold - from);
        from = fold + 1;
    }
    return joined.append(value.substr(from));
}

}  // namespace brokerscope::sim::scenario
