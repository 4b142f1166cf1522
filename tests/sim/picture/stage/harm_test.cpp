// Harm is drawn where and when it happens, and it is the harm that the verdict finds.

#include "sim/judge/view/records/harm.h"
#include "sim/picture/scene/side_by_side.h"
#include "sim/picture/stage/stage.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/sim/picture/scene/strict_eye.h"
#include "tests/sim/picture/stage/reading.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim::scene {
namespace {

const std::string unclean_election = source_path("scenarios/durability/repl-unclean-election.yaml");
Look wide_look() { return {light_theme(), "en", {1366, 468}}; }

std::int64_t lasting(const Recording& run, Harm::Kind kind) {
    return std::ranges::count_if(run.harms(), [&](const Harm& harm) { return harm.kind == kind; });
}

/// The kinds of event at which such harm happens.
std::set<std::string_view> events_of(const Recording& run, Harm::Kind kind) {
    TraceReader reader(run.store());
    std::set<std::string_view> kinds;
    for (const Harm& harm : run.harms())
        if (harm.kind == kind)
            kinds.insert(trace::kind_of(reader.at(reader.lower_bound(harm.since)).payload));
    return kinds;
}

bool has_harm_colour(const DrawList& list) {
    const auto is_harm = [](Colour colour) {
        return colour == light_theme().harm || colour == light_theme().violation;
    };
    return std::ranges::any_of(list.items, [&](const Item& item) {
        return is_harm(item.fill.colour) || is_harm(item.pen.colour) || is_harm(item.style.colour);
    });
}

TEST(Harm, a_dead_letter_keeps_its_label_and_its_place_among_the_side_effects) {
    Film film(source_path("scenarios/patterns/flow-poison-pill.yaml"), "dead-letter");
    const DrawList list = stage::draw(film.at(film.end()), wide_look());
    const Entity* effects = list.find("effect:charge@billing");
    ASSERT_NE(effects, nullptr);
    std::string cards;
    for (const Item& item : list.items)
        if (item.text.starts_with('#') && effects->bounds.contains(item.rect.centre()))
            cards += item.text;
    EXPECT_EQ(cards, "#1#2#4#5#3");
}

TEST(Harm, a_record_that_is_skipped_after_an_error_is_lost_from_then_on) {
    Film film(source_path("scenarios/patterns/flow-poison-pill.yaml"), "skip");
    const auto lost_after = [&](int records) {
        return count_harm(film.recording().harms(),
                          film.behind("record.processed", records).view.last_event())
            .lost;
    };
    EXPECT_EQ(lost_after(2), 0);
    EXPECT_EQ(lost_after(3), 1);
}

TEST(Harm, a_consumer_that_chooses_where_to_start_has_lost_nothing) {
    const Film film(source_path("scenarios/disk/log-find-offset.yaml"), "by-time");
    EXPECT_EQ(lasting(film.recording(), Harm::Kind::skipped), 0);
}

TEST(Harm, the_output_of_a_zombie_is_a_duplicate_from_its_commit_on) {
    const Film film(source_path("scenarios/transactions/txn-zombie-generation.yaml"));
    ASSERT_EQ(lasting(film.recording(), Harm::Kind::written_twice), 3);
    EXPECT_EQ(events_of(film.recording(), Harm::Kind::written_twice),
              std::set<std::string_view>{"marker.appended"});
}

TEST(Harm, a_record_of_a_hanging_transaction_does_not_look_committed) {
    Film film(source_path("scenarios/transactions/txn-hanging.yaml"));
    const DrawList list = stage::draw(film.at(film.end()), wide_look());
    EXPECT_TRUE(list.find("record:ledger/0@broker-1#1")->description.contains("open transaction"));
    EXPECT_FALSE(list.find("record:ledger/0@broker-1#2")->description.contains("open transaction"));
}

TEST(Harm, aborted_records_are_lost_when_their_transaction_is_reported_as_committed) {
    const Film film(source_path("scenarios/transactions/txn-epoch-bump-inside.yaml"));
    ASSERT_EQ(lasting(film.recording(), Harm::Kind::lost), 2);
    EXPECT_EQ(events_of(film.recording(), Harm::Kind::lost),
              std::set<std::string_view>{"txn.ended"});
}

TEST(Harm, records_are_lost_when_a_reset_jumps_over_them) {
    Film film(source_path("scenarios/loss/loss-retention-overtakes.yaml"));
    const Recording& run = film.recording();
    const auto lost_at = [&](core::Duration time) {
        return count_harm(run.harms(), film.at(core::Instant{0} + time).view.last_event()).lost;
    };
    EXPECT_EQ(lost_at(core::seconds(9)), 0);
    EXPECT_EQ(lost_at(core::seconds(10)), 8);
}

TEST(Harm, lost_records_are_counted_and_stay_in_their_place) {
    Film film(unclean_election);
    const DrawList list = stage::draw(film.at(film.end()), wide_look());
    EXPECT_EQ(list.find("mark:score")->description,
              "acked 12, lost 4, duplicated 0, out of order 0, 2 reused offsets");
    // Offsets 6 and 7 were taken again, by the records after the ghosts.
    double x = list.find("record:orders/0@broker-2#5")->bounds.x;
    for (const char* id :
         {"mark:lost:shop/7:orders/0@broker-2", "mark:lost:shop/10:orders/0@broker-2",
          "record:orders/0@broker-2#6", "record:orders/0@broker-2#7"}) {
        const Entity* next = list.find(id);
        ASSERT_NE(next, nullptr) << id;
        EXPECT_GT(next->bounds.x, x) << id;
        x = next->bounds.x;
    }
}

TEST(Harm, a_lost_record_stays_at_its_offset_until_another_takes_it) {
    Film film(unclean_election);
    const DrawList list = stage::draw(film.behind("leader.started"), wide_look());
    const Entity* ghost = list.find("mark:lost:shop/7:orders/0@broker-2");
    ASSERT_NE(ghost, nullptr);
    EXPECT_NEAR(ghost->bounds.x, list.find("record:orders/0@broker-1#6")->bounds.x, 1);
}

TEST(Harm, neither_a_fault_nor_a_focus_nor_the_future_is_harm) {
    Film film(unclean_election);
    Look look = wide_look();
    look.focus = {"node:broker-1"};
    EXPECT_FALSE(has_harm_colour(stage::draw(film.behind("node.crashed"), look)));
    EXPECT_FALSE(
        has_harm_colour(stage::draw(film.behind("node.crashed"), look, {.zoom = "orders/0"})));
    EXPECT_TRUE(has_harm_colour(stage::draw(film.at(film.end()), look)));
}

TEST(Harm, a_record_out_of_order_is_marked) {
    Film film(source_path("scenarios/ordering/order-retry-inflight.yaml"));
    for (const DrawList& list :
         {stage::draw(film.at(film.end()), wide_look()),
          stage::draw(film.at(film.end()), wide_look(), {.zoom = "orders/0"})})
        EXPECT_TRUE(std::ranges::any_of(list.entities, [](const Entity& entity) {
            return entity.kind == EntityKind::record && entity.description.contains("out of order");
        }));
}

TEST(Comparing, both_sides_have_one_scale_and_their_titles) {
    Film film(unclean_election);
    Look look{light_theme(), "en", {682, 446}};
    look.places = stage::places_for_all(film.at(film.end()));
    const DrawList late = stage::draw(film.at(film.end()), look);
    const DrawList early = stage::draw(film.behind("batch.acknowledged"), look);
    const char* first = "record:orders/0@broker-1#0";
    ASSERT_NE(early.find(first), nullptr);
    const auto last = std::ranges::find(late.entities, EntityKind::record, &Entity::kind);
    EXPECT_NEAR(early.find(first)->bounds.width, last->bounds.width, 8);
    const DrawList both =
        side_by_side(without_messages(early), "Early", late, "Late", light_theme());
    EXPECT_GE(both.size.width, 2 * look.size.width);
    EXPECT_EQ(faults_of(both), std::vector<std::string>{});
    for (const char* title : {"Early", "Late"})
        EXPECT_EQ(std::ranges::count(both.items, title, &Item::text), 1);
}

}  // namespace
}  // namespace brokerscope::sim::scene
