// Played frame by frame, nothing on the stage jumps, and nothing covers a name.

#include "sim/screen/sandbox/controls/controls.h"
#include "sim/screen/viewer/viewer.h"
#include "tests/sim/screen/viewer/frames.h"
#include "tests/sim/screen/viewer/runs.h"

#include <gmock/gmock.h>

namespace brokerscope::sim {
namespace {

using scene::DrawList;
using testing::IsEmpty;

constexpr scene::Size stage_size{1366, 604};
/// Pixels between two frames, in a picture of that size.
constexpr double way_max = 23;

struct PlayedRun {
    explicit PlayedRun(const RunPtr& run) : playhead(run) {
        viewer.set_document(true);
        std::vector<core::Instant> times;
        for (const Harm& harm : run->harms()) times.push_back(harm.time);
        playhead.set_landmarks(times);
    }
    DrawList picture(bool is_animated) {
        return viewer.draw(View::stage,
                           {.run = playhead, .has_controls = true, .is_animated = is_animated},
                           {scene::light_theme(), "en", stage_size});
    }
    DrawList play(double seconds, int frames) {
        DrawList frame = picture(true);
        playhead.play();
        for (int i = 0; i < frames; ++i) {
            playhead.advance(seconds / frames);
            frame = picture(true);
        }
        return frame;
    }

    Playhead playhead;
    Viewer viewer;
};

std::set<std::string> names_in(const scenario::Scenario& story) {
    std::set<std::string> names;
    for (const std::string& node : story.node_ids()) names.insert(node);
    for (const scenario::Topic& topic : story.cluster.topics)
        for (int i = 0; i < topic.partitions; ++i)
            names.insert(fmt::format("{}/{}", topic.name, i));
    return names;
}

class LibraryMotion : public testing::TestWithParam<const char*> {};

TEST_P(LibraryMotion, nothing_jumps_and_nothing_covers_a_name) {
    PlayedRun run(library_run(GetParam()));
    const std::set<std::string> names = names_in(run.playhead.recording().scenario());
    FrameWatcher watcher;
    watcher.longest_way(run.picture(true));
    run.playhead.play();
    int moves = 0;
    std::vector<scene::Sprite> before;
    for (int frame = 0; run.playhead.is_moving(); ++frame) {
        ASSERT_LT(frame, 65 * 60) << "it never comes to rest";
        run.playhead.advance(frame_seconds);
        const DrawList shown = run.picture(true);
        const double way = watcher.longest_way(shown);
        if (run.playhead.playing()) {
            ASSERT_THAT(cards_off_their_trails(shown, scene::light_theme().panel), IsEmpty());
        }
        ASSERT_LE(way, way_max) << "at " << run.playhead.time().ns;
        moves += std::exchange(before, shown.sprites) != shown.sprites ? 1 : 0;
        if (frame % 12 != 0) continue;
        const DrawList still = run.picture(false);
        ASSERT_THAT(things_without_identity(still), IsEmpty());
        ASSERT_THAT(coverings(still, names), IsEmpty()) << "at " << run.playhead.time().ns;
    }
    EXPECT_GT(moves, 100);
    EXPECT_EQ(run.picture(true).items, run.picture(false).items);
}

INSTANTIATE_TEST_SUITE_P(
    Scenarios, LibraryMotion,
    testing::Values("life-of-a-record", "group-basics", "order-by-key", "retention-replay",
                    "loss-acks0", "loss-acks1-crash", "loss-commit-before-process",
                    "dup-lost-response", "dup-crash-before-commit", "order-retry-inflight",
                    "order-consumer-workers", "repl-unclean-election", "repl-kip101-divergence",
                    "reassign-partition", "kraft-controller-failover", "group-rolling-restart",
                    "group-zombie-gc", "share-lock-expires", "txn-basics", "disk-power-all"),
    [](const auto& one) {
        std::string name = one.param;
        std::ranges::replace(name, '-', '_');
        return name;
    });

void expect_same_frame(const DrawList& a, const DrawList& b) {
    ASSERT_EQ(a.sprites.size(), b.sprites.size());
    for (std::size_t i = 0; i < a.sprites.size(); ++i) {
        EXPECT_EQ(a.sprites[i].id, b.sprites[i].id);
        EXPECT_LT(way_between(a.sprites[i].rect.centre(), b.sprites[i].rect.centre()), 0.5);
        EXPECT_NEAR(a.sprites[i].opacity, b.sprites[i].opacity, 0.02);
    }
}

TEST(Motion, a_frame_depends_neither_on_the_frame_rate_nor_on_where_playing_began) {
    const RunPtr recording = library_run("dup-lost-response");
    for (const double seconds : {5.02, 9.33, 14.08}) {
        PlayedRun smooth(recording);
        PlayedRun coarse(recording);
        PlayedRun rewound(recording);
        smooth.play(seconds - 2.5, 300);
        rewound.playhead.to_end();
        rewound.playhead.seek(smooth.playhead.position());
        const DrawList frame = smooth.play(2.5, 150);
        EXPECT_NE(frame.items, smooth.picture(false).items);
        expect_same_frame(frame, coarse.play(seconds, 77));
        expect_same_frame(frame, rewound.play(2.5, 63));
    }
}

TEST(Motion, a_seek_and_reduced_motion_show_the_still) {
    PlayedRun run(library_run("dup-lost-response"));
    run.play(5, 100);
    run.playhead.step_forward();
    EXPECT_FALSE(run.playhead.is_moving());
    EXPECT_EQ(run.picture(true).items, run.picture(false).items);
    run.playhead.set_reduced_motion(true);
    const DrawList frame = run.play(3, 60);
    EXPECT_EQ(frame.items, run.picture(false).items);
}

struct PlayedSandbox {
    static constexpr scene::Size size{stage_size.width, stage_size.height - 174};
    PlayedSandbox() { controls.set_preferences({.follows_story = true}); }
    DrawList still() const { return controls.picture({scene::light_theme(), "en", size}); }
    /// Calls `look` with each frame.
    void play(double seconds, const std::function<void(const DrawList&)>& look = {}) {
        const std::set<std::string> names =
            names_in(controls.sandbox().run().recording().scenario());
        for (int i = 0; i < seconds * 60; ++i) {
            controls.advance(frame_seconds);
            controls.take_inquiry("en");  // until a host does, the screen asks for more frames
            const DrawList frame = controls.picture({scene::light_theme(), "en", size}, true);
            ASSERT_LE(watcher.longest_way(frame), way_max) << controls.sandbox().now().ns;
            if (look) look(frame);
            if (i % 12 != 0) continue;
            ASSERT_THAT(things_without_identity(still()), IsEmpty());
            ASSERT_THAT(coverings(still(), names), IsEmpty()) << controls.sandbox().now().ns;
        }
    }
    void use(const std::string& tool, const std::string& node) {
        controls.press("button:" + tool);
        play(0.5);
        controls.press("node:" + node);
    }

    sandbox::Controls controls;
    FrameWatcher watcher;
};

TEST(SandboxMotion, nothing_jumps_through_faults_elections_and_rebalances) {
    PlayedSandbox sandbox;
    sandbox.play(10);
    for (const auto& [tool, node] : {std::pair("drop-response", "producer-1"),
                                     {"drop-request", "broker-2"},
                                     {"crash", "broker-1"},
                                     {"restart", "broker-1"},
                                     {"crash", "consumer-1"},
                                     {"restart", "consumer-1"},
                                     {"isolate", "broker-2"}}) {
        sandbox.use(tool, node);
        sandbox.play(22);
    }
    sandbox.controls.press("button:play");
    sandbox.play(2);
    EXPECT_FALSE(sandbox.controls.status().is_moving);
}

std::vector<scene::Point> places_of(const DrawList& frame, const std::string& label,
                                    scene::Rect within) {
    std::vector<scene::Point> places;
    for (const scene::Item& item : frame.items)
        if (item.text == label && item.style.bold && item.style.colour.alpha > 0 &&
            within.contains(item.rect.centre()))
            places.push_back(item.rect.centre());
    return places;
}

TEST(SandboxMotion, a_card_is_in_its_log_before_its_ack_leaves_and_is_never_out_of_sight) {
    for (const bool is_real_time : {false, true}) {
        PlayedSandbox sandbox;
        sandbox.controls.set_preferences({.follows_story = !is_real_time});
        sandbox.play(0.1);
        const scene::Rect board{0, 70, stage_size.width, 380};
        const scene::Rect producer = sandbox.still().find("node:producer-1")->bounds;
        const scene::Rect consumer = sandbox.still().find("node:consumer-1")->bounds;
        int acks = 0;
        bool has_left = false;
        sandbox.play(is_real_time ? 8 : 20, [&](const DrawList& frame) {
            ASSERT_THAT(cards_off_their_trails(frame, scene::light_theme().panel), IsEmpty());
            std::vector<scene::Point> cards = places_of(frame, "#15", board);
            std::erase_if(cards, [&](scene::Point at) { return producer.contains(at); });
            ASSERT_TRUE(!has_left || !cards.empty()) << sandbox.controls.sandbox().now().ns;
            has_left |= !cards.empty();
            if (!std::ranges::contains(frame.items, "ack #15", &scene::Item::text) || ++acks > 1)
                return;
            const auto resting = places_of(sandbox.still(), "#15", board);
            EXPECT_TRUE(std::ranges::any_of(cards, [&](scene::Point at) {
                return std::ranges::any_of(resting, [&](scene::Point rest) {
                    return !consumer.contains(rest) && way_between(at, rest) <= 40;
                });
            }));
        });
        EXPECT_GT(acks, 0);
    }
}

TEST(Motion, records_that_wait_behind_a_rejected_one_stay_in_sight) {
    PlayedRun run(library_run("order-retry-inflight"));
    const scene::Rect shop = run.picture(false).find("node:shop")->bounds;
    const scene::Rect rest{shop.right(), 70, stage_size.width, stage_size.height};
    std::set<std::string> on_their_way;
    bool is_rejected = false;
    for (run.playhead.play(); run.playhead.playing(); run.playhead.advance(frame_seconds)) {
        const DrawList frame = run.picture(true);
        is_rejected |= std::ranges::contains(frame.items, "#2 rejected", &scene::Item::text);
        for (const std::string label : {"#3", "#4", "#5"})
            if (!places_of(frame, label, rest).empty())
                on_their_way.insert(label);
            else
                ASSERT_FALSE(on_their_way.contains(label)) << label << run.playhead.time().ns;
    }
    EXPECT_EQ(on_their_way.size(), 3U);
    EXPECT_TRUE(is_rejected);
}

TEST(SandboxMotion, the_log_of_a_crashed_broker_stands_still) {
    PlayedSandbox sandbox;
    sandbox.play(60);
    sandbox.use("crash", "broker-2");
    sandbox.play(3);
    const auto cards = [&] {
        const DrawList still = sandbox.still();
        std::vector<std::pair<std::string, double>> all;
        for (const scene::Entity& one : still.entities)
            if (one.id.contains("@broker-2#")) all.emplace_back(one.name, one.bounds.x);
        return all;
    };
    const auto at_first = cards();
    EXPECT_GT(at_first.size(), 10);
    sandbox.play(60);
    EXPECT_EQ(cards(), at_first);
}

}  // namespace
}  // namespace brokerscope::sim
