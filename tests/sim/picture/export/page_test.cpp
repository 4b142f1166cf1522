// Users' text in an exported page stays text.

#include "sim/picture/export/page.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace brokerscope::sim {
namespace {

using testing::HasSubstr;
using testing::Not;

void fill_with(StillPage& page, const std::string& text) {
    page.heading(1, text);
    page.paragraph(text);
    page.strong(text);
    page.list({text});
    page.table({{text}, {text}});
    page.answer(text, [&] { page.picture("a", text, {}); });
}

TEST(StillPages, no_text_becomes_html) {
    const std::string text = "<!--<script></script>";
    HtmlPage page(text, "en", scene::light_theme());
    fill_with(page, text);
    page.code("sh", text);
    page.links({{"javascript:alert(\"<script>\")", text, text}});
    EXPECT_THAT(page.text(), Not(HasSubstr("<script")));
    EXPECT_THAT(page.text(), Not(HasSubstr("<!--")));
    EXPECT_THAT(page.text(), HasSubstr("href=\"javascript%3Aalert"));
    EXPECT_THAT(page.text(), HasSubstr("<title>&lt;!--&lt;script&gt;"));
}

TEST(StillPages, no_text_becomes_markdown) {
    MarkdownPage page("en");
    fill_with(page, "[a](b)\n# <b>");
    for (const char* markup : {"[a](", "\n# <", "<b>"})
        EXPECT_THAT(page.text(), Not(HasSubstr(markup)));
}

TEST(StillPages, an_answer_is_folded_or_comes_last) {
    HtmlPage html("", "en", scene::light_theme());
    MarkdownPage markdown("en");
    for (StillPage* page : std::initializer_list<StillPage*>{&html, &markdown}) {
        page->answer("Answer 1", [&] { page->paragraph("secret"); });
        page->paragraph("next");
    }
    EXPECT_THAT(html.text(), HasSubstr("</summary>\n<p>secret</p>\n</details>\n<p>next</p>"));
    EXPECT_EQ(markdown.text(), "next\n\n## Answers\n\n### Answer 1\n\nsecret\n\n");
}

}  // namespace
}  // namespace brokerscope::sim
