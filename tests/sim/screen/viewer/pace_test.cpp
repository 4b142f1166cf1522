// The pace at which a run plays.

#include "core/base/random.h"
#include "sim/screen/playback/playhead.h"
#include "tests/sim/screen/viewer/runs.h"
#include "tests/support/pipeline_scenario.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

using Pace = StoryClock::Pace;

constexpr double ordinary = 0.001 / 1.2;

core::Instant at_ms(std::int64_t ms) { return core::Instant{} + core::milliseconds(ms); }

std::vector<StoryClock::Activity> random_activities(core::RandomStream& random) {
    std::vector<StoryClock::Activity> activities;
    const std::uint64_t gap_max = random.below(2) == 0 ? 1'000'000 : 900'000'000;
    core::Instant time;
    for (std::uint64_t left = 1 + random.below(3000); left > 0; --left) {
        const core::Instant from =
            time + core::Duration{1 + static_cast<std::int64_t>(random.below(gap_max))};
        time = from + core::Duration{static_cast<std::int64_t>(random.below(2'000'000))};
        activities.push_back({from, time});
    }
    return activities;
}

TEST(StoryClock, keeps_its_limits_and_says_when_it_cannot_be_followed) {
    for (const std::uint64_t seed : test::property_seeds(200)) {
        SCOPED_TRACE(seed);
        auto random = core::RandomStream::named(seed, "story clock");
        const std::vector<StoryClock::Activity> activities = random_activities(random);
        const core::Instant end = activities.back().to;
        const auto any_time = [&] {
            return core::Instant{
                static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(end.ns)))};
        };
        std::vector<core::Instant> highlights(1 + random.below(100));
        std::ranges::generate(highlights, any_time);
        const core::Instant problem = highlights.front();
        const StoryClock clock({{}, ordinary, activities, highlights, {{problem, 25}, {end, 35}}});
        EXPECT_LE(clock.seconds_at(problem), 25.001);
        EXPECT_LE(clock.seconds_at(end), 60.001);
        EXPECT_LT(clock.rate_at(problem), ordinary * 1.1) << "it slows down for the problem";
        for (int i = 0; i < 100; ++i) {
            const core::Instant time = any_time();
            EXPECT_NEAR(in_seconds(clock.time_at(clock.seconds_at(time)) - time), 0, 1e-6);
            EXPECT_TRUE(clock.pace_at(time) == Pace::skipping ||
                        clock.rate_at(time) <= ordinary * 3.1);
        }
    }
}

TEST(StoryClock, does_not_hurry_a_short_story) {
    const std::vector<StoryClock::Activity> activities{{at_ms(0), at_ms(3)},
                                                       {at_ms(500), at_ms(503)}};
    const StoryClock clock({{}, ordinary, activities, {at_ms(502)}, {{at_ms(503), 25}}});
    EXPECT_NEAR(clock.seconds_at(at_ms(3)), 3.6, 1e-6);
    EXPECT_NEAR(clock.seconds_at(at_ms(500)), 4.2, 1e-6);
    EXPECT_EQ(clock.pace_at(at_ms(100)), Pace::skipping);
    EXPECT_EQ(clock.pace_at(at_ms(502)), Pace::slow);
}

TEST(Playing, depends_neither_on_the_frames_nor_on_where_it_began) {
    const RunPtr run = library_run("flow-peak-shaving");
    const auto after = [&](core::Instant from, int frames, double seconds) {
        Playhead playhead(run);
        playhead.set_landmarks({at_ms(9000)});
        playhead.seek(from);
        playhead.play();
        for (int i = 0; i < frames; ++i) playhead.advance(seconds / frames);
        return playhead.time();
    };
    const core::Instant whole = after({}, 1, 20);
    EXPECT_GT(whole, at_ms(1000));
    EXPECT_NEAR(in_seconds(after({}, 1200, 20) - whole), 0, 1e-3);
    EXPECT_NEAR(in_seconds(after(after({}, 1, 8), 360, 12) - whole), 0, 1e-3);
}

TEST(Playing, in_real_time_is_uniform) {
    Playhead playhead(library_run("flow-peak-shaving"));
    playhead.set_landmarks({at_ms(1500)});
    playhead.set_real_time(true);
    playhead.slower();
    playhead.play();
    for (int frame = 1; frame <= 40; ++frame) {
        playhead.advance(0.1);
        EXPECT_EQ(playhead.time(), at_ms(std::int64_t{50} * frame));
        EXPECT_FALSE(playhead.skipping() || playhead.in_slow_motion());
    }
}

}  // namespace
}  // namespace brokerscope::sim
