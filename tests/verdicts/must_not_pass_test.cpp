// Runs that have not earned a pass. The first line of each file in must_not_pass lists the checks
// that do not hold, with their counts.

#include "tests/support/paths.h"
#include "tests/verdicts/judged_run.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

namespace brokerscope::test {
namespace {

std::string checks_that_do_not_hold(const JudgedRun& run) {
    std::string text;
    for (const nlohmann::json& row : run.json.at("checks")) {
        if (row.at("holds")) continue;
        text += text.empty() ? "" : ", ";
        text += row.value("name", "") + " ";
        text += row.at("status") == "not-judged" ? "not-judged" : row.at("found").dump();
    }
    return text;
}

TEST(MustNotPass, EachFailsForItsReasonAndIsExplained) {
    for (const auto& file :
         std::filesystem::directory_iterator(source_path("tests/verdicts/must_not_pass"))) {
        SCOPED_TRACE(file.path().string());
        std::string wanted;
        std::getline(std::ifstream(file.path()), wanted);
        const JudgedRun run(file.path(), "");
        EXPECT_EQ(run.exit, 1);
        EXPECT_EQ("# " + checks_that_do_not_hold(run), wanted);
        const auto explanation = nlohmann::json::parse(
            run_brokerscope("explain --json '" + file.path().string() + "' 2>/dev/null").text);
        EXPECT_THAT(wanted, testing::HasSubstr(" " + explanation.value("check", "") + " "));
    }
}

}  // namespace
}  // namespace brokerscope::test
