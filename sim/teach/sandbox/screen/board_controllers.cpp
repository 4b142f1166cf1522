// The controllers, in a row below the brokers. See board.h.

#include "sim/teach/sandbox/screen/board.h"
#include "sim/tell/scene/voter_words.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

constexpr double stepper_width = 148;
constexpr double gap = 10;

void draw_controller(Pad& pad, Rect rect, int number) {
    const std::string name = controller_name(number);
    const NodeView* node = pad.run.node(name);
    const bool is_voter = node != nullptr && node->voter;
    const bool is_active = is_voter && node == pad.run.view().active_controller();
    std::string state = pad.condition(name);
    std::string epoch;
    if (state.empty() && is_voter) {
        const scene::Bilingual role = scene::voter_words(*node, pad.run.view());
        state = pad.say(role.en, role.zh);
        epoch = pad.say(", epoch {}", "，epoch {}", node->quorum_epoch.value);
    }
    if (!state.empty()) state = pad.say(": {}", "：{}", state);
    pad.node_card(rect, name);
    if (is_active) {
        scene::draw_crown(pad.sketch, {rect.x + 7, rect.centre().y - 5.5, 14, 11}, pad.theme.ink);
        rect = {rect.x + 18, rect.y, rect.width - 18, rect.height};
    }
    const scene::TextStyle style =
        is_active ? pad.bold(14, Align::centre) : pad.quiet(14, Align::centre);
    const std::string digit = fmt::to_string(number);
    const std::string text =
        first_that_fits({pad.node(name) + state + epoch, digit + state + epoch, digit + state},
                        style, rect.width - 6);
    pad.sketch.text(rect, text.empty() ? digit : text, style);
}

}  // namespace

void draw_controllers(Pad& pad, Rect area) {
    const std::string name = pad.say("Controllers", "控制器");
    const double lead = pad.state.shows_all_controls ? stepper_width + gap : 0;
    if (lead > 0)
        pad.stepper({area.x, area.y, stepper_width, area.height}, "controllers", name, name);
    const int count = pad.sandbox.deployment().controllers();
    const double pitch = std::min((area.width - lead + gap) / count, count == 1 ? 190.0 : 260.0);
    for (int i = 0; i < count; ++i)
        draw_controller(pad, {area.x + lead + i * pitch, area.y, pitch - gap, area.height}, i + 1);
}

}  // namespace brokerscope::sim::sandbox
