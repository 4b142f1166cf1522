// Each layer shows what the run did, and no more than it has done so far.

#include "sim/picture/stage/stage.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/sim/picture/scene/strict_eye.h"
#include "tests/sim/picture/stage/reading.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::scene {
namespace {

using stage::Layer;
using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;

Film library_film(const std::string& name, const std::string& variant = {}) {
    return Film(source_path("scenarios/") + name + ".yaml", variant);
}

DrawList layered(const Moment& moment, stage::Layers shown = {}, stage::Layers hidden = {}) {
    return stage::draw(moment, {light_theme(), "en", {1366, 440}}, {shown, hidden});
}

TEST(Layers, a_moment_looks_the_same_after_the_end_was_seen) {
    for (const char* name :
         {"groups/group-zombie-gc", "patterns/flow-async-order", "transactions/txn-basics",
          "durability/kraft-controller-failover", "patterns/store-then-ack"})
        for (const stage::Layers layers :
             {stage::Layers{Layer::sequences}, {Layer::calls}, {Layer::quorum}}) {
            Film film = library_film(name);
            std::vector<DrawList> first;
            for (int i = 0; i <= 30; ++i)
                first.push_back(layered(film.at(core::Instant{film.end().ns / 30 * i}), layers));
            for (int i = 30; i >= 0; --i, first.pop_back())
                ASSERT_TRUE(layered(film.at(core::Instant{film.end().ns / 30 * i}), layers) ==
                            first.back())
                    << name << " at " << i;
        }
}

TEST(Layers, each_can_be_switched_in_every_scenario_and_stays_legible) {
    for (const std::string& file : library_files()) {
        Film film(file);
        const Moment moment = film.at(core::Instant{film.end().ns / 4 * 3});
        for (const Size size : {Size{1366, 390}, Size{390, 420}}) {
            const Look look{light_theme(), "en", size};
            for (const Entity& button : stage::draw(moment, look,
                                                    {.has_controls = true,
                                                     .is_menu_open = true,
                                                     .tools = std::vector<stage::Tool>{}})
                                            .entities) {
                stage::Options options;
                if (button.kind != EntityKind::button || button.id == "button:layers") continue;
                ASSERT_TRUE(options.press(button.id)) << button.id;
                EXPECT_LE(button.bounds.bottom(), size.height) << file << button.id;
                EXPECT_THAT(faults_of(without_messages(stage::draw(moment, look, options))),
                            testing::IsEmpty())
                    << file << " " << button.id << " " << size.width;
            }
        }
    }
}

TEST(Layers, the_users_choice_outlasts_a_lessons_next_step) {
    stage::Choices choices;
    choices.follow({.shown = {Layer::keys}});
    EXPECT_TRUE(choices.press("button:show:epochs"));
    EXPECT_FALSE(choices.press("node:shop"));
    choices.follow({.shown = {Layer::keys, Layer::disks}});
    EXPECT_EQ(stage::Layers().with(choices.options().shown, choices.options().hidden),
              (stage::Layers{Layer::epochs, Layer::disks}));
}

TEST(Layers, a_large_topic_has_bars_and_a_click_zooms_in) {
    auto large = scenario::load(
        "scenario: large\ntitle: Large\ncluster: {brokers: 3, topics: {orders: {partitions: 40}}}\n"
        "clients: {shop: {send: {topic: orders, partition: 17, count: 3}}}\nexpect: {}\n",
        "large.yaml");
    ASSERT_TRUE(large) << large.error().lines().front();
    Film film(Recording::make(std::move(*large)));
    stage::Choices choices;
    const auto picture = [&] {
        return stage::draw(film.at(film.end()), {light_theme(), "en", {1366, 390}},
                           choices.options());
    };
    ASSERT_NE(picture().find("button:zoom:orders/17#row"), nullptr);
    choices.press("button:zoom:orders/17#row");
    EXPECT_THAT(words_in(picture()), AllOf(HasSubstr("orders/17"), HasSubstr("Leader #1 #2 #3"),
                                           HasSubstr("All partitions")));
}

TEST(Layers, keys_are_written_on_the_cards) {
    Film film = library_film("ordering/order-consumer-workers");
    EXPECT_EQ(words_in(layered(film.at(film.end()), {Layer::keys}), "record:orders/0@broker-1#1"),
              "cust 2 #2");
    EXPECT_EQ(words_in(layered(film.at(film.end())), "record:orders/0@broker-1#1"), "#2");
}

TEST(Layers, sequence_numbers_show_why_a_batch_counts_as_a_duplicate) {
    Film film = library_film("idempotence/idem-sequence-reset");
    const DrawList list = layered(film.behind("batch.deduplicated"), {Layer::sequences});
    EXPECT_THAT(words_in(list, "node:shop"), HasSubstr("ID 0, epoch 0"));
    EXPECT_EQ(words_in(list, "record:orders/0@broker-1#2"), "seq 2 #3");
    EXPECT_THAT(list.find("record:orders/0@broker-1#0")->description, HasSubstr("deduplicated"));
}

TEST(Layers, an_injected_error_does_not_look_like_an_ack) {
    Film film = library_film("idempotence/idem-first-batch-hole");
    EXPECT_THAT(
        words_in(layered(film.behind("batch.appended"))),
        AllOf(HasSubstr("#1 rejected"), Not(HasSubstr("ack #1")), Not(HasSubstr("UNKNOWN"))));
}

TEST(Layers, the_buffer_is_full_when_send_fails_for_lack_of_space) {
    Film film = library_film("patterns/flow-buffer-full");
    EXPECT_THAT(words_in(layered(film.behind("record.sent"))), Not(HasSubstr("Buffer full")));
    // The shop ignores the errors, so the account counts these records as dropped.
    const Moment full = film.behind("record.refused", 3);
    EXPECT_EQ(count_harm(full.harms, full.view.last_event()).dropped, 3);
    EXPECT_THAT(words_in(layered(full), "node:shop"),
                AllOf(HasSubstr("Buffer full"), HasSubstr("3 dropped")));
}

TEST(Layers, a_rejected_call_does_not_wait_in_the_queue) {
    Film film = library_film("patterns/flow-peak-shaving");
    EXPECT_THAT(words_in(layered(film.behind("call.refused")), "node:till"),
                HasSubstr("Waiting: 100 of 100"));
}

TEST(Layers, divergent_replicas_and_stray_records_are_marked_once_they_are_there) {
    Film divergent = library_film("durability/repl-kip101-divergence");
    EXPECT_THAT(words_in(layered(divergent.at(divergent.end()))),
                HasSubstr("differs from the leader"));
    EXPECT_THAT(words_in(layered(divergent.behind("node.crashed"))), Not(HasSubstr("differs")));
    Film stray = library_film("clients/client-wrong-topic");
    EXPECT_THAT(words_in(layered(stray.at(stray.end()))), HasSubstr("sent to refunds/0"));
    EXPECT_THAT(words_in(layered(stray.behind("batch.failed"))), Not(HasSubstr("sent to")));
}

TEST(Layers, the_transaction_coordinator_follows_a_failover) {
    Film film = library_film("transactions/txn-coordinator-failover");
    EXPECT_THAT(words_in(layered(film.behind("node.crashed")), "mark:transactions"),
                AllOf(HasSubstr("broker-3"), EndsWith("PrepareCommit")));
    EXPECT_THAT(
        words_in(layered(film.at(core::Instant{} + core::seconds(15))), "mark:transactions"),
        HasSubstr("broker-1"));
}

TEST(Layers, an_open_transaction_holds_the_last_stable_offset) {
    Film film = library_film("transactions/txn-basics");
    const DrawList list =
        layered(film.at(core::Instant{} + core::seconds(6)), {}, {Layer::replicas});
    EXPECT_THAT(words_in(list), HasSubstr("Last stable offset 2"));
    EXPECT_THAT(words_in(list, "node:reader"), HasSubstr("Read: 2"));
    Film dirty = library_film("transactions/txn-basics", "read-uncommitted");
    EXPECT_THAT(layered(dirty.at(dirty.end())).find("record:ledger/0@reader#2")->description,
                HasSubstr("aborted"));
}

TEST(Layers, a_zombie_is_out_of_its_group_and_still_has_its_records) {
    Film film = library_film("groups/group-zombie-gc");
    EXPECT_THAT(words_in(layered(film.behind("node.resumed")), "node:billing-1"),
                HasSubstr("Not in the group In memory: 3 #3 #4 #5"));
}

TEST(Layers, stored_input_survives_a_crash) {
    Film film = library_film("patterns/store-then-ack");
    EXPECT_THAT(words_in(layered(film.behind("node.crashed"))),
                HasSubstr("unfinished: 3 #1 #2 #3 #4 #5"));
}

TEST(Layers, the_quorum_shows_who_voted_for_whom) {
    Film film = library_film("durability/kraft-controller-failover");
    const DrawList list = layered(film.behind("quorum.elected"), {Layer::quorum});
    EXPECT_THAT(words_in(list, "node:controller-2"),
                AllOf(HasSubstr("2 of 3, 2 needed"), HasSubstr("nobody won epoch 2")));
    EXPECT_THAT(words_in(list, "node:controller-3"), HasSubstr("voted for controller-2"));
    EXPECT_THAT(words_in(layered(film.at(core::Instant{} + core::seconds(4)), {Layer::quorum}),
                         "node:controller-3"),
                HasSubstr("1.0 s"));
}

TEST(Layers, calls_count_each_request_once) {
    const auto requests = [](const char* variant, const std::string& node) {
        Film film = library_film("patterns/flow-async-order", variant);
        return layered(film.at(film.end() - core::milliseconds(1)), {Layer::calls})
            .find("mark:requests@" + node)
            ->description;
    };
    EXPECT_EQ(requests("", "shop"), "200 done, 600 failed");
    EXPECT_EQ(requests("queue", "shop"), "800 done");
    EXPECT_THAT(requests("stock-queued", "stock"), EndsWith("2 skipped"));
}

TEST(Layers, the_copy_path_is_that_of_the_run) {
    for (const auto& [variant, words] :
         {std::pair("zero-copy", "2 copies 0 by the CPU"), {"copied", "4 copies 2 by the CPU"}}) {
        Film film = library_film("performance/perf-pagecache-zero-copy", variant);
        EXPECT_THAT(words_in(layered(film.at(film.end()), {Layer::copies}, {Layer::causes})),
                    HasSubstr(words));
    }
}

TEST(Layers, a_share_consumer_shows_its_lock_after_its_session_has_expired) {
    Film film(source_path("tests/inputs/files/paused-share-member.yaml"));
    const auto words_at = [&](int second) {
        return words_in(layered(film.at(core::Instant{} + core::seconds(second))), "node:billing");
    };
    EXPECT_THAT(words_at(20), AllOf(HasSubstr("Lock"), Not(HasSubstr("Not in the group"))));
    EXPECT_THAT(words_at(65), AllOf(HasSubstr("Lock"), HasSubstr("Not in the group")));
    EXPECT_THAT(words_at(80), Not(HasSubstr("Lock")));
}

TEST(Layers, side_effects_have_chinese_names) {
    Film film = library_film("basics/life-of-a-record");
    EXPECT_THAT(words_in(stage::draw(film.at(film.end()), {projector_theme(), "zh", {682, 400}})),
                HasSubstr("扣款"));
}

}  // namespace
}  // namespace brokerscope::sim::scene
