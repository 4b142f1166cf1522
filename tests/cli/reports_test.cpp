// Failures that people have reported in public, as scenarios (each names its source): the verdict
// is right. tests/explanations/cases.txt has what `explain` finds in them.

#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>

#include <string>

namespace brokerscope::test {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST(ReportedFailure, has_the_reported_outcome) {
    const std::string folder = source_path("tests/cli/reports");
    for (const auto& file : std::filesystem::directory_iterator(folder)) {
        const Output run = run_brokerscope("run " + file.path().filename().string(), folder);
        EXPECT_EQ(run.exit, 0) << run.text;
    }
}

TEST(ReportOfAHealthyRun, speaks_of_one_order_over_all_only_where_somebody_asks) {
    const std::string folder = source_path("tests/cli/reports");
    const auto report = [&](const std::string& more) {
        return run_brokerscope("run min-nothing-wrong.yaml " + more, folder).text;
    };
    EXPECT_THAT(report("-v"), Not(HasSubstr("order-global")));
    EXPECT_THAT(report("--set clients.p.send.number=n"), HasSubstr("pairs processed out of order"));
    EXPECT_THAT(report("--set 'expect.\"order-global\"=\">= 1\"'"), HasSubstr("order-global"));
    EXPECT_THAT(
        run_brokerscope("explain --json min-nothing-wrong.yaml --check order-global", folder).text,
        HasSubstr("which have no common order"));
}

TEST(ExplainVacuous, says_what_the_trigger_waited_for) {
    const TemporaryFolder folder;
    const Output told = run_brokerscope("explain dup-lost-response --check vacuous", folder.path());
    EXPECT_THAT(told.text, HasSubstr("Every fault had an effect"));
}

}  // namespace
}  // namespace brokerscope::test
