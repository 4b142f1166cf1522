#include "sim/picture/export/page.h"

#include "core/base/printable.h"
#include "sim/language/speech.h"
#include "sim/picture/export/svg.h"

#include <fmt/format.h>

#include <cctype>
#include <sstream>
#include <utility>

namespace brokerscope::sim {

namespace {

/// One line of Markdown that renders as `text`, in a paragraph, a heading, a list or a table cell
/// (CommonMark, "Backslash escapes").
std::string markdown_text(std::string_view text) {
    std::string line;
    std::istringstream words{std::string(text)};
    for (std::string word; words >> word;)
        line += (line.empty() ? "" : " ") + core::printable(word);
    const auto is_in_word = [&](std::size_t i) {
        return i < line.size() && std::isalnum(static_cast<unsigned char>(line[i])) != 0;
    };
    const std::size_t digits = line.find_first_not_of("0123456789");
    const std::string_view list_marks = digits == 0 ? "-+" : ".)";
    std::string escaped;
    for (std::size_t i = 0; i < line.size(); ++i) {
        const char c = line[i];
        const bool starts_list = i == digits && list_marks.contains(c) && !is_in_word(i + 1);
        const bool emphasizes = c == '_' && !(i > 0 && is_in_word(i - 1) && is_in_word(i + 1));
        if (starts_list || emphasizes || std::string_view("\\`*[]<>&|~#$").contains(c))
            escaped += '\\';
        escaped += c;
    }
    return escaped;
}

}  // namespace

void MarkdownPage::heading(int level, std::string_view text) {
    text_ += fmt::format("{:#<{}} {}\n\n", "", level, markdown_text(text));
}

void MarkdownPage::paragraph(std::string_view text) {
    if (!text.empty()) text_ += markdown_text(text) + "\n\n";
}

void MarkdownPage::strong(std::string_view text) {
    if (!text.empty()) text_ += "**" + markdown_text(text) + "**\n\n";
}

void MarkdownPage::list(const std::vector<std::string>& items) {
    for (const std::string& item : items) text_ += "- " + markdown_text(item) + '\n';
    if (!items.empty()) text_ += '\n';
}

void MarkdownPage::table(const Table& rows) {
    if (rows.size() < 2) return;
    for (const std::vector<std::string>& row : rows) {
        for (const std::string& cell : row) text_ += "| " + markdown_text(cell) + ' ';
        text_ += "|\n";
        if (&row != rows.data()) continue;
        for (std::size_t i = 0; i < row.size(); ++i) text_ += "| --- ";
        text_ += "|\n";
    }
    text_ += '\n';
}

void MarkdownPage::code(std::string_view syntax, std::string_view text) {
    std::string fence = "```";
    while (text.contains(fence)) fence += '`';
    text_ +=
        fmt::format("{0}{1}\n{2}{3}{0}\n\n", fence, syntax, text, text.ends_with('\n') ? "" : "\n");
}

void MarkdownPage::picture(const std::string& name, std::string_view description,
                           const scene::DrawList& drawing) {
    pictures_[name + ".svg"] = to_svg(drawing, {.title = {}, .language = language_});
    text_ += fmt::format("![{}]({}.svg)\n\n", markdown_text(description), name);
}

void MarkdownPage::answer(std::string_view title, const std::function<void()>& write) {
    std::swap(text_, answers_);
    heading(3, title);
    write();
    std::swap(text_, answers_);
}

std::string MarkdownPage::text() const {
    if (answers_.empty()) return text_;
    return fmt::format("{}## {}\n\n{}", text_, Speech(language_)("Answers"), answers_);
}

}  // namespace brokerscope::sim
