// What a person who compares runs sees first.

#include "sim/tell/report/side_by_side.h"

#include <gmock/gmock.h>

namespace brokerscope::sim {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

SideRun run(const std::string& name, MetricValues metrics, std::int64_t lost = 0) {
    Report report{.scenario = "batches", .metrics = std::move(metrics)};
    report.checks.push_back({.name = "lost-acked", .found = lost});
    return {name, std::move(report), {{"cluster.disk", "ssd", name}}};
}

TEST(SideBySide, what_tells_most_stands_first) {
    const auto rows = put_side_by_side({{run("story", {{"a", 100}, {"b", 100}, {"c", 100}}),
                                         run("hdd", {{"a", 105}, {"b", 20}, {"c", 900}}, 1)},
                                        {}});
    ASSERT_GE(rows.size(), 4u);
    EXPECT_EQ(rows[0].name, "lost-acked") << "a broken guarantee";
    EXPECT_EQ(rows[1].name, "c");
    EXPECT_EQ(rows[2].name, "b");
    EXPECT_FALSE(rows[3].tells()) << "5 % is noise";
    EXPECT_THAT(rows[1].values, ElementsAre(100, 900));
}

TEST(SideBySide, what_another_seed_does_tells_nothing) {
    const SideRun story = run("story", {{"tail", 100}, {"middle", 100}});
    const SideRun hdd = run("hdd", {{"tail", 300}, {"middle", 300}});
    const SideRun again = run("story", {{"tail", 500}, {"middle", 101}});
    const auto rows = put_side_by_side({{story, hdd}, {again.report}});
    EXPECT_EQ(rows[0].name, "middle");
    EXPECT_TRUE(rows[0].tells());
    EXPECT_FALSE(rows[1].tells());
}

TEST(SideBySide, the_table_says_how_many_times_as_much) {
    const std::string text = to_text({{run("story", {{"wait_ns", 2'000'000}, {"same", 7}}),
                                       run("hdd", {{"wait_ns", 24'600'000}, {"same", 7}}),
                                       run("memory", {{"wait_ns", 500'000}, {"same", 7}})},
                                      {}},
                                     "en", false, false);
    EXPECT_THAT(text, HasSubstr("24.6 ms  12.3x"));
    EXPECT_THAT(text, HasSubstr("500 us  1/4.00"));
    EXPECT_THAT(text, HasSubstr("cluster.disk  ssd  ->  memory"));
    EXPECT_THAT(text, HasSubstr("within seed-to-seed variation\n  same\n"));
}

}  // namespace
}  // namespace brokerscope::sim
