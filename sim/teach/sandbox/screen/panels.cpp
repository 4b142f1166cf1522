// The faults, the scoreboard and the settings. See pad.h.

#include "sim/teach/sandbox/screen/controls.h"
#include "sim/teach/sandbox/screen/pad.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

constexpr double control_height = 34;

struct Score {
    std::string id;
    std::string name;
    std::int64_t count = 0;
    std::optional<scene::HarmSign> harm = {};
};

void draw_score(Pad& pad, Rect rect, const Score& score) {
    const bool is_harm = score.harm && score.count > 0;
    const std::string number = fmt::to_string(score.count);
    pad.sketch.begin(scene::EntityKind::button, "button:score:" + score.id, rect, score.name,
                     number);
    scene::TextStyle large = score.count == 0 ? pad.quiet(26)
                             : is_harm        ? pad.harmful(26)
                                              : pad.bold(26);
    if (number.size() > 3) large.size = number.size() > 4 ? 16 : 20;
    const double lead = is_harm ? 22 : 0;
    const double width = scene::text_width(number, large);
    const double x = rect.centre().x - (width + lead) / 2;
    if (is_harm) {
        pad.sketch.box(rect.inset(1), 10, {pad.theme.harm_tint}, {pad.theme.harm, 2});
        scene::draw_harm_sign(pad.sketch, {x + 9, rect.y + 21}, 9, *score.harm, pad.theme);
    }
    pad.sketch.text({x + lead, rect.y + 5, width + 2, 32}, number, large);
    pad.sketch.text({rect.x, rect.y + 36, rect.width, 18}, score.name,
                    is_harm ? pad.harmful(14, Align::centre) : pad.quiet(14, Align::centre));
    pad.sketch.end();
}

struct Choice {
    std::string value;
    std::string text;
};

struct Setting {
    std::string id;
    std::string name;
    int value = 0;  ///< of a stepper, or the place of the chosen one
    std::vector<Choice> choices = {};
    bool begins_section = false;
};

double width_of(const Pad& pad, const Choice& choice) {
    return std::max(40.0, scene::text_width(choice.text, pad.bold(15)) + 20);
}

constexpr double stepper_width = 2 * control_height + 38;

double width_of(const Pad& pad, const Setting& setting) {
    double width = setting.choices.empty() ? stepper_width : 0;
    for (const Choice& choice : setting.choices) width += width_of(pad, choice);
    return std::max(width, scene::text_width(setting.name, pad.quiet()) + 1);
}

void draw_setting(Pad& pad, Point at, const Setting& setting) {
    pad.sketch.text({at.x, at.y, width_of(pad, setting), 20}, setting.name, pad.quiet());
    Rect rect{at.x, at.y + 25, stepper_width, control_height};
    if (setting.choices.empty())
        return pad.stepper(rect, setting.id, setting.name, fmt::to_string(setting.value));
    rect.width = 0;
    for (const Choice& choice : setting.choices) rect.width += width_of(pad, choice);
    pad.sketch.box(rect, 8, {pad.theme.track});
    for (int place = 0; const Choice& choice : setting.choices) {
        rect.width = width_of(pad, choice);
        pad.button(rect,
                   {.id = setting.id + ":" + choice.value,
                    .text = choice.text,
                    .look = place++ == setting.value ? Button::Look::chosen : Button::Look::flat,
                    .name = setting.name + ": " + choice.text});
        rect.x += rect.width;
    }
}

std::vector<Setting> settings_of(const Pad& pad) {
    const Settings& now = pad.topic.settings;
    const Group& group = pad.topic.groups[chosen_group(pad.topic, pad.state)];
    return {
        {"acks", "acks", static_cast<int>(now.acks), {{"0", "0"}, {"1", "1"}, {"all", "all"}}},
        {"idempotence",
         pad.say("Idempotence", "幂等"),
         now.idempotence ? 1 : 0,
         {{"off", pad.say("off", "关")}, {"on", pad.say("on", "开")}}},
        {"brokers", pad.say("Brokers", "Broker"), pad.sandbox.deployment().brokers(), {}, true},
        {"partitions", pad.say("Partitions", "分区"), now.partitions},
        {"replicas", pad.say("Replication factor", "副本数"), now.replication_factor},
        {"min-isr", "min.insync.replicas", now.min_insync_replicas},
        {"consumers",
         pad.topic.groups.size() == 1 ? pad.say("Consumers", "消费者")
                                      : pad.say("In group {}", "组 {} 的消费者", group.number),
         static_cast<int>(group.consumers.size()),
         {},
         true},
        {"commit",
         pad.say("Commit offsets", "提交偏移量"),
         static_cast<int>(now.commit),
         {{"auto", pad.say("auto", "自动")},
          {"before", pad.say("before", "处理前")},
          {"after", pad.say("after processing", "处理后")}}},
    };
}

std::vector<Button> tools_of(const Pad& pad) {
    std::vector<Button> buttons;
    for (std::size_t i = 0; i < tool_ids.size(); ++i) {
        const auto tool = static_cast<Tool>(i);
        buttons.push_back(
            {.id = std::string(tool_ids[i]),
             .text = pad.tool(tool),
             .icon = static_cast<Icon>(i),
             .look = pad.state.tool == tool ? Button::Look::chosen : Button::Look::plain,
             .name = fmt::format("{} ({})", pad.tool(tool), i + 1)});
    }
    return buttons;
}

std::vector<Score> scores_of(const Pad& pad) {
    using scene::HarmSign;
    const RecordLedger& ledger = pad.run.ledger();
    const HarmCounts harm = pad.run.harm();
    return {{"sent", pad.say("sent", "已发送"), ledger.sent()},
            {"acked", pad.say("acked", "已确认"), ledger.acked()},
            {"processed", pad.say("processed", "已处理"), ledger.processed()},
            {"lost", pad.say("lost", "丢失"), harm.lost, HarmSign::lost},
            {"duplicated", pad.say("duplicated", "重复"), harm.duplicated, HarmSign::duplicate},
            {"out-of-order", pad.say("out of order", "乱序"), harm.out_of_order,
             HarmSign::out_of_order}};
}

}  // namespace

void draw_tools(Pad& pad, Rect area) {
    double x = area.x;
    for (const Button& button : tools_of(pad)) {
        const double width = pad.width_of(button) - 4;
        pad.button({x, area.y, width, 36}, button);
        x += width + 6;
    }
    const bool is_refusal = std::holds_alternative<Refusal>(pad.state.notice);
    const Rect line{area.x, area.y + 42, x - area.x, 20};
    const std::string hint = pad.hint(pad.state);
    pad.sketch.text(line, hint, is_refusal ? pad.bold(14) : pad.quiet());
}

double stack_tools(Pad& pad, Rect area) {
    const std::vector<Button> tools = tools_of(pad);
    pad.button_row({area.x, area.y, area.width, 40}, {tools.begin(), tools.begin() + 4});
    pad.button_row({area.x, area.y + 46, area.width, 40}, {tools.begin() + 4, tools.end()});
    const bool is_refusal = std::holds_alternative<Refusal>(pad.state.notice);
    const double top = area.y + 90;
    return std::max(top + 40, pad.paragraph({area.x, top, area.width, 0}, pad.hint(pad.state),
                                            is_refusal ? pad.bold(14) : pad.quiet()));
}

double stack_scoreboard(Pad& pad, Rect area) {
    const std::vector<Score> scores = scores_of(pad);
    const auto width_of = [&](const Score& score) {
        return std::max(score.harm ? 56.0 : 40.0, scene::text_width(score.name, pad.bold(14)) + 4);
    };
    double spare = area.width;
    for (const Score& score : scores) spare -= width_of(score);
    for (double x = area.x; const Score& score : scores) {
        const double width = width_of(score) + spare / static_cast<double>(scores.size());
        draw_score(pad, {x, area.y - 2, width, 60}, score);
        x += width;
    }
    return area.y + 64;
}

void draw_scoreboard(Pad& pad, Rect area) {
    using scene::HarmSign;
    const std::vector<Score> scores = scores_of(pad);
    const auto width_of = [&](const Score& score) {
        return std::max(score.harm ? 70.0 : 58.0, scene::text_width(score.name, pad.bold(14)) + 14);
    };
    constexpr double gap = 4;
    constexpr double divider = 12;
    double x = area.right() - divider + gap;
    for (const Score& score : scores) x -= width_of(score) + gap;
    for (const Score& score : scores) {
        if (score.harm == HarmSign::lost) {
            pad.sketch.line({x + 2, area.y + 6}, {x + 2, area.y + 52}, {pad.theme.hairline, 1});
            x += divider;
        }
        draw_score(pad, {x, area.y - 2, width_of(score), 60}, score);
        x += width_of(score) + gap;
    }
}

void draw_settings(Pad& pad, Rect area) {
    pad.sketch.box(area, 0, {pad.theme.panel});
    pad.sketch.line({area.x, area.y}, {area.right(), area.y}, {pad.theme.hairline, 1});
    const std::vector<Setting> settings = settings_of(pad);
    double spare = area.width - 2 * margin;
    double gaps = -1;
    for (const Setting& setting : settings) {
        spare -= width_of(pad, setting);
        gaps += setting.begins_section ? 2 : 1;
    }
    const double gap = spare / gaps;
    double x = area.x + margin;
    for (const Setting& setting : settings) {
        if (setting.begins_section) {
            pad.sketch.line({x, area.y + 14}, {x, area.bottom() - 14}, {pad.theme.hairline, 1});
            x += gap;
        }
        draw_setting(pad, {x, area.y + 10}, setting);
        x += width_of(pad, setting) + gap;
    }
}

double stack_settings(Pad& pad, Rect area) {
    constexpr double row_height = 70;
    constexpr double gap = 18;
    const std::vector<Setting> settings = settings_of(pad);
    std::vector<Point> places;
    places.reserve(settings.size());
    Point at{area.x, area.y + 10};
    for (const Setting& setting : settings) {
        if (at.x + width_of(pad, setting) > area.right()) at = {area.x, at.y + row_height};
        places.push_back(at);
        at.x += width_of(pad, setting) + gap;
    }
    const Rect ground{0, area.y, area.right() + area.x, at.y + row_height + 8 - area.y};
    pad.sketch.box(ground, 0, {pad.theme.panel});
    pad.sketch.line({0, area.y}, {ground.right(), area.y}, {pad.theme.hairline, 1});
    for (std::size_t i = 0; i < settings.size(); ++i) draw_setting(pad, places[i], settings[i]);
    return ground.bottom();
}

}  // namespace brokerscope::sim::sandbox
