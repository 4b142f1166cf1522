// Logs that are longer than the room on the stage: what is left out, and what never is.

#include "sim/picture/stage/stage.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/sim/picture/stage/reading.h"
#include "tests/support/paths.h"

#include <algorithm>

namespace brokerscope::sim::scene {
namespace {

std::string library_file(const char* path) { return source_path("scenarios/") + path; }

TEST(Slots, show_what_followers_have_however_far_ahead_the_leader_is) {
    Film film(library_file("performance/perf-partitions-scale.yaml"));
    const Moment moment = film.at(core::Instant{9'000'000'000});
    const DrawList list = stage::draw(moment, {.theme = light_theme(), .size = {640, 400}});
    for (const ReplicaView& replica : moment.view.replicas())
        if (moment.view.names().text(replica.partition.topic) == "orders") {
            EXPECT_NE(
                list.find("record:orders/0@" + std::string(moment.view.names().text(replica.node)) +
                          "#" + std::to_string(replica.log_end.value - 1)),
                nullptr);
        }
}

TEST(Slots, keep_what_is_asked_about) {
    Film film(library_file("basics/pull-or-push.yaml"));
    const Look look{.theme = light_theme(), .size = {640, 400}};
    const char* card = "record:orders/0@broker-1#6";
    EXPECT_EQ(stage::draw(film.at(film.end()), look).find(card), nullptr);
    EXPECT_EQ(words_in(stage::draw(film.at(film.end()), look, {.records = {{"shop", 7}}}), card),
              "#7");
}

TEST(Stage, shows_where_retention_and_compaction_have_deleted) {
    const Look look{.theme = light_theme(), .size = {1280, 420}};
    Film aged(library_file("basics/retention-replay.yaml"));
    const DrawList week = stage::draw(aged.at(core::Instant{9'600'000'000}), look);
    EXPECT_NE(week.find("mark:deleted:orders/0@broker-1#2"), nullptr);
    EXPECT_EQ(week.find("mark:deleted:orders/0@broker-1#3"), nullptr);
    EXPECT_EQ(week.find("mark:deleted:orders/0@broker-1#10"), nullptr)
        << "that one is still to come";
    Film compacted(library_file("disk/compaction-basics.yaml"));
    const DrawList rooms = stage::draw(compacted.at(core::Instant{2'100'000'000}), look);
    EXPECT_NE(rooms.find("record:rooms/0@broker-1#4"), nullptr);
    EXPECT_NE(rooms.find("mark:deleted:rooms/0@broker-1#5"), nullptr);
}

TEST(Stage, a_repeated_charge_names_its_order_also_where_another_member_did_it) {
    Film film(library_file("duplicates/dup-crash-before-commit.yaml"));
    Look look{.theme = light_theme(), .size = {1280, 300}};
    const DrawList list = stage::draw(film.at(film.end()), look);
    EXPECT_TRUE(words_in(list, "effect:charge@billing-1").ends_with("#1 #2 #3 #1 #2 #3 #4 #5"));
    EXPECT_TRUE(list.find("record:orders/0@billing-2#2")->description.starts_with("duplicated"));
    EXPECT_FALSE(list.find("record:orders/0@billing-1#2")->description.contains("duplicated"));
}

TEST(Slots, an_offset_has_one_column_in_all_stacked_replicas) {
    Film film(library_file("transactions/txn-coordinator-failover.yaml"));
    for (const double width : {682, 1366}) {
        const DrawList list =
            stage::draw(film.behind("node.crashed"), {.theme = light_theme(), .size = {width, 356}},
                        {.zoom = "ledger/0"});
        std::vector<double> edges;
        for (const Entity& one : list.entities)
            if (one.id.contains("@broker") && one.id.ends_with("#4")) edges.push_back(one.bounds.x);
        ASSERT_EQ(edges.size(), 3U);
        EXPECT_EQ(std::ranges::min(edges), std::ranges::max(edges));
    }
}

TEST(Slots, low_rows_keep_their_offsets) {
    Film film(library_file("transactions/txn-coordinator-failover.yaml"));
    const DrawList list =
        stage::draw(film.at(film.end()), {.theme = light_theme(), .size = {1366, 290}});
    EXPECT_NE(list.find("mark:offsets:ledger/0@broker-1"), nullptr);
}

/// A comparison has half a window, and its text says how many records there are.
TEST(Slots, ten_records_have_room_in_half_a_window) {
    Film film(source_path("scenarios/durability/repl-isr-shrink-2013.yaml"));
    const Moment moment = film.at(film.end());
    const DrawList list = stage::draw(moment, {.theme = light_theme(), .size = {640, 440}});
    for (const ReplicaView& replica : moment.view.replicas()) {
        if (moment.view.names().text(replica.partition.topic) != "orders") continue;
        for (core::Offset at = replica.log_start; at < replica.log_end; at = at + 1)
            EXPECT_NE(
                list.find("record:orders/0@" + std::string(moment.view.names().text(replica.node)) +
                          "#" + std::to_string(at.value)),
                nullptr)
                << at.value;
    }
}

}  // namespace
}  // namespace brokerscope::sim::scene
