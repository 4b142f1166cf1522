// What the stage says during a rebalance, with each protocol.

#include "sim/screen/playback/marks.h"
#include "sim/screen/viewer/viewer.h"
#include "tests/sim/screen/viewer/runs.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

using testing::Contains;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

RunPtr second_member_joins(const std::string& settings, const std::string& faults = "[]") {
    const std::string consumer =
        "consumer: {group.id: billing, " + settings + "}, subscribe: [orders]}\n";
    return run_of(R"(
scenario: join
title: Join
cluster:
  config: {offsets.topic.num.partitions: 1, group.initial.rebalance.delay.ms: 0}
  topics: {orders: {partitions: 2}}
clients:
  shop: {send: {topic: orders, count: 80, every: 1s}}
  old: {)" + consumer +
                  "  new: {start: 7s, " + consumer + "expect: {}\nfaults: " + faults);
}

/// Each different text, in order.
std::vector<std::string> told_in(const RunPtr& run) {
    Playhead playhead(run);
    Viewer viewer;
    viewer.set_document(true);
    std::vector<std::string> told;
    while (playhead.step_forward() && playhead.view().phase() == trace::Phase::story) {
        const scene::DrawList list =
            viewer.draw(View::stage, {playhead}, {scene::light_theme(), "en", {1366, 500}});
        const scene::Entity* line = list.find("mark:rebalance");
        if (line == nullptr) continue;
        const std::string text = line->name + " " + line->description;
        if (told.empty() || told.back() != text) told.push_back(text);
    }
    return told;
}

TEST(Rebalance, an_eager_group_pauses_every_partition) {
    const RunPtr run = second_member_joins("group.protocol: classic");
    const std::vector<std::string> told = told_in(run);
    EXPECT_THAT(told, Contains(HasSubstr("(new joined): new waits for old to rejoin.")));
    EXPECT_THAT(told, Contains(HasSubstr("2 partitions have been paused")));
    EXPECT_THAT(told.back(), ContainsRegex("done.*orders/.: old → new. 2 partitions were paused"));
    const auto marks = RunMarks(*run, "en").timeline(Playhead(run), Future::shown).marks;
    EXPECT_EQ(std::ranges::count(marks, "Rebalance", &scene::TimelineMark::label), 1);
}

TEST(Rebalance, the_pause_of_a_frozen_member_counts_from_when_it_froze) {
    const RunPtr run =
        second_member_joins("group.protocol: classic", "[{at: 15s, do: {pause: old}, for: 60s}]");
    EXPECT_THAT(told_in(run), Contains(HasSubstr("were paused for up to 45 s")));
}

TEST(Rebalance, a_cooperative_group_pauses_only_what_moves) {
    const std::vector<std::string> told =
        told_in(second_member_joins("partition.assignment.strategy: "
                                    "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"));
    EXPECT_THAT(told, Not(Contains(HasSubstr("2 partitions"))));
    EXPECT_THAT(told.back(), ContainsRegex("done.*orders/.: old → new. 1 partition was paused"));
}

TEST(Rebalance, in_a_kip_848_group_the_new_owner_waits_for_the_old_one) {
    const std::vector<std::string> told = told_in(second_member_joins("group.protocol: consumer"));
    EXPECT_THAT(told, Contains(ContainsRegex("new waits for old to revoke. orders/.: old → new")));
    EXPECT_THAT(told.back(), ContainsRegex("done.*old → new. 1 partition was paused"));
}

TEST(Rebalance, the_pause_after_a_crash_includes_the_session_timeout) {
    const std::vector<std::string> told = told_in(
        second_member_joins("session.timeout.ms: 10s", "[{at: 20s, do: {crash: new}, for: 100s}]"));
    EXPECT_THAT(told, Contains(ContainsRegex("done .new left.*new → old.*up to 1[0-3].* s")));
    EXPECT_THAT(told, Not(Contains(HasSubstr("No partition moved"))));
}

}  // namespace
}  // namespace brokerscope::sim
