// Runs that have not earned a pass. The first line of each file in must_not_pass lists the checks
// that do not hold, with their counts, and then the guarantees with the keys that would accept it.

#include "tests/support/paths.h"
#include "tests/verdicts/judged_run.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

namespace brokerscope::test {
namespace {

std::string what_does_not_hold(const JudgedRun& run) {
    std::string text;
    for (const nlohmann::json& row : run.json.at("checks")) {
        if (row.at("holds")) continue;
        text += text.empty() ? "" : ", ";
        text += row.value("name", "") + " ";
        text += row.at("status") == "not-judged" ? "not-judged" : row.at("found").dump();
    }
    for (const nlohmann::json& row : run.json.at("guarantees"))
        if (row.at("status") != "held")
            text +=
                (text.empty() ? "" : ", ") + row.value("name", "") + " " + row.value("status", "");
    const nlohmann::json accept = run.json.value("accept", nlohmann::json::object());
    for (const auto& [key, value] : accept.items())
        text += "; " + key + " " + value.get<std::string>();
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
        EXPECT_EQ("# " + what_does_not_hold(run), wanted);
        const auto explanation = nlohmann::json::parse(
            run_brokerscope("explain --json '" + file.path().string() + "' 2>/dev/null").text);
        // Harm that no check counts is explained under the name of its class, and a run without
        // harm by the guarantee that it leaves open.
        const nlohmann::json& check = explanation.at("check");
        if (check.is_null())
            EXPECT_THAT(explanation.value("headline", ""), testing::HasSubstr(" not judged"));
        else
            EXPECT_THAT(wanted + " waiting unread repeated late-records hung-txn ",
                        testing::HasSubstr(" " + check.get<std::string>() + " "));
    }
}

}  // namespace
}  // namespace brokerscope::test
