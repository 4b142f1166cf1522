#pragma once
// Runs `explain`, and compares the words of its output.

#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>

#include <fstream>
#include <regex>
#include <string>

namespace brokerscope::test {

/// The text on one line, without event numbers and times, which a change elsewhere may move.
inline std::string words_of(const std::string& text) {
    static const std::regex ids(R"( ?\[#[#\d\s]*\])"), times(R"(\d+\.\d+ [um]?s\b)"),
        stamps(R"(:\d\d,\d{3}\])"), waits(R"(\d+ ?ms)"), gaps(R"(\s+)");
    std::string words = std::regex_replace(text, gaps, " ");
    words = std::regex_replace(words, ids, "");
    words = std::regex_replace(words, times, "T");
    words = std::regex_replace(words, stamps, "]");
    return std::regex_replace(words, waits, "T");
}

/// From one heading to the next.
inline std::string part(const std::string& text, const std::string& from, const std::string& to) {
    const std::size_t start = text.find(from);
    return start == std::string::npos ? "" : text.substr(start, text.find(to, start) - start);
}
inline std::string opening_of(const std::string& text) { return part(text, "", " What happened "); }
inline std::string story_of(const std::string& text) {
    return part(text, " What happened ", " Why ");
}
inline std::string why_of(const std::string& text) {
    return part(text, " Why ", " What would have ");
}

inline void expect_facts(const std::string& text, std::initializer_list<const char*> facts,
                         std::initializer_list<const char*> absent = {}) {
    for (const char* fact : facts) EXPECT_THAT(text, testing::HasSubstr(fact));
    for (const char* fact : absent) EXPECT_THAT(text, testing::Not(testing::HasSubstr(fact)));
}

class Explain : public ::testing::Test {
protected:
    std::string explain(const std::string& arguments) {
        const Output output = run_brokerscope("explain " + arguments, folder_.path());
        EXPECT_EQ(output.exit, 0) << output.text;
        EXPECT_FALSE(std::regex_search(output.text, std::regex(R"(\{[a-z_]+\})"))) << output.text;
        return words_of(output.text);
    }
    std::string sample(const std::string& arguments) {
        return explain(source_path("tests/inputs/files/explain/") + arguments);
    }
    std::string written(const std::string& body, const std::string& options = "") {
        std::ofstream(folder_.path() + "/case.yaml")
            << "scenario: case\ntitle: Case\nexpect: {}" << body;
        return explain("case.yaml " + options);
    }
    TemporaryFolder folder_;
};

}  // namespace brokerscope::test
