// The controllers. In a quorum, each shows its role and epoch. See stage.h.

#include "sim/tell/scene/cards.h"
#include "sim/tell/scene/stage_parts.h"
#include "sim/tell/scene/text_metrics.h"
#include "sim/tell/scene/voter_words.h"

#include <fmt/format.h>
#include <algorithm>

namespace brokerscope::sim::scene {

namespace {

void draw_voter(StageParts& parts, const StagePlace& place) {
    const Theme& theme = parts.theme();
    const NodeView* node = parts.node(place.node);
    const bool down = is_down(node);
    const bool is_active = !down && node == parts.moment.view.active_controller();
    const Rect words = place.rect.inset(parts.layout.small * 0.25);
    TextStyle style = parts.centred(parts.small(theme.ink));
    const std::string state =
        down || node->state == ProcessState::paused
            ? state_within(parts, node, style, words.width)
            : parts.fill({"{}, epoch {}", "{}，epoch {}"},
                         {std::string(parts.say(voter_words(*node, parts.moment.view))),
                          fmt::to_string(std::max(node->quorum_epoch.value, 0))});
    parts.sketch.begin(EntityKind::node, fmt::format("node:{}", place.node), place.rect, place.node,
                       fmt::format("{}, {}{}", parts.say({"controller", "控制器"}), state,
                                   isolation_in_words(parts, place.node)));
    const Colour ground = parts.node_card(place.rect, down);
    if (down) style.colour = ink_on(ground, theme);
    const Rect upper{words.x, words.y, words.width, words.height / 2};
    const Rect lower{words.x, upper.bottom(), words.width, upper.height};
    parts.sketch.text(upper, place.node, parts.shrunk(place.node, parts.bold(style), words.width));
    parts.sketch.text(lower, state,
                      parts.shrunk(state, is_active ? parts.bold(style) : style, words.width));
    const double size = parts.layout.small;
    if (is_active)
        draw_crown(parts.sketch,
                   {place.rect.centre().x - size * 0.6, place.rect.y - size * 0.95, size * 1.2,
                    size * 0.85},
                   theme.leader);
    parts.sketch.end();
    draw_isolation(parts, place);
}

void draw_only_controller(StageParts& parts, const StagePlace& place) {
    const Theme& theme = parts.theme();
    const NodeView* node = parts.node(place.node);
    const bool down = is_down(node);
    parts.sketch.begin(EntityKind::node, fmt::format("node:{}", place.node), place.rect, place.node,
                       fmt::format("{}, {}",
                                   down ? parts.say({"controller", "控制器"})
                                        : parts.say({"active controller", "当前控制器"}),
                                   state_in_words(parts, node)));
    const Colour ground = parts.node_card(place.rect, down);
    const TextStyle style = parts.centred(parts.small(down ? ink_on(ground, theme) : theme.quiet));
    const Rect words = place.rect.inset(parts.layout.small * 0.25);
    std::string title =
        down ? std::string(parts.say({"controller down", "控制器已停止"})) : place.node;
    if (text_width(title, parts.shrunk(title, style, words.width)) > words.width)
        title = place.node;
    parts.sketch.text(words, title, parts.shrunk(title, style, words.width));
    parts.sketch.end();
}

}  // namespace

void draw_controllers(StageParts& parts) {
    const bool is_quorum = parts.layout.count(StageRole::controller) > 1;
    for (const StagePlace& place : parts.layout.places)
        if (place.role == StageRole::controller)
            (is_quorum ? draw_voter : draw_only_controller)(parts, place);
}

}  // namespace brokerscope::sim::scene
