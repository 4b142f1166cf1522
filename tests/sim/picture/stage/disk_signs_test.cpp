// What is wrong with a broker's disks can be seen for as long as it lasts, and only there.

#include "sim/picture/scene/disk/disk_signs.h"

#include "sim/picture/stage/stage.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/sim/picture/scene/strict_eye.h"
#include "tests/sim/picture/stage/reading.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope::sim::scene {
namespace {

/// Three brokers, of which the first leads, and what happens to their disks.
Film film_of(std::string_view config, std::string_view faults) {
    auto loaded = scenario::load(fmt::format(R"(scenario: disks
title: Disks in trouble
cluster:
  brokers: 3
  config: {{{}}}
  topics:
    orders: {{partitions: 2, replicas: [[1, 2, 3], [1, 2, 3]], config: {{flush.messages: 1}}}}
clients:
  shop:
    producer: {{linger.ms: 0}}
    send: {{topic: orders, key: "k{{n % 8}}", count: 100, every: 20ms}}
  billing: {{consumer: {{group.id: billing}}, subscribe: orders, process: {{takes: 1ms}}}}
faults: [{}]
expect: {{}}
)",
                                             config, faults),
                                 "disks.yaml");
    if (!loaded)
        for (const std::string& line : loaded.error().lines()) ADD_FAILURE() << line;
    return Film(Recording::make(std::move(*loaded)));
}

core::Instant ms(std::int64_t time) { return core::Instant{} + core::milliseconds(time); }

bool says(const DrawList& list, std::string_view text) {
    return std::ranges::any_of(list.items, [&](const Item& item) { return item.text == text; });
}

const Look look{.theme = light_theme(), .size = {1280, 720}};

TEST(DiskSigns, stand_at_the_broker_for_as_long_as_it_lasts) {
    struct Case {
        const char* action;
        const char* id;
        const char* title;
    };
    constexpr Case cases[] = {
        {"disk.slow: {node: broker-2, factor: 20}", "slow", "disk 20× slower"},
        {"disk.stall: broker-2", "hangs", "disk hangs"},
        {"disk.full: broker-2", "full", "disk full"},
        {"disk.error: broker-2", "failed", "disk failed"}};
    for (const Case& one : cases) {
        Film film = film_of("", fmt::format("{{at: 300ms, do: {{{}}}, for: 1s}}", one.action));
        const std::string id = fmt::format("mark:disk:{}@broker-2", one.id);
        const DrawList then = stage::draw(film.at(ms(1200)), look);
        const Entity* sign = then.find(id);
        ASSERT_NE(sign, nullptr) << one.action;
        EXPECT_EQ(sign->name, fmt::format("broker-2: {}", one.title));
        EXPECT_FALSE(sign->description.empty());
        EXPECT_TRUE(says(then, one.title)) << one.title;
        EXPECT_NE(stage::draw(film.at(ms(1200)), look, {.zoom = "orders/0"}).find(id), nullptr);
        for (const std::int64_t time : {299, 1400}) {
            const DrawList fine = stage::draw(film.at(ms(time)), look);
            EXPECT_EQ(fine.find(id), nullptr) << one.action << " at " << time;
            EXPECT_FALSE(says(fine, one.title)) << one.title << " at " << time;
        }
    }
}

TEST(DiskSigns, stay_with_the_broker_that_led_when_its_disk_was_full) {
    Film film = film_of("", "{at: 300ms, do: {disk.full: leader(orders/0)}, for: 20s}");
    const DrawList list = stage::draw(film.at(ms(15'000)), look);
    EXPECT_NE(list.find("mark:disk:full@broker-1"), nullptr);
    EXPECT_EQ(list.find("mark:disk:full@broker-2"), nullptr);
}

TEST(DiskSigns, name_the_log_directory_where_a_broker_has_several) {
    Film film =
        film_of("log.dirs: \"/data/1,/data/2\"",
                "{at: 300ms, do: {disk.error: {node: broker-1, log.dir: /data/2}}, for: 1s}");
    const DrawList list = stage::draw(film.at(ms(1200)), look);
    const Entity* sign = list.find("mark:disk:failed@broker-1");
    ASSERT_NE(sign, nullptr);
    EXPECT_EQ(sign->name, "broker-1: data/2 failed");
    int offline = 0;
    for (const Entity& entity : list.entities)
        offline += entity.id.starts_with("replica:") && entity.id.ends_with("@broker-1") &&
                   entity.description.starts_with("offline");
    EXPECT_EQ(offline, 1) << "the other directory is used";
}

TEST(DiskSigns, have_room_in_windows_of_any_size) {
    Film film =
        film_of("log.dirs: \"/data/1,/data/2\"",
                "{at: 200ms, do: {disk.slow: {node: broker-3, factor: 10}}, for: 9s}, "
                "{at: 250ms, do: {disk.full: {node: broker-3, log.dir: /data/1}}, for: 9s}, "
                "{at: 300ms, do: {disk.error: {node: broker-1, log.dir: /data/2}}, for: 9s}, "
                "{at: 400ms, do: {disk.stall: broker-2}, for: 9s}");
    for (const Theme* theme : {&light_theme(), &projector_theme()})
        for (const std::string_view language : {"en", "zh"})
            for (const Size size : {Size{1280, 720}, Size{1920, 1080}, Size{640, 400},
                                    Size{679, 330}, Size{1000, 450}})
                for (const std::int64_t time : {320, 500, 8000}) {
                    const auto faults = faults_of(
                        without_messages(stage::draw(film.at(ms(time)), {*theme, language, size})));
                    EXPECT_TRUE(faults.empty()) << theme->name << " " << language << " "
                                                << size.width << ": " << faults.front();
                }
}

TEST(DiskSigns, a_flipped_bit_is_a_crack_through_its_record_on_that_disk_alone) {
    Film film = film_of("",
                        "{at: 300ms, do: {disk.corrupt: {node: broker-2, partition: orders/0, "
                        "offset: 2}}}");
    for (const char* zoom : {"", "orders/0"}) {
        const Moment moment = film.at(ms(310));
        const DrawList list = stage::draw(moment, look, {.zoom = zoom});
        for (const char* broker : {"broker-1", "broker-2"}) {
            const Entity* record = list.find(fmt::format("record:orders/0@{}#2", broker));
            ASSERT_NE(record, nullptr) << broker;
            EXPECT_EQ(record->description.contains("corrupted on disk"),
                      std::string_view(broker) == "broker-2");
        }
    }
    EXPECT_TRUE(says(stage::draw(film.at(ms(310)), look), "corrupted on disk"));
}

TEST(DiskSigns, a_tombstone_is_told_from_other_records) {
    Film film = film_of(
        "",
        "{at: 3s, do: {send: {client: shop, topic: orders, partition: 0, key: k1, value: null}}}");
    const Moment moment = film.at(ms(3050));
    for (const DrawList& list :
         {stage::draw(moment, look), stage::draw(moment, look, {.zoom = "orders/0"})}) {
        std::set<std::string> marked;
        for (const Entity& entity : list.entities)
            if (entity.kind == EntityKind::record && entity.description.contains("tombstone"))
                marked.insert(entity.name.substr(0, entity.name.find(' ')));
        EXPECT_EQ(marked, std::set<std::string>{"shop/101"});
    }
    EXPECT_TRUE(says(stage::draw(moment, look), "tombstone"));
    EXPECT_FALSE(says(stage::draw(film.at(ms(2900)), look), "tombstone"));
}

}  // namespace
}  // namespace brokerscope::sim::scene
