// Nothing flashes more than three times a second at the ordinary pace: it could harm people with
// photosensitive epilepsy (WCAG 2.3.1), and it keeps everybody from reading.

#include "gui/engine/playback.h"

#include "sim/picture/stage/stage.h"
#include "tests/gui/support/recordings.h"

#include <gtest/gtest.h>

#include <deque>
#include <map>
#include <string>

namespace brokerscope::gui {
namespace {

using sim::scene::Colour;
using sim::scene::DrawList;
using sim::scene::Item;

/// Follows each thing's colour, and whether each of its texts is there, from picture to picture.
class Watcher {
public:
    void see(double now, const DrawList& list) {
        std::map<std::string, Colour> seen;
        std::map<std::string, double> areas;
        for (const Item& item : list.items) {
            if (item.entity < 0) continue;
            const std::string& id = list.entities[static_cast<std::size_t>(item.entity)].id;
            if (item.kind == Item::Kind::text) {
                seen[id + ": " + item.text] = item.style.colour;
                continue;
            }
            const double area = item.rect.width * item.rect.height;
            if (item.fill.colour.alpha == 0 || area < areas[id]) continue;
            areas[id] = area;
            seen[id] = item.fill.colour;
        }
        for (auto& [what, thing] : things_)
            if (!seen.contains(what)) thing.become(now, sim::scene::transparent);
        for (const auto& [what, colour] : seen) {
            Thing& thing = things_[what];
            thing.become(now, colour);
            EXPECT_LE(thing.flashes.size(), 3u) << what << " at " << now << " s";
        }
    }

private:
    struct Thing {
        Colour before = sim::scene::transparent;
        Colour colour = sim::scene::transparent;
        std::deque<double> flashes;  ///< of the last second: away and back again

        void become(double now, Colour next) {
            while (!flashes.empty() && flashes.front() <= now - 1) flashes.pop_front();
            if (next == colour) return;
            if (next == before && next != sim::scene::transparent) flashes.push_back(now);
            before = colour;
            colour = next;
        }
    };
    std::map<std::string, Thing> things_;
};

class Flashing : public testing::TestWithParam<const char*> {};

TEST_P(Flashing, is_never_seen_at_the_ordinary_pace) {
    constexpr int frames_a_second = 30;
    constexpr int seconds = 30;
    Playback playback(tests::recorded(GetParam()));
    playback.setTimer(false);
    playback.play();
    Watcher stage;
    Watcher logs;
    for (int frame = 0; frame < seconds * frames_a_second && playback.playing(); ++frame) {
        playback.advance(1.0 / frames_a_second);
        const double now = static_cast<double>(frame) / frames_a_second;
        const sim::scene::Theme& theme = sim::scene::light_theme();
        const sim::scene::Moment moment = playback.moment();
        stage.see(now, sim::stage::draw(moment, {theme, "en", {1280, 480}, {}, {}, {}}));
        logs.see(now, sim::stage::draw(moment, {theme, "en", {1280, 320}, {}, {}, {}},
                                       {.zoom = "orders/0"}));
    }
}

INSTANTIATE_TEST_SUITE_P(Library, Flashing,
                         testing::Values("dup-lost-response", "flow-peak-shaving",
                                         "group-rebalance-storm", "repl-unclean-election"));

}  // namespace
}  // namespace brokerscope::gui
