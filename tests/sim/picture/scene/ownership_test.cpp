// The pictures that replace the stage in some lessons: ownership, the overview and durability.

#include "sim/picture/scene/ownership.h"
#include "sim/picture/scene/durability.h"
#include "sim/picture/scene/overview.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/sim/picture/scene/strict_eye.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope::sim::scene {
namespace {

const std::string rolling_restart = source_path("scenarios/groups/group-rolling-restart.yaml");

Ownership owners_in(const Film& film) {
    TraceReader reader(film.recording().store());
    return ownership_of(reader);
}

std::size_t tenures_in(const std::string& variant) {
    std::size_t count = 0;
    for (const OwnershipRow& row : owners_in(Film(rolling_restart, variant)))
        count += row.tenures.size();
    return count;
}

TEST(Ownership, an_eager_rebalance_interrupts_every_partition) {
    EXPECT_EQ(tenures_in(""), 6u * 7);
    EXPECT_LT(tenures_in("cooperative"), 6u * 4);
    EXPECT_EQ(tenures_in("static"), 6u * 2);
}

TEST(Ownership, shows_every_partition_and_nothing_after_the_cursor) {
    Film film(rolling_restart);
    const Ownership rows = owners_in(film);
    const Look look{light_theme(), "en", {682, 400}};
    const DrawList before = ownership_chart(rows, film.at(core::Instant{9'000'000'000}), look);
    ASSERT_NE(before.find("mark:paused"), nullptr);
    EXPECT_EQ(before.find("mark:paused")->description, "pauses: 0 (0 s in total)");
    for (int i = 0; i < 6; ++i)
        EXPECT_NE(before.find("mark:owner:orders/" + std::to_string(i) + "@billing"), nullptr);
    const DrawList after = ownership_chart(rows, film.at(core::Instant{11'000'000'000}), look);
    ASSERT_NE(after.find("node:billing-1"), nullptr);
    EXPECT_EQ(after.find("node:billing-1")->description, "down");
    EXPECT_TRUE(after.find("mark:owner:orders/0@billing")->description.starts_with("no consumer"));
}

TEST(Ownership, and_the_overview_can_be_read_in_every_scenario) {
    for (const std::string& file : library_files()) {
        Film film(file);
        const Ownership rows = owners_in(film);
        for (const std::string_view language : {"en", "zh"})
            for (const Size size : {Size{511, 446}, Size{1366, 278}, Size{1920, 740}})
                for (int i = 0; i <= 4; ++i) {
                    const Moment moment = film.at(core::Instant{film.end().ns / 4 * i});
                    const Look look{light_theme(), language, size};
                    for (const DrawList& list : {ownership_chart(rows, moment, look),
                                                 overview(moment, look), durability(moment, look)})
                        ASSERT_EQ(faults_of(list), std::vector<std::string>{})
                            << file << " " << size.width;
                }
    }
}

TEST(Durability, shows_what_a_power_loss_took_and_a_crash_left) {
    const Look look{light_theme(), "en", {682, 340}};
    const auto count = [](const DrawList& list, const char* text) {
        return std::ranges::count(list.items, text, &Item::text);
    };
    for (const std::string variant : {"power", "killed"}) {
        Film film(source_path("scenarios/disk/disk-power-all.yaml"), variant);
        const DrawList before = durability(film.at(core::Instant{1'900'000'000}), look);
        EXPECT_EQ(count(before, "10 acked"), 1);
        EXPECT_EQ(count(before, "only in the page cache"), 1);
        EXPECT_EQ(count(before, "acked, but lost"), 0);
        const DrawList after = durability(film.at(film.end()), look);
        EXPECT_EQ(count(after, variant == "power" ? "5 of 10 survive" : "10 of 10 survive"), 1);
        EXPECT_EQ(count(after, "acked, but lost"), variant == "power" ? 1 : 0);
        EXPECT_EQ(count(after, "#10"), 3) << "a lost record stays as a ghost";
    }
}

TEST(Overview, has_a_producer_a_log_and_a_consumer_and_nothing_else) {
    Film film(source_path("scenarios/basics/life-of-a-record.yaml"));
    const DrawList list = overview(film.at(film.end()), {light_theme(), "en", {1366, 468}});
    EXPECT_EQ(std::ranges::count(list.entities, EntityKind::node, &Entity::kind), 3);
    for (const char* text : {"Producer", "Log", "Consumer", "offset", "0"})
        EXPECT_EQ(std::ranges::count(list.items, text, &Item::text), 1) << text;
    EXPECT_EQ(std::ranges::count(list.items, "#3", &Item::text), 2);  // in the log, and processed
}

}  // namespace
}  // namespace brokerscope::sim::scene
