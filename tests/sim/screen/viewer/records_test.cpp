// The scoreboard of a recording, the names of its records, and finding them.

#include "sim/picture/scene/record_label.h"
#include "sim/screen/playback/playhead.h"
#include "sim/screen/sandbox/model/sandbox.h"
#include "sim/screen/viewer/record_finder.h"
#include "sim/screen/viewer/run_scores.h"
#include "tests/sim/screen/viewer/runs.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

using testing::HasSubstr;

RunPtr screen_input(const std::string& name) {
    return Recording::make(
        scenario::load_file(library_folder() + "/../tests/inputs/files/screen/" + name).value());
}

TEST(Harms, a_key_is_outdated_even_if_no_order_is_expected) {
    scenario::Scenario story = library_run("flow-retry-topic")->scenario();
    story.expect = {};
    const RunPtr run = Recording::make(story);
    EXPECT_EQ(std::ranges::count(run->harms(), Harm::Kind::outdated, &Harm::kind), 1);
}

TEST(Harms, each_record_is_removed_when_the_log_start_passes_it) {
    const RunPtr run = library_run("retention-replay");
    std::vector<std::int64_t> seconds;
    for (const Harm& harm : run->harms())
        if (harm.kind == Harm::Kind::removed) seconds.push_back(harm.time.ns / core::seconds(1).ns);
    EXPECT_THAT(seconds, testing::ElementsAre(7, 8, 9));
}

TEST(Harms, a_batch_can_be_removed_in_steps) {
    const RunPtr run = Recording::make(scenario::load(R"(
scenario: steps
title: A batch is deleted in two steps
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop: {producer: {acks: all, linger.ms: 100}, send: {topic: orders, count: 4, every: 1ms}}
  audit:
    instances: 0
    consumer: {group.id: audit, auto.offset.reset: earliest}
    subscribe: orders
faults:
  - {at: 1s, do: {delete-records: {partition: orders/0, before: 1}}}
  - {at: 2s, do: {delete-records: {partition: orders/0, before: 3}}}
  - {at: 3s, do: {scale: {client: audit, instances: 1}}}
expect: {}
)",
                                                      "steps")
                                           .value());
    std::vector<std::pair<std::int64_t, std::int64_t>> removed;  // the record and the second
    for (const Harm& harm : run->harms())
        if (harm.kind == Harm::Kind::removed)
            removed.emplace_back(harm.record.number.value, harm.time.ns / core::seconds(1).ns);
    EXPECT_THAT(removed,
                testing::UnorderedElementsAre(std::pair(1, 1), std::pair(2, 2), std::pair(3, 2)));
}

void check_scores(std::size_t every) {
    const std::vector<LibraryEntry> entries = list_library(library_folder());
    for (std::size_t i = 0; i < entries.size(); i += every) {
        SCOPED_TRACE(entries[i].id);
        const RunPtr run = library_run(entries[i].id);
        const RunScores all(*run);
        Playhead playhead(run);
        std::int64_t sent = 0;
        for (int part = 0; part <= 16; ++part) {
            const trace::EventId event =
                playhead
                    .position_at(part == 16 ? run->end() : core::Instant{run->end().ns / 16 * part})
                    .event;
            const Scores now = all.at(event);
            EXPECT_EQ(now[Score::lost], count_harm(run->harms(), event).lost);
            EXPECT_LE(std::exchange(sent, now[Score::sent]), now[Score::sent]);
            EXPECT_EQ(sent, now[Score::processed] + now[Score::waiting] + now[Score::failed] +
                                now[Score::lost] + now[Score::removed] + now[Score::skipped]);
        }
        // With one reader, the end is the report's account.
        if (run->report().account.size() != 1) continue;
        const AccountEntry& entry = run->report().account.front();
        const Scores end = all.at(playhead.position_at(run->end()).event);
        if (end[Score::lost] > 0) continue;
        EXPECT_EQ(end[Score::processed], entry.count(RecordClass::once) +
                                             entry.count(RecordClass::repeated) +
                                             entry.count(RecordClass::withdrawn));
        EXPECT_EQ(end[Score::removed], entry.count(RecordClass::removed));
    }
}

TEST(RunScores, add_up_and_agree_with_the_report) { check_scores(5); }
TEST(RunScores, DISABLED_in_the_whole_library) { check_scores(1); }

TEST(RunScores, count_a_record_once_however_many_read_it) {
    const RunPtr shop = screen_input("marketplace.yaml");
    const Scores end = RunScores(*shop).at(Playhead(shop).position_at(shop->end()).event);
    EXPECT_EQ(end[Score::sent], 480);
    EXPECT_EQ(end[Score::processed], 477);
    EXPECT_EQ(end[Score::lost], 3);
    const RunPtr pipeline = screen_input("pipeline.yaml");
    EXPECT_EQ(
        RunScores(*pipeline).at(Playhead(pipeline).position_at(pipeline->end()).event)[Score::sent],
        30);
}

TEST(RunScores, are_those_of_the_live_sandbox) {
    sandbox::Sandbox live(sandbox::Script{});
    for (int second = 0; second < 12; ++second) live.seek(live.now() + core::milliseconds(1130));
    const RunPtr run = run_of(live.scenario_text());
    Scores recorded = RunScores(*run).at(Playhead(run).position_at(live.now()).event);
    const Scores shown = live.account().scores();
    recorded[Score::acked] = shown[Score::acked];
    EXPECT_GT(shown[Score::waiting], 0);
    EXPECT_EQ(recorded.counts, shown.counts);
}

TEST(RecordLabels, tell_apart_only_the_clients_of_the_topic_on_the_stage) {
    const scenario::Scenario shop = screen_input("marketplace.yaml")->scenario();
    EXPECT_EQ(scene::RecordLabels(shop).of("cashier", 43), "ca43");
    EXPECT_EQ(scene::RecordLabels(shop, "payments").of("cashier", 43), "43");
    const auto versions = scenario::load(R"(
scenario: a
title: A
cluster: {topics: {orders: {}}}
clients: {shop: {send: {topic: orders, count: 1}}, shop-v2: {send: {topic: orders, count: 1}}}
expect: {})",
                                         "test");
    EXPECT_EQ(scene::RecordLabels(versions.value()).of("shop", 5), "5");
    EXPECT_EQ(scene::RecordLabels(versions.value()).of("shop-v2", 5), "b5");
}

TEST(FindRecords, by_value_key_name_or_a_part) {
    const RunPtr run = screen_input("marketplace.yaml");
    const FoundRecords lost = find_records(*run, "payment 43", "en");
    ASSERT_EQ(lost.list.size(), 1U);
    EXPECT_EQ(lost.list[0].name, "cashier/43");
    EXPECT_EQ(lost.list[0].text,
              "key card-3, value payment 43, payments/1 at offset 25: lost (ledger)");
    EXPECT_EQ(find_records(*run, "payment 4", "en").summary, "1 match")
        << "equal ones hide the rest";
    EXPECT_EQ(find_records(*run, "card-3", "en").summary, "24 matches");
    EXPECT_EQ(find_records(*run, "checkout/7", "en").summary, "2 matches") << "two groups read it";
    EXPECT_EQ(find_records(*run, "visitor", "en").summary, "The first 50 of 240 matches");
    EXPECT_THAT(find_records(*run, "INV-7010", "en").summary, HasSubstr("No record"));
}

}  // namespace
}  // namespace brokerscope::sim
