#include "sim/scenario/config_files/syntax.h"
#include "sim/scenario/config_files/text.h"
#include "sim/scenario/input/encoding.h"

#include <charconv>

namespace brokerscope::sim::config_files {
namespace {

std::string_view skip_blanks(std::string_view text) {
    return text.substr(std::min(text.find_first_not_of(" \t\f"), text.size()));
}

/// An odd number of backslashes at its end continues a line.
bool is_continued(std::string_view line) {
    return (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1;
}

/// Returns nothing if a Unicode escape is malformed.
std::optional<std::string> unescape(std::string_view text) {
    std::string result;
    while (!text.empty()) {
        std::u16string units;
        for (; text.starts_with("\\u"); text.remove_prefix(6)) {
            std::uint16_t unit = 0;
            if (text.size() < 6 ||
                std::from_chars(text.data() + 2, text.data() + 6, unit, 16).ptr != text.data() + 6)
                return std::nullopt;
            units += static_cast<char16_t>(unit);
        }
        result += scenario::from_utf16(units).value_or("\uFFFD");
        if (text.empty()) break;
        const bool is_escape = text[0] == '\\' && text.size() > 1;
        const char c = text[is_escape ? 1 : 0];
        const std::size_t control = std::string_view("tnrf").find(c);
        result += is_escape && control != std::string_view::npos ? "\t\n\r\f"[control] : c;
        text.remove_prefix(is_escape ? 2 : 1);
    }
    return result;
}

/// The key ends at the first unescaped `=`, `:` or blank.
std::optional<Entry> parse_logical_line(std::string_view line, std::int32_t number) {
    std::size_t end = 0;
    while (end < line.size() && !std::string_view("=: \t\f").contains(line[end]))
        end += line[end] == '\\' ? 2 : 1;
    end = std::min(end, line.size());
    std::string_view rest = skip_blanks(line.substr(end));
    if (rest.starts_with('=') || rest.starts_with(':')) rest = skip_blanks(rest.substr(1));
    auto key = unescape(line.substr(0, end));
    auto value = unescape(rest);
    if (!key || !value) return std::nullopt;
    return Entry{std::move(*key), std::move(*value), number};
}

}  // namespace

std::expected<std::vector<Entries>, SyntaxError> parse_properties(std::string_view text) {
    std::vector<Entries> documents(1);
    const std::vector<std::string_view> lines = split(text, '\n');
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (is_one_of(lines[i], {"#---", "!---"})) documents.emplace_back();
        std::string_view part = skip_blanks(lines[i]);
        if (part.empty() || part[0] == '#' || part[0] == '!') continue;
        const auto number = static_cast<std::int32_t>(i + 1);
        std::string line;
        while (is_continued(part)) {
            line += part.substr(0, part.size() - 1);
            ++i;
            part = i < lines.size() ? skip_blanks(lines[i]) : std::string_view();
        }
        line += part;
        if (line.empty()) continue;
        auto entry = parse_logical_line(line, number);
        if (!entry)
            return std::unexpected(SyntaxError{
                number,
                "malformed \\uXXXX escape, which Java rejects too. Write \\\\ for a backslash."});
        documents.back().push_back(std::move(*entry));
    }
    return documents;
}

}  // namespace brokerscope::sim::config_files
