// Widths, ellipses and lines; and that the fonts have every sign that people wrote.

#include "sim/picture/scene/drawing/text_metrics.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

namespace brokerscope::sim::scene {
namespace {

const TextStyle plain{.size = 20};

TEST(TextMetrics, an_ideograph_is_as_wide_as_the_letters_are_high) {
    EXPECT_DOUBLE_EQ(text_width("消息", plain), 40);
    EXPECT_LT(text_width("ab", plain), 40);
    EXPECT_GT(text_width("ab", {.size = 20, .bold = true}), text_width("ab", plain));
}

TEST(TextMetrics, what_fits_is_left_alone_and_the_rest_ends_in_an_ellipsis) {
    EXPECT_EQ(fit("broker-1", plain, 200), "broker-1");
    const std::string cut = fit("broker-1 is down", plain, 100);
    EXPECT_TRUE(cut.ends_with("…"));
    EXPECT_LE(text_width(cut, plain), 100);
    EXPECT_EQ(fit("broker", plain, 3), "");
}

TEST(TextMetrics, lines_break_at_spaces_and_between_ideographs) {
    for (const std::string& line : wrap("the leader has it, the answer is lost", plain, 120)) {
        EXPECT_LE(text_width(line, plain), 120);
        EXPECT_FALSE(line.starts_with(" "));
        EXPECT_FALSE(line.ends_with(" "));
    }
    const auto lines = wrap("消息已经写入，响应丢失。", plain, 120);
    EXPECT_EQ(lines, (std::vector<std::string>{"消息已经写", "入，响应丢", "失。"}));
}

TEST(TextMetrics, a_number_stays_with_its_unit) {
    using Lines = std::vector<std::string>;
    const double width = text_width("waits for 13 ", plain);
    EXPECT_EQ(wrap("waits for 13 s, then", plain, width), (Lines{"waits for", "13 s, then"}));
    EXPECT_EQ(wrap("waits for 13 ms", plain, width), (Lines{"waits for", "13 ms"}));
    EXPECT_EQ(wrap("waits for 13 sends", plain, width), (Lines{"waits for 13", "sends"}));
    EXPECT_EQ(wrap("13 ms", plain, text_width("13 m", plain)), (Lines{"13", "ms"}));
}

TEST(TextMetrics, too_many_lines_end_in_an_ellipsis) {
    const auto lines = wrap("one two three four five six seven", plain, 100, 2);
    ASSERT_EQ(lines.size(), 2u);
    EXPECT_TRUE(lines[1].ends_with("…"));
    EXPECT_EQ(wrap("a\nb", plain, 100), (std::vector<std::string>{"a", "b"}));
}

TEST(TextMetrics, every_sign_of_the_library_is_in_the_font) {
    for (const auto& entry :
         std::filesystem::recursive_directory_iterator(source_path("scenarios"))) {
        if (entry.path().extension() != ".yaml") continue;
        std::ifstream file(entry.path());
        for (std::string line; std::getline(file, line);)
            EXPECT_TRUE(has_glyphs(line)) << entry.path() << ": " << line;
    }
}

}  // namespace
}  // namespace brokerscope::sim::scene
