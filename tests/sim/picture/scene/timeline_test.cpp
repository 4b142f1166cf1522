// The timeline as a picture: it ends at the horizon, crowded marks are one, points are instants.

#include "sim/picture/scene/timeline/timeline.h"
#include "core/base/random.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

namespace brokerscope::sim::scene {
namespace {

constexpr core::Instant at(std::int64_t ms) { return core::Instant{ms * 1'000'000}; }

TimelineMark mark(std::uint64_t event, std::int64_t ms, MarkKind kind) {
    return {.event = trace::EventId{event}, .time = at(ms), .kind = kind};
}

const Look& look() {
    static const Look one{.theme = light_theme(), .size = {1280, 100}};
    return one;
}

TEST(Timeline, marks_behind_the_horizon_leave_no_trace) {
    TimelineState seen{.horizon = at(500), .cursor = at(500)};
    seen.marks = {mark(7, 100, MarkKind::fault)};
    TimelineState all = seen;
    all.marks.push_back(mark(8, 501, MarkKind::violation));
    EXPECT_EQ(timeline(seen, look()), timeline(all, look()));
    EXPECT_NE(timeline(all, look()).find("event:7"), nullptr);
}

TEST(Timeline, crowded_marks_are_one_sign_and_the_gravest_shows) {
    TimelineState state{.horizon = at(10'000), .cursor = at(10'000)};
    state.marks = {mark(1, 4000, MarkKind::retry), mark(2, 4001, MarkKind::violation),
                   mark(3, 4002, MarkKind::loss), mark(4, 9000, MarkKind::election)};
    const DrawList list = timeline(state, look());
    ASSERT_NE(list.find("event:2"), nullptr);
    EXPECT_EQ(list.find("event:1"), nullptr);
    EXPECT_NE(list.find("event:2")->name.find("(+2)"), std::string::npos);
    EXPECT_NE(list.find("event:2")->description.find("4.002 s message lost"), std::string::npos);
    EXPECT_NE(list.find("event:4"), nullptr);
}

TEST(Timeline, a_point_is_an_instant_between_start_and_horizon) {
    const TimelineState state{.horizon = at(800), .cursor = at(400)};
    EXPECT_EQ(time_at(state, 0), at(0));
    EXPECT_EQ(time_at(state, 1), at(800));
    EXPECT_EQ(time_at(state, 0.5), at(400));
}

TEST(Timeline, a_bar_has_its_label_and_a_handle_only_where_it_may_be_moved) {
    TimelineState state{.horizon = at(800), .cursor = at(0)};
    state.marks = {{.time = at(200), .label = "billing crashed", .until = at(600), .faults = {3}}};
    EXPECT_EQ(timeline(state, look()).find("fault-end:3"), nullptr);
    state.may_move_ends = true;
    const DrawList list = timeline(state, look());
    const Rect axis = list.find("time")->bounds;
    EXPECT_NEAR(list.find("fault-end:3")->bounds.centre().x, axis.x + (0.75 * axis.width), 1);
    EXPECT_TRUE(std::ranges::contains(list.items, "billing crashed", &Item::text));
}

TEST(Timeline, a_label_is_not_written_on_the_bar_of_another_fault) {
    for (const std::int64_t first_end : {310, 600}) {
        TimelineState state{.horizon = at(800), .cursor = at(0)};
        state.marks = {{.time = at(300), .label = "Network partition", .until = at(first_end)},
                       {.time = at(320), .label = "broker-2 crashed", .until = at(620)}};
        const DrawList list = timeline(state, look());
        const Rect axis = list.find("time")->bounds;
        const auto label = std::ranges::find(list.items, "Network partition", &Item::text);
        ASSERT_NE(label, list.items.end());
        EXPECT_LT(label->rect.right(), axis.x + (0.4 * axis.width));
    }
}

TEST(Timeline, no_text_covers_another_however_crowded_it_is) {
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        auto random = core::RandomStream::named(seed, "timeline");
        TimelineState state{.horizon = at(10'000), .cursor = at(5000), .may_move_ends = true};
        for (std::uint64_t i = 1; i <= 12; ++i) {
            TimelineMark& one =
                state.marks.emplace_back(mark(i, static_cast<std::int64_t>(random.below(9000)),
                                              static_cast<MarkKind>(random.below(12))));
            if (one.kind == MarkKind::fault) one.until = one.time + core::milliseconds(900);
        }
        const double width = 240 + static_cast<double>(random.below(1600));
        std::vector<Rect> texts;
        for (const Item& item :
             timeline(state, {.theme = light_theme(), .size = {width, 44}}).items) {
            if (item.text.size() < 2) continue;
            for (const Rect& other : texts)
                EXPECT_FALSE(other.intersects(item.rect)) << item.text << ", seed " << seed;
            texts.push_back(item.rect);
        }
    }
}

TEST(Timeline, clocks_have_three_digits) {
    EXPECT_EQ(clock_text(at(0)), "0.000 s");
    EXPECT_EQ(clock_text(at(12'345)), "12.345 s");
    EXPECT_EQ(clock_text(at(3'662'345)), "61:02.345");
}

}  // namespace
}  // namespace brokerscope::sim::scene
