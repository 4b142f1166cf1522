// The faults and the settings. The first screen has the few that a newcomer needs, and a button for
// the rest. See pad.h.

#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/screen/sandbox/screen/controls.h"
#include "sim/screen/sandbox/screen/pad.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

std::vector<Setting> first_settings(const Pad& pad) {
    const Settings& now = pad.topic.settings;
    const Group& group = pad.topic.groups[chosen_group(pad.topic, pad.state)];
    return {

        {"sending",
         pad.say("Send records"),
         now.sends_by_hand ? 1 : 0,
         {{"auto", pad.say("auto")}, {"by-hand", pad.say("by hand")}}},
        {"acks", "acks", static_cast<int>(now.acks), {{"0", "0"}, {"1", "1"}, {"all", "all"}}},
        {"min-isr", "min.insync.replicas", now.min_insync_replicas},
        {"brokers", pad.say("Brokers"), pad.sandbox.deployment().brokers(), {}, true},
        {"partitions", pad.say("Partitions"), now.partitions},
        {"consumers",
         pad.topic.groups.size() == 1 ? pad.say("Consumers") : pad.say("In {}", group.name),
         static_cast<int>(group.consumers.size())},
    };
}

std::vector<Setting> further_settings(const Pad& pad) {
    const Settings& now = pad.topic.settings;
    const std::vector<Choice> toggle{{"off", pad.say("off")}, {"on", pad.say("on")}};
    const bool is_share = now.is_share_group(chosen_group(pad.topic, pad.state));
    std::vector<Setting> all{
        {"idempotence", pad.say("Idempotence"), now.idempotence ? 1 : 0, toggle},
        {"replicas", pad.say("Replication factor"), now.replication_factor},
        {"group-type",
         pad.say("Group type"),
         is_share ? 1 : 0,
         {{"consumer", pad.say(msg("a group of them", "consumer"))}, {"share", pad.say("share")}}},
        {"commit",
         pad.say("Commit offsets"),
         static_cast<int>(now.commit),
         {{"auto", pad.say("auto")},
          {"before", pad.say(msg("before processing", "before"))},
          {"after", pad.say("after processing")}}},
        {"watermarks", pad.say("Show watermarks"),
         pad.source.shows(stage::Layer::watermarks) ? 1 : 0, toggle, true},
    };
    if (is_share) std::erase_if(all, [](const Setting& one) { return one.id == "commit"; });
    return all;
}

std::vector<Button> first_tools(const Pad& pad, bool with_icons) {
    std::vector<Button> buttons;
    for (const Tool tool : stage::first_tools) {
        buttons.push_back(button_of(tool, pad.state.tool, pad.language));
        if (!with_icons) buttons.back().icon = Icon::none;
    }
    return buttons;
}

std::vector<Button> further_tools(const Pad& pad) {
    std::vector<Button> buttons{button_of(Tool::pause, pad.state.tool, pad.language),
                                button_of(Tool::drop_request, pad.state.tool, pad.language)};
    buttons.push_back(button_of(Tool::other, pad.state.tool, pad.language));
    buttons.back().text = pad.say("Other");
    for (Button& button : buttons) button.icon = Icon::none;
    buttons.push_back({"layers", pad.say("Layers"), Icon::none,
                       pad.state.stage.is_menu_open ? Button::Look::chosen : Button::Look::plain});
    return buttons;
}

std::vector<Button> main_buttons(const Pad& pad) {
    return {{"more",
             pad.state.shows_all_controls ? pad.say("Fewer controls") : pad.say("More controls")},
            {"break", pad.say("Break it for me"), Icon::none, Button::Look::dark}};
}

scene::TextStyle hint_style(const Pad& pad) {
    return std::holds_alternative<Refusal>(pad.state.notice) ? pad.bold(14) : pad.quiet();
}

}  // namespace

double draw_tools(Pad& pad, Rect area) {
    constexpr double width = 540;
    pad.button_row({area.x, area.y + 2, width, 34}, first_tools(pad, true));
    pad.sketch.text({area.x, area.y + 39, width, 20}, pad.hint(pad.state), hint_style(pad));
    return area.x + width;
}

double stack_tools(Pad& pad, Rect area) {
    pad.button_row({area.x, area.y, area.width, 40}, first_tools(pad, false));
    const double top = area.y + 44;
    return std::max(top + 40, pad.paragraph({area.x, top, area.width, 0}, pad.hint(pad.state),
                                            hint_style(pad)));
}

/// The further settings open above the first ones, which keep their places.
void draw_settings(Pad& pad, Rect area) {
    constexpr double buttons = 260;
    constexpr double tools = 370;
    constexpr double acked = 100;
    draw_panel(pad, area);
    Rect row{area.x + margin, area.bottom() - settings_row_height - 2,
             area.width - 2 * margin - buttons, settings_row_height};
    draw_settings_row(pad, row, first_settings(pad));
    pad.button_row({row.right(), row.y + 21, buttons, control_height}, main_buttons(pad));
    if (!pad.state.shows_all_controls) return;
    row.y -= settings_row_height;
    const bool has_own_row = area.height > 3 * settings_row_height;
    row.width -= tools - buttons;
    draw_settings_row(pad, {row.x, row.y, row.width + (has_own_row ? tools : -acked), row.height},
                      further_settings(pad));
    if (has_own_row) row.y -= settings_row_height;
    draw_score(pad, {row.right() - acked, row.y, acked - 20, 56}, pad.account.scores(),
               Score::acked);
    pad.sketch.text({row.right(), row.y, tools, 20}, pad.say("More faults"), pad.quiet());
    pad.button_row({row.right(), row.y + 21, tools, control_height}, further_tools(pad));
}

double stack_settings(Pad& pad, Rect area) {
    area.y = wrap_settings(pad, area, first_settings(pad));
    pad.button_row({area.x, area.y, area.width, 40}, main_buttons(pad));
    area.y += 50;
    if (!pad.state.shows_all_controls) return area.y;
    area.y = wrap_settings(pad, area, further_settings(pad));
    pad.button_row({area.x, area.y, area.width, 40}, further_tools(pad));
    draw_score(pad, {area.x, area.y + 50, 104, 40}, pad.account.scores(), Score::acked);
    return area.y + 100;
}

}  // namespace brokerscope::sim::sandbox
