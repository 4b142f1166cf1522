// The picture of a disk: what is only in memory looks otherwise than what the device has.

#include "sim/picture/scene/disk/disk.h"

#include "sim/picture/scene/disk/disk_plan.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

namespace brokerscope::sim::scene {
namespace {

std::string power_cut() { return source_path("scenarios/disk/disk-power-all.yaml"); }

/// A log of batches of 100 bytes with a record each, `per_segment` in a file.
DiskView log_of(std::int64_t batches, std::int64_t per_segment, std::int64_t synced) {
    DiskView view;
    for (std::int64_t base = 0; base < batches; base += per_segment) {
        const std::int64_t count = std::min(per_segment, batches - base);
        view.segments.push_back({.base = core::Offset{base},
                                 .size = count * 100,
                                 .synced = std::clamp(synced - base, std::int64_t{0}, count) * 100,
                                 .in_memory = count * 100,
                                 .entries = count / 40});
    }
    view.close_up.segment = view.segments.size() - 1;
    const StoredSegment& last = view.segments.back();
    const std::int64_t count = last.size / 100;
    for (std::int64_t i = std::max<std::int64_t>(0, count - 32); i < count; ++i)
        view.close_up.batches.push_back({.first = last.base + i,
                                         .last = last.base + i,
                                         .latest = {},
                                         .position = i * 100,
                                         .size = 100});
    return view;
}

struct Shown {
    Film film{power_cut()};

    DrawList picture(const DiskView* view, Size size = {1280, 500},
                     std::string_view language = "en") {
        const Moment moment = film.at(core::Instant{1'900'000'000});
        const trace::NameTable& names = moment.view.names();
        return disk(moment, {.theme = light_theme(), .language = language, .size = size},
                    {.partition = {*names.find("orders"), 0}, .node = "broker-1", .view = view});
    }
};

/// How often a batch is drawn as something that is there: its name stands in it.
std::int64_t drawn(const DrawList& list, std::string_view id) {
    const Entity* entity = list.find(id);
    if (entity == nullptr) return -1;
    return std::ranges::count_if(list.items, [&](const Item& item) {
        return item.kind == Item::Kind::text && item.entity == entity - list.entities.data();
    });
}

TEST(DiskPicture, a_batch_that_is_not_synced_is_in_memory_and_not_on_the_disk) {
    Shown shown;
    const DiskView view = log_of(10, 100, 5);
    const DrawList list = shown.picture(&view);
    EXPECT_EQ(drawn(list, "record:orders/0@broker-1#4"), 2);
    EXPECT_EQ(drawn(list, "record:orders/0@broker-1#5"), 1);
    EXPECT_EQ(list.find("record:orders/0@broker-1#5")->description, "100 B, only in memory");
    EXPECT_EQ(list.find("mark:synced:orders/0@broker-1")->name, "synced up to 5");
}

TEST(DiskPicture, of_earlier_batches_the_disk_has_only_what_is_synced) {
    Shown shown;
    const auto earlier = [&](std::int64_t synced) {
        const DiskView view = log_of(50'000, 100'000, synced);
        const DrawList list = shown.picture(&view);
        std::vector<std::string> sizes;
        for (const Item& item : list.items)
            if (item.text.starts_with("… ")) sizes.push_back(item.text);
        return sizes;
    };
    EXPECT_EQ(earlier(0), std::vector<std::string>{"… 5.0 MB"});
    EXPECT_EQ(earlier(20'000), (std::vector<std::string>{"… 5.0 MB", "… 2.0 MB"}));
}

TEST(DiskPicture, earlier_batches_that_are_only_in_memory_look_so) {
    Shown shown;
    const DiskView view = log_of(50'000, 100'000, 0);
    const DrawList list = shown.picture(&view);
    const auto words = std::ranges::find(list.items, "… 5.0 MB", &Item::text);
    ASSERT_NE(words, list.items.end());
    EXPECT_EQ(std::prev(words)->fill.hatch, Hatch::diagonal);
    EXPECT_NEAR(std::prev(words)->rect.centre().x, words->rect.centre().x, 1);
    EXPECT_EQ(list.find("mark:synced:orders/0@broker-1")->name, "nothing is synced yet");
}

TEST(DiskPicture, of_hundreds_of_segments_the_first_and_the_last_stand_alone) {
    Shown shown;
    const DiskView view = log_of(1'000'000, 2'500, 1'000'000);
    ASSERT_EQ(view.segments.size(), 400u);
    const DrawList list = shown.picture(&view);
    EXPECT_NE(list.find("button:disk-segment-0"), nullptr);
    EXPECT_NE(list.find("button:disk-segment-997500"), nullptr);
    EXPECT_LT(list.items.size(), 400u);
    const auto boxes = std::ranges::count_if(list.entities, [](const Entity& one) {
        return one.id.starts_with("button:disk-segment-");
    });
    EXPECT_LE(boxes, 10);
}

TEST(DiskPicture, nothing_leaves_the_picture_whatever_its_size) {
    Shown shown;
    DiskView long_log = log_of(100'000, 1'000, 99'990);
    long_log.samples.push_back({.time = core::Instant{1'000'000'000}, .written_bytes = 4096});
    const DiskView short_log = log_of(3, 1'000, 0);
    const DiskView none;
    for (const DiskView* view :
         std::initializer_list<const DiskView*>{&long_log, &short_log, &none, nullptr})
        for (const Size size :
             {Size{1920, 1080}, {1280, 500}, {1280, 298}, {639, 478}, {240, 120}, {60, 60}, {0, 1}})
            for (const char* language : {"en", "zh"})
                for (const Item& item : shown.picture(view, size, language).items) {
                    if (item.kind != Item::Kind::text || size.width < 240) continue;
                    EXPECT_TRUE(has_glyphs(item.text, item.style.face)) << item.text;
                    EXPECT_LE(item.rect.x + text_width(item.text, item.style), size.width + 1)
                        << size.width << ": " << item.text;
                }
}

TEST(DiskPicture, sizes_are_said_in_three_digits_or_less) {
    EXPECT_EQ(bytes_text(510), "510 B");
    EXPECT_EQ(bytes_text(1'234), "1.2 KB");
    EXPECT_EQ(bytes_text(999'600), "1.0 MB");
    EXPECT_EQ(bytes_text(500'000'000), "500 MB");
}

}  // namespace
}  // namespace brokerscope::sim::scene
