#include "tests/sim/screen/sandbox/player.h"

#include <gmock/gmock.h>
#include <malloc.h>

#include <ctime>

namespace brokerscope::tests {
namespace {

using namespace sim::sandbox;
using testing::HasSubstr;
using testing::Not;

class SandboxTest : public testing::Test, public SandboxPlayer {
protected:
    /// Chooses Crash, waits for the yellow ring, and crashes the broker that has it.
    void crash_a_leader_with_an_unreplicated_record() {
        press({"button:crash"});
        for (int frame = 0; frame < 2000; ++frame) {
            controls.advance(0.02);
            const sim::scene::DrawList list = picture();
            for (const sim::scene::Item& item : list.items)
                if (item.text == "not replicated") return press({list.hit(item.rect.centre())->id});
        }
        FAIL() << "no record was ever shown as not replicated";
    }
};

TEST_F(SandboxTest, opens_on_a_cluster_that_is_already_at_work) {
    EXPECT_GT(processed(), 0);
    const std::int64_t before = processed();
    wait(20);
    EXPECT_GE(processed(), before + 18);
    EXPECT_FALSE(harm().any());
    EXPECT_EQ(saved_report().verdict, sim::RunVerdict::as_expected);
}

TEST_F(SandboxTest, dragging_the_end_of_a_fault_moves_its_restart) {
    press({"button:crash", "node:broker-1"});
    wait(12);
    EXPECT_FALSE(shows("fault-end:0")) << "it is still growing";
    press({"button:play"});
    const auto drag_to = [&](double seconds) {
        ASSERT_TRUE(shows("fault-end:0"));
        controls.press("fault-end:0", seconds / 40);
        controls.press("button:drop");
        while (controls.sandbox().is_catching_up()) controls.advance(0);
    };
    drag_to(17);
    EXPECT_TRUE(run().is_running("broker-1"));
    EXPECT_THAT(described("fault-end:0"), HasSubstr("17.0"));
    drag_to(20);
    EXPECT_THAT(described("fault-end:0"), HasSubstr("20.0"));
    EXPECT_EQ(controls.sandbox().script().steps.size(), 2U);
    drag_to(39);
    EXPECT_FALSE(run().is_running("broker-1"));
    press({"button:undo"});
    EXPECT_THAT(described("fault-end:0"), HasSubstr("20.0"));
}

TEST_F(SandboxTest, another_controller_becomes_active_when_the_active_one_crashes) {
    press({"button:controllers:+", "button:controllers:+"});
    wait(5);
    const auto active = [&] {
        const sim::NodeView* node = run().view().active_controller();
        return node == nullptr ? "" : std::string(run().view().names().text(node->name));
    };
    const std::string first = active();
    ASSERT_NE(first, "");
    press({"button:crash", "node:" + first});
    wait(10);
    EXPECT_THAT(active(), testing::AllOf(Not(""), Not(first)));
    EXPECT_GT(processed(), 10);
    EXPECT_EQ(saved_report().verdict, sim::RunVerdict::as_expected);
}

TEST_F(SandboxTest, acks_1_loses_a_record_that_acks_all_keeps) {
    press({"button:brokers:+"});
    wait(5);
    press({"button:partitions:+", "button:consumers:+"});
    wait(15);
    crash_a_leader_with_an_unreplicated_record();
    wait(10);
    const std::int64_t lost = harm().lost;
    ASSERT_GT(lost, 0);
    EXPECT_THAT(texts(), HasSubstr("acked, but lost"));
    EXPECT_EQ(found_by(saved_report(), "lost-acked"), lost);

    answer();
    press({"button:remedy"});
    wait(30);
    EXPECT_EQ(harm().lost, 0);
    EXPECT_THAT(texts(), HasSubstr("acks=all: 0 lost"));
    EXPECT_THAT(texts(), HasSubstr("crashed"));
    press({"button:undo"});
    EXPECT_EQ(harm().lost, lost);
}

TEST_F(SandboxTest, a_dropped_response_duplicates_a_record_unless_the_producer_is_idempotent) {
    press({"button:drop-response", "node:producer-1"});
    wait(15);
    ASSERT_GT(harm().duplicated, 0);
    EXPECT_EQ(found_by(saved_report(), "dup-log"), harm().duplicated);
    answer();
    EXPECT_THAT(texts(), HasSubstr("is in the log more than once"));
    press({"button:remedy"});
    wait(30);
    EXPECT_FALSE(harm().any());
}

TEST_F(SandboxTest, the_commit_mode_decides_between_a_loss_and_a_duplicate) {
    for (const std::string mode : {"before", "after"}) {
        sim::HarmCounts all;
        for (int delay = 0; delay < 20; ++delay) {
            Script script;
            script.start.topics[0].settings.commit =
                mode == "before" ? CommitMode::before : CommitMode::after;
            controls = Controls(script);
            controls.advance(5 + 0.15 * delay);
            press({"button:crash", "node:consumer-1"});
            wait(2);
            press({"button:restart", "node:consumer-1"});
            wait(30);
            const sim::Report report = saved_report();
            EXPECT_EQ(found_by(report, "lost-effect"), harm().lost);
            EXPECT_EQ(found_by(report, "dup-effect"), harm().duplicated);
            all.lost += harm().lost;
            all.duplicated += harm().duplicated;
        }
        EXPECT_EQ(all.lost > 0, mode == "before");
        EXPECT_EQ(all.duplicated > 0, mode == "after");
    }
}

TEST_F(SandboxTest, a_client_setting_takes_effect_by_a_restart_and_leaves_the_past_alone) {
    const std::string before = history_of(run());
    press({"button:acks:all", "button:brokers:+", "button:groups:+", "button:topics:+",
           "button:topic:0"});
    EXPECT_THAT(texts(), HasSubstr("restarting"));
    controls.press("button:back");
    controls.press("button:forward");
    Playthrough replayed(controls.sandbox().scenario_text());
    replayed.go_to(Sandbox::opening);
    EXPECT_EQ(history_of(replayed), before);
    press({"button:play"});
    wait(10);
    EXPECT_THAT(texts(), Not(HasSubstr("restarting")));
    EXPECT_TRUE(run().is_running("producer-1-v2"));
    EXPECT_FALSE(run().is_running("producer-1"));
}

TEST_F(SandboxTest, min_insync_replicas_stops_acks_all_writes_without_a_restart) {
    press({"button:acks:all", "button:crash", "node:broker-2"});
    wait(20);
    std::int64_t before = acked();
    wait(5);
    EXPECT_GT(acked(), before);
    press({"button:min-isr:+"});
    wait(5);
    before = acked();
    wait(10);
    EXPECT_EQ(acked(), before);
    press({"button:min-isr:-"});
    wait(10);
    EXPECT_GT(acked(), before);
}

TEST_F(SandboxTest, records_with_one_key_go_to_one_partition_whatever_the_key_contains) {
    press({"button:play"});
    for (const std::string key : {"alice", "{n}: \"x\", #", "客户", "}", "null"}) {
        controls.set_key(key);
        press({"button:send:producer-1", "button:send:producer-1", "button:send:producer-1"});
        controls.press("button:forward");
        std::vector<std::int32_t> partitions;
        for (const sim::RecordId record : run().account().records_in(sim::Score::sent))
            if (run().content_of(record).key == key)
                partitions.push_back(run().account().record(record).partition);
        ASSERT_EQ(partitions.size(), 3U) << key;
        EXPECT_THAT(partitions, testing::Each(partitions.front())) << key;
    }
    EXPECT_EQ(saved_report().verdict, sim::RunVerdict::as_expected);
}

TEST_F(SandboxTest, a_record_shows_its_chosen_value_and_equal_values_are_no_duplicates) {
    for (const std::string value : {"paid", "{n}: \"x\", #", "客户", "null"}) {
        controls.set_value(value);
        const std::size_t sent = run().account().records_in(sim::Score::sent).size();
        controls.press("button:send:producer-1");
        controls.press("button:send:producer-1");
        wait(3);
        controls.press(fmt::format("record:producer-1/{}@log", sent + 2));
        EXPECT_THAT(texts(), HasSubstr("Its value is “" + value + "”"));
        controls.press(fmt::format("record:producer-1/{}@log", sent + 3));
        EXPECT_THAT(texts(), Not(HasSubstr("Its value")));
        controls.set_key("");
    }
    EXPECT_FALSE(harm().any());
    EXPECT_EQ(saved_report().verdict, sim::RunVerdict::as_expected);
    controls.set_value(std::string(257, 'x'));
    controls.press("button:send:producer-1");
    EXPECT_THAT(texts(), HasSubstr("A value can have at most 256 bytes"));
}

TEST_F(SandboxTest, another_replication_factor_reassigns_the_partitions_with_their_records) {
    controls.press("button:replicas:+");
    EXPECT_THAT(texts(), HasSubstr("needs its own running broker"));
    press({"button:brokers:+"});
    wait(6);
    EXPECT_THAT(texts(), HasSubstr("No replicas here"));
    press({"button:replicas:+"});
    wait(20);
    const auto in_sync = [&](std::int32_t index) -> int {
        return run().view().partition({*run().view().names().find("orders"), index})->isr.count;
    };
    EXPECT_THAT((std::array{in_sync(0), in_sync(1)}), testing::Each(3));
    EXPECT_THAT(texts(), Not(HasSubstr("No replicas here")));
    const std::int64_t before = processed();
    press({"button:partitions:+", "button:replicas:-", "button:replicas:-"});
    wait(20);
    EXPECT_THAT((std::array{in_sync(0), in_sync(1), in_sync(2)}), testing::Each(1));
    EXPECT_TRUE(run().is_running("producer-1")) << "no client restarts";
    EXPECT_GT(processed(), before);
    EXPECT_EQ(harm().lost, 0);
    EXPECT_EQ(saved_report().verdict, sim::RunVerdict::as_expected);
}

TEST_F(SandboxTest, records_that_a_consumer_skips_at_reused_offsets_count_as_lost) {
    Script script;
    script.start.topics[0].settings = {.partitions = 1, .replication_factor = 1};
    controls = Controls(script);
    const sim::trace::Partition orders{*run().view().names().find("orders"), 0};
    const std::string leader = "node:" + broker_name(run().view().partition(orders)->leader.value);
    wait(2);
    press(
        {"button:crash", "node:consumer-1", "button:power-loss", leader, "button:restart", leader});
    wait(40);
    press({"button:restart", "node:consumer-1"});
    wait(60);
    const sim::Report report = saved_report();
    ASSERT_GT(found_by(report, "lost-delivery"), 0);
    EXPECT_EQ(harm().lost, found_by(report, "lost-acked") + found_by(report, "lost-delivery"));
    std::string callouts;
    for (int i = 0; i < harm().lost; ++i) {
        press({"button:score:lost"});
        answer();
        callouts += texts() + "\n" + texts();
    }
    EXPECT_THAT(callouts, HasSubstr("group-1 never processed #22."));
    EXPECT_THAT(callouts, HasSubstr("#14 was acknowledged, and then lost."));
}

TEST_F(SandboxTest, an_action_after_a_rewind_replaces_the_future) {
    wait(3);
    press({"button:crash", "node:broker-1", "button:rewind"});
    EXPECT_TRUE(run().is_running("broker-1"));
    press({"button:play"});
    wait(6);
    EXPECT_FALSE(run().is_running("broker-1"));
    press({"button:rewind", "button:pause", "node:broker-2", "button:play"});
    wait(6);
    EXPECT_TRUE(run().is_running("broker-1"));
}

TEST_F(SandboxTest, a_record_that_was_sent_with_acks_0_is_never_called_acked) {
    press({"button:acks:0"});
    wait(20);
    press({"button:score:processed"});
    EXPECT_THAT(texts(), HasSubstr("does not wait for acks, and it has been"));
}

TEST_F(SandboxTest, a_rewind_shows_the_score_and_the_picture_of_that_moment) {
    crash_a_leader_with_an_unreplicated_record();
    press({"button:play"});
    const std::string before = history_of(run());
    const sim::Scores scores = controls.sandbox().account().scores();
    for (int step = 0; step < 150; ++step) controls.press("button:forward");
    ASSERT_GT(score("lost"), 0);
    press({"button:rewind", "button:rewind", "button:rewind"});
    EXPECT_EQ(history_of(run()), before);
    EXPECT_EQ(controls.sandbox().account().scores().counts, scores.counts);
    EXPECT_THAT(texts(), Not(HasSubstr("acked, but lost")));
}

TEST_F(SandboxTest, after_a_rewind_no_record_waits_for_a_group_that_comes_later) {
    wait(10);
    const sim::Scores before = controls.sandbox().account().scores();
    press({"button:groups:+"});
    wait(5);
    controls.seek(Sandbox::opening + core::seconds(10));
    EXPECT_GT(processed(), 0);
    EXPECT_EQ(controls.sandbox().account().scores().counts, before.counts);
}

TEST_F(SandboxTest, the_timeline_has_the_later_faults_again_after_an_undo) {
    wait(10);
    press({"button:crash", "node:broker-1"});
    wait(2);
    press({"button:rewind", "button:pause", "node:broker-2"});
    EXPECT_THAT(texts(), Not(HasSubstr("broker-1 crashed")));
    press({"button:undo"});
    EXPECT_THAT(texts(), HasSubstr("broker-1 crashed"));
}

TEST_F(SandboxTest, actions_that_a_change_replaces_are_handed_to_the_host_once) {
    const auto replaced_steps = [&] {
        const auto replaced = controls.take_replaced();
        return replaced ? replaced->script.steps.size() : 0;
    };
    wait(10);
    press({"button:crash", "node:broker-1", "button:consumers:+"});
    EXPECT_EQ(replaced_steps(), 0U);
    press({"button:rewind", "button:pause", "node:broker-2"});
    EXPECT_EQ(replaced_steps(), 2U);
    EXPECT_EQ(replaced_steps(), 0U);
    press({"button:controllers:+"});
    EXPECT_EQ(replaced_steps(), 1U);
    press({"button:brokers:+"});
    controls.end_search(break_it({}, [](auto, auto) { return true; }));
    EXPECT_EQ(replaced_steps(), 1U);
}

TEST_F(SandboxTest, undo_reaches_the_start_after_any_number_of_changes) {
    press({"button:brokers:+", "button:reset"});
    for (int i = 0; i < 120; ++i) press({"button:send:producer-1"});
    for (int i = 0; i < 121; ++i) controls.press("button:undo");
    while (controls.sandbox().is_catching_up()) controls.advance(0);
    EXPECT_EQ(controls.sandbox().deployment().brokers(), 3);
}

TEST_F(SandboxTest, every_reordering_has_its_cause_and_another_group_repeats_nothing) {
    press({"button:partitions:+"});
    wait(20);
    press({"button:groups:+"});
    wait(35);
    ASSERT_GT(score("out-of-order"), 2);
    for (int i = 0; i < 3; ++i) {
        press({"button:score:out-of-order"});
        answer();
        EXPECT_THAT(texts(),
                    testing::AllOf(HasSubstr(" overtook #"), HasSubstr("different partitions"),
                                   Not(HasSubstr(" again"))));
    }
}

TEST_F(SandboxTest, break_it_plays_a_loss_under_acks_1) {
    EXPECT_EQ(controls.press("button:break"), Request::search);
    controls.end_search(
        break_it(controls.sandbox().deployment().setup(), [](auto, auto) { return true; }));
    EXPECT_EQ(harm().lost, 0) << "it starts before the fault";
    wait(60);
    ASSERT_GT(harm().lost, 0);
    EXPECT_EQ(found_by(saved_report(), "lost-acked"), harm().lost);
}

TEST_F(SandboxTest, an_hour_of_play_takes_a_few_megabytes) {
    const auto allocated = [] {
        const struct mallinfo2 heap = mallinfo2();
        return static_cast<std::int64_t>(heap.uordblks + heap.hblkhd);
    };
    const std::int64_t before = allocated();
    for (int minute = 0; minute < 60; ++minute) controls.advance(60);
    const std::int64_t growth = allocated() - before;
    EXPECT_GT(processed(), 3500);
    EXPECT_LT(growth, 16 << 20);

    const auto time = [&](const char* what, const auto& work) {
        const std::clock_t start = std::clock();
        work();
        EXPECT_GT(score("sent"), 3500);
        fmt::print("after an hour, {} takes {} ms of CPU time\n", what,
                   (std::clock() - start) * 1000 / CLOCKS_PER_SEC);
    };
    const auto catch_up = [&] {
        while (controls.sandbox().is_catching_up()) controls.advance(0);
    };
    fmt::print("an hour takes {} KiB\n", growth >> 10);
    time("a minute of play", [&] { wait(60); });
    time("a fault", [&] { press({"button:crash", "node:broker-1"}); });
    time("a new consumer, until it is drawn", [&] {
        controls.press("button:consumers:+");
        EXPECT_NE(picture().find("node:consumer-2"), nullptr);
    });
    EXPECT_TRUE(controls.sandbox().is_catching_up()) << "a long replay must not block a frame";
    time("the replay after it", catch_up);
    time("an undo, until it is drawn", [&] {
        controls.press("button:undo");
        EXPECT_EQ(picture().find("node:consumer-2"), nullptr);
    });
    catch_up();
    time("a rewind", [&] { controls.press("button:rewind"); });
    EXPECT_FALSE(controls.sandbox().is_catching_up());
    EXPECT_EQ(score("sent"), sent_by_producers(run())) << "a stopped clock has no lag";
}

TEST_F(SandboxTest, a_group_switches_to_a_share_group_and_back) {
    press({"button:group-type:share"});
    wait(90);
    EXPECT_TRUE(texts().contains("Share group"));
    EXPECT_GT(processed(), 80);
    EXPECT_FALSE(harm().any());

    press({"button:drop-request", "node:consumer-1"});
    for (int second = 0; second < 40 && score("duplicated") == 0; ++second) wait(1);
    answer();
    EXPECT_TRUE(texts().contains("share session ended before it acknowledged the record."))
        << texts();
    EXPECT_TRUE(controls.sandbox().scenario_text().contains("share-consumer:"));
    EXPECT_EQ(found_by(saved_report(), "lost-effect"), 0);

    press({"button:dismiss", "button:group-type:consumer"});
    wait(10);
    EXPECT_FALSE(controls.sandbox().scenario_text().contains("share"));
    EXPECT_GT(processed(), 5);
}

TEST_F(SandboxTest, a_phone_shows_the_locks_of_every_share_consumer) {
    press({"button:group-type:share"});
    for (int members = 2; members <= 4; ++members) {
        press({"button:consumers:+"});
        wait(20);
        const auto list = picture("en", {390, 0});
        const auto is_lock = [](const sim::scene::Item& item) {
            return item.text.starts_with("Lock on") || item.text == "No locks";
        };
        EXPECT_EQ(std::ranges::count_if(list.items, is_lock), members);
    }
}

TEST_F(SandboxTest, no_text_is_cut_in_either_language) {
    press({"button:drop-response", "node:producer-1", "button:pause", "node:broker-2"});
    for (int second = 0; second < 20; ++second) {
        wait(1);
        for (const char* language : {"en", "zh"})
            for (answer(language); const sim::scene::Item& item : picture(language).items)
                EXPECT_TRUE(!item.text.ends_with("…") || item.text.contains("Save") ||
                            item.text.contains("保存") || item.text == "Rebalancing…" ||
                            item.text == "再均衡中…")
                    << item.text;
    }
}

}  // namespace
}  // namespace brokerscope::tests
