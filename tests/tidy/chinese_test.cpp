// Chinese text is in the catalog and the lessons, and it uses the glossary's terms.

#include "tests/tidy/source_tree.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <regex>

namespace brokerscope::tidy {
namespace {

bool has_chinese(std::string_view text) {
    // The first bytes of U+4000 to U+9FFF in UTF-8.
    return std::ranges::any_of(text,
                               [](unsigned char byte) { return byte >= 0xe4 && byte <= 0xe9; });
}

struct ShownLine {
    std::string place;
    std::string text;
};

/// The Chinese parts of the catalog, the scenarios with their lessons, and the glossary's
/// definitions.
std::vector<ShownLine> shown_in_chinese() {
    std::vector<ShownLine> shown;
    for (const SourceFile& file :
         read_tree({"sim", "scenarios"}, {".po", ".cpp", ".in", ".yaml"})) {
        if (file.path == "scenarios/search.yaml") continue;  // what people type; never shown
        for (std::size_t i = 0; i < file.lines.size(); ++i) {
            const std::string& line = file.lines[i];
            if (!has_chinese(line)) continue;
            // A term's name gives its other names in parentheses.
            const std::size_t end = line.contains("zh_term:") ? line.find("（") : line.size();
            shown.push_back({file.path + ":" + std::to_string(i + 1), line.substr(0, end)});
        }
    }
    return shown;
}

/// Whoever learns a word in a lesson finds it in the menu.
TEST(Chinese, a_thing_has_the_name_that_the_glossary_gives_it) {
    const std::map<std::string, std::string> right_word{
        {"崩溃", "宕机"},     {"副作用", "业务效果"}, {"答复", "回复"},
        {"应答", "响应"},     {"停顿", "暂停"},       {"滞后", "积压"},
        {"纪元", "epoch"},    {"收件箱", "去重表"},   {"发件箱", "本地消息表"},
        {"再均衡", "重平衡"}, {"再平衡", "重平衡"},   {"日志压缩", "日志压实"},
        {"压缩主题", "压实"}, {"位移", "偏移量"},     {"消费组", "消费者组"},
        {"协调器", "协调者"}, {"传输中", "在途"},     {"恰好一次", "精确一次"},
        {"不变式", "不变量"}, {"序号", "序列号"},     {"最多一次", "至多一次"}};

    const std::vector<ShownLine> shown = shown_in_chinese();
    ASSERT_GT(shown.size(), 3000u);
    for (const ShownLine& line : shown)
        for (const auto& [other, ours] : right_word)
            EXPECT_FALSE(line.text.contains(other))
                << line.place << ": " << other << " is " << ours;
}

TEST(Chinese, a_term_that_the_glossary_translates_is_not_left_in_english) {
    // Next to a Chinese character, and not as a part of a setting, an option or a placeholder.
    static const std::regex english(
        R"(([^ -~] ?)([Oo]ffset|[Tt]opic|[Rr]ebalance)(?![\w.}/=(\]`>:-]| [a-z])|)"
        R"((?:^|[^\w.{/=\[`$<-])([Oo]ffset|[Tt]opic|[Rr]ebalance) ?[^ -~])");
    for (const ShownLine& line : shown_in_chinese()) {
        if (!line.text.contains("ffset") && !line.text.contains("opic") &&
            !line.text.contains("ebalance"))
            continue;
        std::smatch match;
        EXPECT_FALSE(std::regex_search(line.text, match, english))
            << line.place << ": " << match[0];
    }
}

TEST(Chinese, the_sources_leave_it_to_the_catalog) {
    const std::vector<std::string_view> exempt{// These recognize Chinese in what users write.
                                               "sim/cli/lesson/roster.cpp", "sim/lessons/lint/",
                                               // It writes a scenario, whose title is in the file.
                                               "sim/screen/sandbox/model/scenario_text.cpp"};
    for (const SourceFile& file : read_tree({"core", "sim", "gui"}, {".cpp", ".h", ".ts"})) {
        if (std::ranges::any_of(exempt, [&](auto one) { return file.path.starts_with(one); }))
            continue;
        for (const std::string& line : file.lines)
            EXPECT_FALSE(has_chinese(line.substr(0, line.find("//")))) << file.path << ": " << line;
    }
}

}  // namespace
}  // namespace brokerscope::tidy
