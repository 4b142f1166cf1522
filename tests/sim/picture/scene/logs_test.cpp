// The logs of a partition as a picture: what it says at moments of the library's scenarios.

#include "sim/picture/scene/logs/logs.h"

#include "core/base/random.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/support/paths.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

namespace brokerscope::sim::scene {
namespace {

constexpr Size usual{1280, 300};

std::string scenario_file(const std::string& path) {
    return source_path("scenarios/") + path + ".yaml";
}

DrawList picture(const Moment& moment, Size size = usual, std::string_view language = "en") {
    return logs(moment, {.theme = light_theme(), .language = language, .size = size});
}

std::size_t texts(const DrawList& list, std::string_view text) {
    return static_cast<std::size_t>(std::ranges::count_if(list.items, [&](const Item& item) {
        return item.kind == Item::Kind::text && item.text == text;
    }));
}

TEST(Logs, leader_stands_first_and_every_replica_says_where_it_is) {
    Film film(scenario_file("duplicates/dup-lost-response"));
    const DrawList list = picture(film.at(film.end()));
    const Entity* leader = list.find("replica:orders/0@broker-1");
    const Entity* follower = list.find("replica:orders/0@broker-2");
    ASSERT_TRUE(leader != nullptr && follower != nullptr);
    EXPECT_LT(leader->bounds.y, follower->bounds.y);
    EXPECT_EQ(leader->description, "Leader · e0, HW 6, LEO 6, synced to 0, log start 0");
    EXPECT_EQ(texts(list, "HW 6"), 3u);
    EXPECT_EQ(list.find("partition:__cluster_metadata/0"), nullptr);
}

TEST(Logs, a_share_group_lags_only_by_its_unfinished_records) {
    Film film(scenario_file("groups/share-lock-expires"));
    // The second of three records is still locked, and the third is accepted.
    const DrawList list = picture(film.at(core::Instant{} + core::seconds(20)));
    EXPECT_EQ(texts(list, "start offset 1   lag 1"), 1U);
    EXPECT_EQ(texts(list, "locked 1   processed 2"), 1U);
}

TEST(Logs, three_replicas_leave_room_for_the_consumer_in_a_small_window) {
    Film film(scenario_file("duplicates/dup-lost-response"));
    const DrawList list = picture(film.at(film.end()), {1280, 192});
    const Entity* reader = list.find("mark:position:orders/0@billing");
    ASSERT_NE(reader, nullptr);
    EXPECT_LE(reader->bounds.bottom(), 192);
    EXPECT_EQ(texts(list, "broker-1 Leader · e0"), 1u);
}

TEST(Logs, ten_records_have_room_and_names_in_half_a_window) {
    Film film(scenario_file("durability/repl-isr-shrink-2013"));
    const DrawList list = picture(film.at(core::Instant{9'000'000'000}), {512, 300});
    for (const char* record : {"1", "5", "10"}) EXPECT_GE(texts(list, record), 1u) << record;
    EXPECT_EQ(texts(list, "HW 10"), 1u);
}

TEST(Logs, every_row_says_at_any_time_what_the_replica_is) {
    core::RandomStream random(15);
    for (const char* scenario : {"loss/loss-acks1-crash", "durability/repl-unclean-election"}) {
        Film film(scenario_file(scenario));
        for (int i = 0; i < 100; ++i) {
            const auto time = random.below(static_cast<std::uint64_t>(film.end().ns));
            const Moment moment = film.at(core::Instant{static_cast<std::int64_t>(time)});
            const DrawList list = picture(moment);
            for (const ReplicaView& replica : moment.view.replicas()) {
                const std::string node(moment.view.names().text(replica.node));
                const Entity* row = list.find("replica:orders/0@" + node);
                if (moment.view.names().text(replica.partition.topic) != "orders") continue;
                ASSERT_NE(row, nullptr) << node;
                const std::string values = fmt::format(
                    "HW {}, LEO {}, synced to {}, log start {}", replica.hw.value,
                    replica.log_end.value, replica.synced.value, replica.log_start.value);
                EXPECT_NE(row->description.find(values), std::string::npos) << row->description;
                const NodeView& process = *moment.view.node(replica.node);
                const auto& isr = moment.view.partition(replica.partition)->isr;
                const bool runs = process.state == ProcessState::up;
                EXPECT_EQ(row->description.starts_with("offline"), !runs) << row->description;
                if (!runs) continue;
                EXPECT_EQ(row->description.starts_with("out of sync"),
                          !isr.contains(process.broker) && replica.role != ReplicaRole::leader)
                    << row->description;
                if (replica.epoch.value >= 0) {
                    EXPECT_NE(row->description.find(fmt::format("· e{},", replica.epoch.value)),
                              std::string::npos)
                        << row->description;
                }
            }
        }
    }
}

TEST(Logs, the_head_has_the_new_leaders_numbers_and_not_those_of_a_dead_one) {
    Film film(source_path("scenarios/loss/loss-acks1-crash.yaml"));
    bool dead_one_has_more = false;
    for (std::int64_t ms = 9'000; ms < 9'300; ms += 10) {
        const Moment moment = film.at(core::Instant{ms * 1'000'000});
        const DrawList list = logs(moment, {.theme = light_theme(), .size = {1280, 300}});
        const Entity* tab = list.find("partition:orders/0");
        ASSERT_NE(tab, nullptr);
        if (!tab->description.starts_with("leader 2")) continue;
        core::Offset longest{0};
        core::Offset own{0};
        for (const ReplicaView& replica : moment.view.replicas()) {
            if (moment.view.names().text(replica.partition.topic) != "orders") continue;
            longest = std::max(longest, replica.log_end);
            if (moment.view.names().text(replica.node) == "broker-2") own = replica.log_end;
        }
        EXPECT_TRUE(tab->description.ends_with("(LEO) " + std::to_string(own.value)))
            << tab->description;
        dead_one_has_more = dead_one_has_more || longest > own;
    }
    EXPECT_TRUE(dead_one_has_more);
}

TEST(Logs, a_record_at_two_offsets_is_marked_at_both) {
    Film film(scenario_file("duplicates/dup-lost-response"));
    const DrawList list = picture(film.at(film.end()));
    for (const char* id : {"record:orders/0@broker-1#2", "record:orders/0@broker-1#3"}) {
        const Entity* cell = list.find(id);
        ASSERT_NE(cell, nullptr);
        EXPECT_EQ(cell->name, "shop/3");
        EXPECT_NE(cell->description.find("copies in this log: 2"), std::string::npos);
    }
    EXPECT_EQ(texts(list, "2×"), 6u) << "two cells of three replicas";
}

TEST(Logs, the_line_of_what_compaction_removed_has_its_words) {
    Film film(source_path("tests/verdicts/the-cleaner-was-faster.yaml"));
    const auto explains = [&](const Moment& moment) {
        // The legend wraps at any space.
        const DrawList list = picture(moment, {1280, 500});
        std::string texts;
        for (const Item& item : list.items) texts += item.text + ' ';
        return texts.contains("dotted line: records removed by compaction");
    };
    EXPECT_FALSE(explains(film.at(core::Instant{1'000'000'000})));
    EXPECT_TRUE(explains(film.at(film.end())));
}

TEST(Logs, edges_are_dashed_above_the_high_watermark_and_nothing_behind_the_cursor_is_there) {
    Film film(scenario_file("loss/loss-acks1-crash"));
    const Moment moment = film.behind("node.crashed");
    const DrawList list = picture(moment);
    for (const ReplicaView& replica : moment.view.replicas()) {
        const std::string node(moment.view.names().text(replica.node));
        if (moment.view.names().text(replica.partition.topic) != "orders") continue;
        for (std::int64_t offset = 0; offset < 20; ++offset) {
            const Entity* cell =
                list.find("record:orders/0@" + node + "#" + std::to_string(offset));
            ASSERT_EQ(cell != nullptr, offset < replica.log_end.value) << node << offset;
            if (cell == nullptr) continue;
            const auto index = static_cast<EntityIndex>(cell - list.entities.data());
            const auto box = std::ranges::find(list.items, index, &Item::entity);
            EXPECT_EQ(box->pen.dash, offset < replica.hw.value ? Dash::solid : Dash::dashed);
        }
    }
}

TEST(Logs, what_was_cut_off_is_struck_through_and_then_gone) {
    Film film(scenario_file("durability/repl-unclean-election"));
    const Moment cut = film.behind("log.truncated");
    const auto struck = [](const DrawList& list) {
        return std::ranges::count_if(list.items,
                                     [](const Item& item) { return item.style.strike; });
    };
    EXPECT_GE(struck(picture(cut)), 1);
    const Moment later = film.at(cut.time + cut.pace * 3);
    EXPECT_EQ(struck(picture(later)), 0);
}

TEST(Logs, a_group_has_one_row_and_counts_what_all_its_members_did) {
    Film film(scenario_file("duplicates/dup-crash-before-commit"));
    const DrawList list = picture(film.at(film.end()));
    EXPECT_EQ(texts(list, "billing"), 1u);
    EXPECT_EQ(texts(list, "2×"), 3u) << "what billing-1 did, billing-2 repeated";
    const auto repeated = std::ranges::find_if(list.entities, [](const Entity& entity) {
        return entity.kind == EntityKind::effect && entity.name == "charge 2×";
    });
    ASSERT_NE(repeated, list.entities.end());
    EXPECT_TRUE(repeated->description.ends_with("billing-1 1×, billing-2 1×"))
        << repeated->description;
}

TEST(Logs, a_reader_that_was_started_again_has_no_position_yet) {
    Film film(scenario_file("basics/group-basics"), "slow");
    const auto crash = film.behind("node.crashed").time;
    const DrawList before = picture(film.at(crash - core::milliseconds(1)));
    EXPECT_EQ(texts(before, "position 8   processed 5"), 1u);
    const DrawList dead = picture(film.at(crash + core::milliseconds(500)));
    EXPECT_EQ(texts(dead, "position gone   processed 6"), 1u);
    const DrawList back = picture(film.at(crash + core::seconds(5)));
    EXPECT_EQ(texts(back, "no position yet   processed 6"), 1u);
    EXPECT_EQ(texts(back, "committed 4   lag 6"), 1u);
}

TEST(Logs, more_offsets_than_fit_are_a_window_that_says_what_it_leaves_out) {
    Film film(scenario_file("loss/loss-unhandled-failure"));
    const Moment end = film.at(film.end());
    const Size narrow{520, 300};
    const Look look{.theme = light_theme(), .size = narrow};
    const DrawList list = logs(end, look);
    ASSERT_NE(list.find("button:logs-earlier"), nullptr);
}

TEST(Logs, every_text_is_in_its_place_at_many_moments_of_every_scenario) {
    for (const std::string& file : library_files()) {
        Film film(file);
        for (int i = 0; i <= 10; ++i) {
            const Moment moment = film.at(core::Instant{film.end().ns / 10 * i});
            for (const std::string_view language : {"en", "zh"}) {
                for (const Size size : {usual, Size{900, 220}, Size{1920, 420}}) {
                    const DrawList list = picture(moment, size, language);
                    for (const Item& item : list.items) {
                        if (item.kind != Item::Kind::text) continue;
                        EXPECT_LE(text_width(item.text, item.style), item.rect.width + 0.1)
                            << file << ' ' << i << ' ' << item.text;
                        EXPECT_GE(item.style.size, light_theme().small);
                        EXPECT_TRUE(has_glyphs(item.text, item.style.face)) << item.text;
                        EXPECT_LE(item.rect.right(), size.width) << file << ' ' << item.text;
                        EXPECT_GE(item.rect.x, 0) << file << ' ' << item.text;
                    }
                }
            }
        }
    }
}

}  // namespace
}  // namespace brokerscope::sim::scene
