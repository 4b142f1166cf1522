// The settings and the further faults. The first screen has the few that a newcomer needs, and a
// button for the rest. See pad.h.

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

std::vector<Setting> counts(const Pad& pad) {
    const Deployment& deployment = pad.sandbox.deployment();
    return {{"topics", pad.say("Topics"), static_cast<int>(deployment.topics().size())},
            {"producers", pad.say("Producers"), static_cast<int>(pad.topic.producers.size())},
            {"groups", pad.say("Groups"), static_cast<int>(pad.topic.groups.size())},
            {"controllers", pad.say("Controllers"), deployment.controllers()}};
}

std::vector<Button> record_buttons(const Pad& pad) {
    const ViewState& state = pad.state;
    return {
        {"key", state.key.empty() ? pad.say("No key…") : pad.say("Key: {}…", state.key)},
        {"value", state.value.empty() ? pad.say("Value…") : pad.say("Value: {}…", state.value)}};
}

std::vector<Button> further_tools(const Pad& pad) {
    std::vector<Button> buttons{button_of(Tool::pause, pad.staging.tool, pad.language),
                                button_of(Tool::drop_request, pad.staging.tool, pad.language)};
    buttons.push_back(button_of(Tool::other, pad.staging.tool, pad.language));
    buttons.back().text = pad.say("Other");
    for (Button& button : buttons) button.icon = Icon::none;
    buttons.push_back({"layers", pad.say("Layers"), Icon::none,
                       pad.staging.is_menu_open ? Button::Look::chosen : Button::Look::plain});
    return buttons;
}

std::vector<Button> main_buttons(const Pad& pad) {
    return {{"more",
             pad.state.shows_all_controls ? pad.say("Fewer controls") : pad.say("More controls")},
            {"break", pad.say("Break it for me"), Icon::none, Button::Look::dark}};
}

}  // namespace

double draw_topics(Pad& pad, Rect area) {
    const std::vector<Topic>& topics = pad.sandbox.deployment().topics();
    if (topics.size() == 1) return area.y;
    std::vector<Button> tabs;
    tabs.reserve(topics.size());
    for (const Topic& topic : topics)
        tabs.push_back({.id = fmt::format("topic:{}", tabs.size()),
                        .text = topic.name,
                        .look = &topic == &pad.topic ? Button::Look::chosen : Button::Look::flat});
    area.width = std::min(area.width, 110 * static_cast<double>(tabs.size()));
    pad.button_row({area.x, area.y + 4, area.width, 32}, tabs);
    return area.y + 36;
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
    draw_settings_row(pad, row, further_settings(pad));
    pad.sketch.text({row.right(), row.y, buttons, 20}, pad.say("Send a record"), pad.quiet());
    pad.button_row({row.right(), row.y + 21, buttons, control_height}, record_buttons(pad));
    row.y -= settings_row_height;
    row.width -= tools - buttons;
    draw_settings_row(pad, {row.x, row.y, row.width - acked, row.height}, counts(pad));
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
    area.y = wrap_settings(pad, area, counts(pad));
    pad.button_row({area.x, area.y, area.width, 40}, record_buttons(pad));
    area.y += 50;
    pad.button_row({area.x, area.y, area.width, 40}, further_tools(pad));
    draw_score(pad, {area.x, area.y + 50, 104, 40}, pad.account.scores(), Score::acked);
    return area.y + 100;
}

}  // namespace brokerscope::sim::sandbox
