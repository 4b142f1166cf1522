#include "sim/picture/export/page.h"

#include "sim/language/xml_text.h"
#include "sim/picture/export/svg.h"

#include <fmt/format.h>

#include <cctype>

namespace brokerscope::sim {

namespace {

constexpr std::string_view still_page_style = R"(
body { max-width: 60rem; margin: 0 auto; padding: 1rem; background: var(--ground);
       color: var(--ink); font: 1.0625rem/1.5 system-ui, "Noto Sans CJK SC", sans-serif;
       overflow-wrap: anywhere; }
h2 { margin-top: 2rem; }
a { color: inherit; }
small { display: block; color: var(--quiet); }
li { margin: .25rem 0; }
svg { display: block; width: 100%; height: auto; margin-bottom: 1.5rem; }
svg, pre, details { border: 1px solid var(--line); border-radius: 8px; box-sizing: border-box; }
pre, details { padding: .5rem 1rem; margin-bottom: 1.5rem; background: var(--panel); }
pre { white-space: pre-wrap; font-size: .875rem; }
summary { cursor: pointer; font-weight: bold; }
table { border-collapse: collapse; margin-bottom: 1rem; overflow-wrap: normal; }
th, td { border-bottom: 1px solid var(--line); padding: .25rem 1rem .25rem 0; text-align: left; }
)";

std::string html_element(std::string_view tag, std::string_view text) {
    return fmt::format("<{0}>{1}</{0}>", tag, xml_text(text));
}

/// A name with a colon or a question mark would otherwise be another kind of address.
std::string relative_address(std::string_view file) {
    std::string address;
    for (const char c : file) {
        const auto byte = static_cast<unsigned char>(c);
        const bool is_plain = byte < 0x80 && (std::isalnum(byte) != 0 || c == '.' || c == '-');
        address += is_plain ? std::string(1, c) : fmt::format("%{:02X}", byte);
    }
    return address;
}

}  // namespace

void HtmlPage::heading(int level, std::string_view text) {
    body_ += html_element(fmt::format("h{}", level), text) + '\n';
}

void HtmlPage::paragraph(std::string_view text) {
    if (!text.empty()) body_ += html_element("p", text) + '\n';
}

void HtmlPage::strong(std::string_view text) {
    if (!text.empty()) body_ += "<p>" + html_element("strong", text) + "</p>\n";
}

void HtmlPage::list(const std::vector<std::string>& items) {
    if (items.empty()) return;
    body_ += "<ul>\n";
    for (const std::string& item : items) body_ += html_element("li", item) + '\n';
    body_ += "</ul>\n";
}

void HtmlPage::links(const std::vector<Link>& links) {
    if (links.empty()) return;
    body_ += "<ul>\n";
    for (const Link& link : links)
        body_ += fmt::format("<li><a href=\"{}\">{}</a>{}</li>\n", relative_address(link.file),
                             xml_text(link.text),
                             link.note.empty() ? "" : html_element("small", link.note));
    body_ += "</ul>\n";
}

void HtmlPage::table(const Table& rows) {
    if (rows.size() < 2) return;
    body_ += "<div style=\"overflow-x: auto\"><table>\n";
    for (const std::vector<std::string>& row : rows) {
        body_ += "<tr>";
        for (const std::string& cell : row)
            body_ += html_element(&row == rows.data() ? "th" : "td", cell);
        body_ += "</tr>\n";
    }
    body_ += "</table></div>\n";
}

void HtmlPage::code(std::string_view /*syntax*/, std::string_view text) {
    body_ += html_element("pre", text) + '\n';
}

void HtmlPage::picture(const std::string& /*name*/, std::string_view description,
                       const scene::DrawList& drawing) {
    body_ +=
        to_svg(drawing, {.title = description, .language = language_, .embedded_as = ++pictures_});
}

void HtmlPage::answer(std::string_view title, const std::function<void()>& write) {
    body_ += "<details>" + html_element("summary", title) + '\n';
    write();
    body_ += "</details>\n";
}

std::string HtmlPage::text() const {
    return fmt::format(
        R"(<!DOCTYPE html>
<html lang="{}">
<head>
<meta charset="utf-8">
<meta name="generator" content="Brokerscope">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{}</title>
<style>
:root {{ --ground: {}; --panel: {}; --ink: {}; --quiet: {}; --line: {}; }}{}</style>
</head>
<body>
{}</body>
</html>
)",
        language_ == "zh" ? "zh-CN" : xml_text(language_), xml_text(title_),
        svg_colour(theme_.ground), svg_colour(theme_.panel), svg_colour(theme_.ink),
        svg_colour(theme_.quiet), svg_colour(theme_.link), still_page_style, body_);
}

}  // namespace brokerscope::sim
