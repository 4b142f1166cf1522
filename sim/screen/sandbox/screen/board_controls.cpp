// The stage, and the sandbox's controls that stand on it. See pad.h.

#include "sim/picture/stage/board/board.h"
#include "sim/picture/stage/close_ups/close_ups.h"
#include "sim/screen/sandbox/screen/pad.h"

namespace brokerscope::sim::sandbox {
namespace {

constexpr double send_height = 38;
constexpr double controllers_width = 158;

/// Tabs, if there are several.
void draw_topics(Pad& pad, Rect line, bool is_upright) {
    const std::vector<Topic>& topics = pad.sandbox.deployment().topics();
    for (std::size_t i = 0; topics.size() > 1 && i < topics.size(); ++i) {
        const Button tab{
            .id = fmt::format("topic:{}", i),
            .text = topics[i].name,
            .look = &topics[i] == &pad.topic ? Button::Look::chosen : Button::Look::flat};
        const double width =
            is_upright ? line.width / static_cast<double>(topics.size()) : pad.width_of(tab);
        pad.button({line.x, line.y, width, line.height}, tab);
        line.x += width;
    }
}

void draw_stepper(Pad& pad, Rect rect, const std::string& id, const std::string& name) {
    if (pad.state.shows_all_controls) pad.stepper(rect, id, name, name);
}

void draw_counts(Pad& pad, Rect line, const stage::Board& board) {
    draw_stepper(pad, {line.x, line.y, 140, 30}, "topics", pad.say("Topics"));
    draw_stepper(pad, {line.right() - 130, line.y, 130, 30}, "groups", pad.say("Groups"));
    draw_stepper(
        pad,
        {board.foot.x - controllers_width, board.foot.y, controllers_width - 10, board.foot.height},
        "controllers", pad.say("Controllers"));
}

void draw_send_buttons(Pad& pad, const stage::Board& board) {
    for (const stage::Box& box : board.producers) {
        if (box.foot == 0) continue;
        const Rect place{box.rect.x + 8, box.rect.bottom() - send_height, box.rect.width - 16, 32};
        const std::string name = pad.say("Send a record");
        if (const std::string condition = pad.condition(box.node); !condition.empty())
            pad.centered_badge(place.centre(), 140, {condition});
        else if (!pad.state.tool)
            pad.button(place, {.id = "send:" + box.node,
                               .text = place.width > 104 ? name : pad.say("Send"),
                               .name = name});
    }
}

/// `is_compact`: the key and the value share a row, and their buttons do not show them.
void draw_producer_controls(Pad& pad, Point at, double width, bool is_compact) {
    const ViewState& state = pad.state;
    if (!state.shows_all_controls) return;
    const std::string key = state.key.empty() ? pad.say("No key…") : pad.say("Key: {}…", state.key);
    const std::string value =
        state.value.empty() ? pad.say("Value…") : pad.say("Value: {}…", state.value);
    if (is_compact) {
        pad.button_row({at.x, at.y, width, 32},
                       {{.id = "key", .text = pad.say("Key…"), .name = key},
                        {.id = "value", .text = pad.say("Value…"), .name = value}});
    } else {
        pad.button({at.x, at.y, width, 32}, {"key", key});
        at.y += 38;
        pad.button({at.x, at.y, width, 32}, {"value", value});
    }
    draw_stepper(pad, {at.x, at.y + 38, width, 30}, "producers", pad.say("Producers"));
}

Button zoom_out_button(const Pad& pad) { return {"zoom-out", pad.say("All partitions")}; }

void draw_level_board(Pad& pad, stage::Pad& marks, Rect area) {
    const bool has_all = pad.state.shows_all_controls;
    const Rect line{area.x, area.y, area.width, 30};
    const double tabs = pad.sandbox.deployment().topics().size() == 1 ? 4 : pad.zoom ? 38 : 26;
    const bool is_compact =
        area.height < 150 + static_cast<double>(pad.topic.producers.size()) * 200;
    const stage::Reserved reserved{send_height,
                                   !has_all     ? 0.0
                                   : is_compact ? 76.0
                                                : 114.0,
                                   has_all ? controllers_width : 0, 30};
    stage::Board board = stage::fill_board(marks, reserved);
    stage::lay_out(marks, board, {area.x, area.y + tabs, area.width, area.height - tabs}, reserved);
    pad.has_bars = !board.has_cards;
    stage::draw_board(marks, board);
    draw_topics(pad, {line.x + (has_all ? 150 : 0), line.y, line.width, line.height}, false);
    if (pad.zoom) pad.button({board.labels.x, board.labels.y - 34, 110, 30}, zoom_out_button(pad));
    draw_send_buttons(pad, board);
    Rect taken{area.x, area.centre().y, 140, 0};
    for (const stage::Box& box : board.producers)
        taken = {area.x, std::max(taken.y, box.rect.bottom()),
                 std::max(taken.width, box.rect.width), 0};
    draw_producer_controls(pad, {area.x, taken.y + 6}, taken.width, is_compact);
    draw_counts(pad, line, board);
}

}  // namespace

void draw_board(Pad& pad, Rect area) {
    stage::Pad marks(pad.list, pad.theme, pad.source);
    if (!stage::draw_close_up(marks, area)) draw_level_board(pad, marks, area);
    if (pad.state.stage.is_menu_open) stage::draw_layer_menu(marks, area);
}

double stack_board(Pad& pad, Rect area) {
    const bool has_all = pad.state.shows_all_controls;
    stage::Pad marks(pad.list, pad.theme, pad.source);
    const stage::Reserved reserved{send_height, has_all ? 146.0 : 0,
                                   has_all ? controllers_width : 0};
    stage::Board board = stage::fill_board(marks, reserved);
    area.height = stage::least_size(marks, board, true).height + 16;
    double y = area.bottom() + 8;
    if (stage::draw_close_up(marks, area)) return y;
    stage::lay_out_upright(marks, board, area, reserved);
    stage::draw_board(marks, board);
    if (pad.zoom)
        pad.button({area.right() - 110, board.logs.bottom(), 110, 29}, zoom_out_button(pad));
    draw_send_buttons(pad, board);
    draw_producer_controls(pad, {area.right() - 140, area.y}, 140, true);
    draw_counts(pad, {area.x, y, area.width, 30}, board);
    y += has_all ? 38 : 0;
    draw_topics(pad, {area.x, y, area.width, 34}, true);
    return y + (pad.sandbox.deployment().topics().size() > 1 ? 42 : 0);
}

double stack_layer_menu(Pad& pad, Rect area) {
    if (!pad.state.stage.is_menu_open) return area.y;
    stage::Pad marks(pad.list, pad.theme, pad.source);
    return stage::draw_layer_menu(marks, area) + 8;
}

}  // namespace brokerscope::sim::sandbox
