// Logs that are longer than the room on the stage: what is left out, and what never is.

#include "sim/tell/scene/replica_axis.h"
#include "sim/tell/scene/stage.h"
#include "tests/sim/tell/scene/film.h"
#include "tests/support/paths.h"

#include <algorithm>

namespace brokerscope::sim::scene {
namespace {

std::string library_file(const char* path) { return source_path("scenarios/") + path; }

trace::Partition orders(const Moment& moment) { return {*moment.view.names().find("orders"), 0}; }

Look small_look() { return {.theme = light_theme(), .size = {640, 400}}; }

TEST(ReplicaAxis, shows_what_followers_have_however_far_ahead_the_leader_is) {
    Film film(library_file("durability/repl-isr-shrink-2013.yaml"));
    const Moment moment = film.at(core::Instant{9'000'000'000});
    for (std::size_t places = 4; places < 14; ++places) {
        const ReplicaAxis axis = axis_of(moment, small_look(), orders(moment), places);
        EXPECT_EQ(axis.shown.size(), places);
        EXPECT_TRUE(std::ranges::is_sorted(axis.shown));
        for (const ReplicaView& replica : moment.view.replicas())
            if (replica.partition == orders(moment) && replica.log_end > replica.log_start) {
                EXPECT_TRUE(axis.place_of(replica.log_end - 1)) << places;
            }
    }
}

TEST(ReplicaAxis, keeps_what_is_asked_about) {
    Film film(library_file("durability/repl-isr-shrink-2013.yaml"));
    const Moment moment = film.at(core::Instant{9'000'000'000});
    const trace::Partition partition = orders(moment);
    Look look = small_look();
    EXPECT_FALSE(axis_of(moment, look, partition, 5).place_of(core::Offset{0}));
    look.kept = {"record:orders/0@broker-1#0"};
    const ReplicaAxis axis = axis_of(moment, look, partition, 5);
    ASSERT_TRUE(axis.place_of(core::Offset{0}));
    EXPECT_TRUE(axis.place_of(core::Offset{1})) << "never a single one is left out";
    EXPECT_TRUE(axis.gap_before(3)) << "it says that something is left out";
}

TEST(Stage, shows_where_retention_and_compaction_have_deleted) {
    const Look look{.theme = light_theme(), .size = {1280, 420}};
    Film aged(library_file("basics/retention-replay.yaml"));
    const DrawList week = stage(aged.at(core::Instant{9'600'000'000}), look);
    EXPECT_NE(week.find("mark:deleted:orders/0@broker-1#2"), nullptr);
    EXPECT_EQ(week.find("mark:deleted:orders/0@broker-1#3"), nullptr);
    EXPECT_EQ(week.find("mark:deleted:orders/0@broker-1#10"), nullptr)
        << "that one is still to come";
    Film compacted(library_file("disk/compaction-basics.yaml"));
    const DrawList rooms = stage(compacted.at(core::Instant{2'100'000'000}), look);
    EXPECT_NE(rooms.find("record:rooms/0@broker-1#4"), nullptr);
    EXPECT_NE(rooms.find("mark:deleted:rooms/0@broker-1#5"), nullptr);
}

TEST(Stage, a_repeated_charge_names_its_order_also_where_another_member_did_it) {
    Film film(library_file("duplicates/dup-crash-before-commit.yaml"));
    Look look{.theme = light_theme(), .size = {1280, 300}};
    const DrawList list = stage(film.at(film.end()), look);
    const auto says = [&](std::string_view text) {
        return std::ranges::any_of(list.items, [&](const Item& item) { return item.text == text; });
    };
    EXPECT_TRUE(says("orders 1, 2, 3: charge ×2"));
    EXPECT_TRUE(says("#3"));
}

TEST(ReplicaAxis, an_offset_has_one_column_in_all_rows) {
    Film film(library_file("transactions/txn-coordinator-failover.yaml"));
    for (const double width : {682, 1366}) {
        const DrawList list =
            stage(film.behind("node.crashed"), {.theme = light_theme(), .size = {width, 356}});
        std::vector<double> edges;
        for (const Entity& one : list.entities)
            if (one.id.contains("@broker") && one.id.ends_with("#4")) edges.push_back(one.bounds.x);
        ASSERT_EQ(edges.size(), 6U);
        EXPECT_EQ(std::ranges::min(edges), std::ranges::max(edges));
    }
}

TEST(ReplicaAxis, low_rows_keep_their_offsets) {
    Film film(library_file("transactions/txn-coordinator-failover.yaml"));
    const DrawList list = stage(film.at(film.end()), {.theme = light_theme(), .size = {1366, 290}});
    EXPECT_NE(list.find("mark:offsets:ledger/0@broker-1"), nullptr);
}

/// A comparison has half a window, and its text says how many records there are.
TEST(ReplicaAxis, ten_records_have_room_in_half_a_window) {
    Film film(source_path("scenarios/durability/repl-isr-shrink-2013.yaml"));
    const Moment moment = film.at(film.end());
    const DrawList list = stage(moment, {.theme = light_theme(), .size = {640, 440}});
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
