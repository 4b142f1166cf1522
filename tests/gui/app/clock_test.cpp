// Time in the window: it passes only while the world plays, and the pace is said beside it.

#include "sim/picture/scene/timeline/timeline.h"
#include "tests/gui/support/scripted_window.h"

#include <QLabel>

#include <algorithm>
#include <map>
#include <optional>
#include <string>

namespace brokerscope::tests {

namespace {

using namespace Qt::StringLiterals;

class Clock : public testing::Test, protected ScriptedWindow {
protected:
    Clock() { lines({"open dup-lost-response", "wait idle", "key Home"}); }
    /// What the clock over the timeline says.
    std::string clock() {
        const std::string now = sim::scene::clock_text(workspace.playback()->time());
        const auto& items = window.findChild<gui::Canvas*>(u"timeline"_s)->list().items;
        const bool said = std::ranges::any_of(
            items, [&](const sim::scene::Item& item) { return item.text == now; });
        return said ? now : "nothing";
    }
    QString pace() {
        return gui::toQt(window.timeline().canvas().list().find("button:speed")->name);
    }
};

TEST_F(Clock, moves_only_while_the_world_plays) {
    line(u"key Home"_s);
    const std::string before = clock();
    EXPECT_EQ(before, "0.000 s");
    line(u"wait 2s"_s);
    EXPECT_EQ(clock(), before);
    lines({"key Space", "wait 2s"});
    const std::string later = clock();
    EXPECT_NE(later, before);
    lines({"key Space", "wait 2s"});
    EXPECT_EQ(clock(), later);
}

TEST_F(Clock, a_pause_lays_nothing_over_the_stage) {
    lines({"key Space", "wait 3s"});
    const sim::scene::DrawList moving = window.world().stage().list();
    line(u"key Space"_s);
    const sim::scene::DrawList& paused = window.world().stage().list();
    EXPECT_EQ(paused.entities, moving.entities);
    // Cards come to rest, but nothing new appears.
    for (const sim::scene::Item& item : paused.items)
        EXPECT_GT(std::ranges::count(moving.items, item.text, &sim::scene::Item::text), 0)
            << item.text;
}

TEST_F(Clock, says_its_pace_and_a_key_doubles_it) {
    EXPECT_EQ(pace(), u"Speed 1×"_s);
    line(u"key ]"_s);
    EXPECT_EQ(pace(), u"Speed 2×"_s);
    line(u"key \\"_s);
    EXPECT_EQ(pace(), u"Speed 1×"_s);
}

TEST_F(Clock, one_hop_takes_as_long_as_it_says) {
    gui::Playback& playback = *workspace.playback();
    playback.set_landmarks({core::Instant{} + core::milliseconds(10)});  // no need to hurry
    line(u"key Space"_s);
    constexpr double frame = 1.0 / 60;
    // The first request with records: nothing has gone wrong yet.
    std::optional<sim::MessageView> request;
    while (playback.playing() && !request) {
        window.advance(frame);
        for (const sim::MessageView& one : playback.view().in_flight())
            if (one.message.api == core::ApiKey::produce) request = one;
    }
    ASSERT_TRUE(request);
    double seconds = 0;
    for (; playback.view().message(request->message.message) != nullptr; seconds += frame)
        window.advance(frame);
    EXPECT_NEAR(seconds, 1.2, 0.12);
}

TEST_F(Clock, says_when_it_is_slower_and_when_it_passes_over_a_gap) {
    line(u"key Space"_s);
    const auto until = [&](std::string_view words, bool there) {
        const auto is_said = [&] {
            const auto* said = window.timeline().canvas().list().find("mark:pace");
            return said != nullptr && said->name == words;
        };
        for (int frame = 0; frame < 60 * 120 && workspace.playback()->playing(); ++frame) {
            if (is_said() == there) return true;
            window.advance(1.0 / 60);
        }
        return is_said() == there;
    };
    EXPECT_TRUE(until("slow motion", true)) << "the answer is lost";
    EXPECT_TRUE(until("slow motion", false));
    EXPECT_TRUE(until("skipping", true)) << "the shop waits for half a second";
    EXPECT_TRUE(until("skipping", false));
}

TEST_F(Clock, a_hand_on_the_timeline_takes_the_picture_along) {
    line(u"key End"_s);
    gui::Playback& playback = *workspace.playback();
    gui::Canvas& timeline = window.timeline().canvas();
    gui::Canvas& stage = window.world().stage();
    int pictures = 0;
    QObject::connect(&stage, &gui::Canvas::repainted, &stage, [&] { ++pictures; });
    std::map<core::Instant, std::string> shown;
    const QRect ground = timeline.placeOf("time").toRect();
    gui::SimulatedInput hand;
    hand.press(timeline, ground.center());
    constexpr int moves = 20;
    for (int i = 0; i <= moves; ++i) {
        pictures = 0;
        const core::Instant before = playback.time();
        hand.move(timeline, {ground.left() + ground.width() * i / moves, ground.center().y()});
        QCoreApplication::processEvents();
        EXPECT_TRUE(pictures > 0 || playback.time() == before) << "move " << i;
        shown[playback.time()] = sim::scene::to_text(stage.list());
    }
    hand.release(timeline, ground.center());
    EXPECT_GT(shown.size(), moves / 2);
    line(u"key Home"_s);
    for (const auto& [time, picture] : shown) {
        playback.seek(time);
        EXPECT_EQ(sim::scene::to_text(stage.list()), picture) << time.ns;
    }
}

}  // namespace
}  // namespace brokerscope::tests
