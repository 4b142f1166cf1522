// Failures that people have reported in public, as scenarios (each names its source): the verdict
// is right, and `explain` names what a good colleague would name.

#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>

#include <regex>
#include <string>
#include <vector>

namespace brokerscope::test {
namespace {

using testing::HasSubstr;
using testing::Not;

struct Reported {
    std::string scenario;
    std::vector<std::string> facts;  ///< that the explanation names
};
void PrintTo(const Reported& report, std::ostream* out) { *out << report.scenario; }

class ReportedFailure : public testing::TestWithParam<Reported> {};

TEST_P(ReportedFailure, is_judged_and_explained) {
    const std::string folder = source_path("tests/cli/reports");
    const std::string file = GetParam().scenario + ".yaml";
    const Output run = run_brokerscope("run " + file, folder);
    EXPECT_EQ(run.exit, 0) << run.text;
    const Output told = run_brokerscope("explain " + file, folder);
    EXPECT_EQ(told.exit, 0);
    const std::string words = std::regex_replace(told.text, std::regex(R"(\s+)"), " ");
    for (const std::string& fact : GetParam().facts) EXPECT_THAT(words, HasSubstr(fact));
}

INSTANTIATE_TEST_SUITE_P(
    Public, ReportedFailure,
    testing::Values(
        Reported{"acks0-then-close", {"Nothing went wrong"}},
        Reported{"auto-commit-thread-pool", {"while its workers have records"}},
        Reported{"begin-where-it-likes", {"moved to offset 14 with a seek"}},
        Reported{"close-within-no-time",
                 {"closed its producer and waited only 0 s",
                  "Proceeding to force close the producer", "lost-unheard is 0 instead of 3"}},
        Reported{"exit-without-flush", {"still in the producer's buffer, script crashed"}},
        Reported{"isr-flapping",
                 {"smaller than min.insync.replicas=2", "UnderMinIsrPartitionCount",
                  "IsrShrinksPerSec"}},
        Reported{"latest-before-first-commit",
                 {"auto.offset.reset=latest started it", "auto.offset.reset=earliest for flow"}},
        Reported{"min-auto-create", {"Nothing went wrong"}},
        Reported{"min-fenced-twin", {"Nothing went wrong"}},
        Reported{"min-isr-above-copies", {"Nothing went wrong"}},
        Reported{"min-isr-cap", {"responds to p with NOT_ENOUGH_REPLICAS"}},
        Reported{"min-nothing-wrong", {"Nothing went wrong"}},
        Reported{"min-poll-interval",
                 {"exceeded max.poll.interval.ms", "consumer poll timeout has expired",
                  "failed with UNKNOWN_MEMBER_ID", "dup-effect is 0 instead of 2"}},
        Reported{"min-vacuous", {"web could not reach broker-1"}},
        Reported{"no-retries-broker-dies", {"retries=0", "on.failure: ignore"}},
        Reported{"one-group-two-topics", {"Nothing went wrong"}},
        Reported{"one-long-job", {"max.poll.interval.ms"}},
        Reported{"stop-on-error", {"before sales/3 (offset 2) was processed"}},
        Reported{"stop-over-a-record", {"stops, because it cannot process a record"}},
        Reported{"tombstone-missed",
                 {"older than delete.retention.ms", "Compaction removed shop/2"}},
        Reported{"too-large-and-unheard", {"larger than max.request.size"}},
        Reported{"twice-around-a-rebalance", {"commit"}}),
    [](const auto& param) {
        return std::regex_replace(param.param.scenario, std::regex("-"), "_");
    });

TEST(ReportOfAHealthyRun, speaks_of_one_order_over_all_only_where_somebody_asks) {
    const std::string folder = source_path("tests/cli/reports");
    const auto report = [&](const std::string& more) {
        return run_brokerscope("run min-nothing-wrong.yaml " + more, folder).text;
    };
    EXPECT_THAT(report("-v"), Not(HasSubstr("order-global")));
    EXPECT_THAT(report("--set clients.p.send.number=n"), HasSubstr("order-global"));
    EXPECT_THAT(report("--set 'expect.\"order-global\"=\">= 1\"'"), HasSubstr("order-global"));
    EXPECT_THAT(
        run_brokerscope("explain --json min-nothing-wrong.yaml --check order-global", folder).text,
        HasSubstr("keeps order only within a partition"));
}

TEST(ExplainVacuous, says_what_the_trigger_waited_for) {
    const TemporaryFolder folder;
    const Output told = run_brokerscope("explain dup-lost-response --check vacuous", folder.path());
    EXPECT_THAT(told.text, HasSubstr("Every fault had an effect"));
}

}  // namespace
}  // namespace brokerscope::test
