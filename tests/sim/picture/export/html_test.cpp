// Users' text in an exported page stays text.

#include "sim/picture/export/html.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <string>

namespace brokerscope::sim {
namespace {

std::string embedded_data(const std::string& page) {
    const std::string start_tag = R"(<script id="data" type="application/json">)";
    const std::size_t begin = page.find(start_tag) + start_tag.size();
    return page.substr(begin, page.find("</script>", begin) - begin);
}

TEST(Html, embedded_data_contains_no_markup) {
    const std::string title = "<!--<script></script>";
    const std::string pages[] = {
        to_html({.title = title}),
        course_to_html(title, "en", nlohmann::json{{"title", title}}.dump())};
    for (const std::string& page : pages) {
        const std::string data = embedded_data(page);
        EXPECT_FALSE(data.contains('<')) << data;
        EXPECT_EQ(nlohmann::json::parse(data)["title"], title);
    }
}

TEST(Html, a_title_may_contain_the_placeholders_of_the_template) {
    const std::string title = "$STYLE$ $SCRIPT$ $DATA$";
    const std::string page = to_html({.title = title});
    EXPECT_TRUE(page.contains("<title>" + title + "</title>"));
    EXPECT_EQ(nlohmann::json::parse(embedded_data(page))["title"], title);
}

}  // namespace
}  // namespace brokerscope::sim
