#include "sim/tell/stage/headline.h"

#include "sim/tell/scene/harm_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::stage {

std::vector<Tool> tools_of(const Options& options) {
    if (!options.has_controls) return {};
    std::vector<Tool> usual(first_tools.begin(), first_tools.end());
    usual.push_back(Tool::other);
    return options.tools.value_or(usual);
}

double draw_headline_buttons(Pad& pad, Rect line, const Options& options) {
    constexpr double gap = 6;
    constexpr double score_width = 290;
    std::vector<Button> buttons;
    for (const Tool tool : tools_of(options))
        buttons.push_back(button_of(tool, options.tool, pad.language));
    const auto total = [&] {
        double width = 0;
        for (const Button& button : buttons) width += pad.width_of(button) + gap;
        return width;
    };
    buttons.push_back({"layers", pad.say("Layers", "图层"), Icon::none,
                       options.is_menu_open ? Button::Look::chosen : Button::Look::plain});
    if (pad.source.emphasis.zoom)
        buttons.push_back({"zoom-out", pad.say("All partitions", "所有分区")});
    for (Button& button : buttons | std::views::reverse)
        if (button.icon != Icon::none &&
            total() > std::max(line.width - score_width, line.width / 2))
            button.text.clear();
    const double width = std::min(total() - gap, line.width);
    pad.button_row({line.x, line.y, width, line.height}, buttons);
    return line.x + width;
}

namespace {

struct ScoreCount {
    std::string id;
    std::string text;
    std::int64_t count = 0;
    std::optional<HarmSign> sign;
};

/// And all of them in words, for a screen reader.
std::pair<std::vector<ScoreCount>, std::string> scores_of(const Pad& pad, const HarmCounts& harm) {
    std::int64_t acked = 0;
    std::int64_t waiting = 0;
    for (const ProducerView& producer : pad.source.view.producers()) {
        acked += producer.acked;
        waiting += std::ssize(buffered_records(producer));
    }
    std::vector<ScoreCount> scores;
    // A direct call counts as acked too, which would mislead.
    if (pad.source.cast.services.empty())
        scores.push_back({"acked", pad.say("{} acked", "{} 已确认", acked), acked, {}});
    if (waiting > 0)
        scores.insert(scores.begin(),
                      {"pending", pad.say("{} pending", "{} 发送中", waiting), waiting, {}});
    if (harm.failed > 0)
        scores.push_back(
            {"failed", pad.say("{} failed", "{} 失败", harm.failed), harm.failed, HarmSign::lost});
    std::string description = pad.say("acked {}, lost {}, duplicated {}, out of order {}",
                                      "已确认 {}，丢失 {}，重复 {}，乱序 {}", acked, harm.lost,
                                      harm.duplicated, harm.out_of_order);
    // The line has room for the two most serious. A minor one shows only if it is all that there
    // is.
    for (int shown = 0; const scene::OtherHarm& other : scene::other_harms(harm, pad.language)) {
        description += pad.say(", {}", "，{}", other.text);
        if (other.is_minor ? harm.any() || shown > 0 : shown > 1) continue;
        scores.insert(scores.end() - shown++,
                      {other.id, other.text, 1,
                       other.is_minor ? std::nullopt : std::optional(HarmSign::other)});
    }
    for (const auto& [id, sign, count] :
         {std::tuple("lost", HarmSign::lost, harm.lost),
          {"duplicated", HarmSign::duplicate, harm.duplicated},
          {"out-of-order", HarmSign::out_of_order, harm.out_of_order}})
        scores.push_back({id, fmt::format("{} {}", count, pad.harm_word(sign)), count,
                          count > 0 ? std::optional(sign) : std::nullopt});
    return {std::move(scores), std::move(description)};
}

}  // namespace

void draw_score(Pad& pad, Rect line, const HarmCounts& harm, bool has_buttons) {
    auto [scores, description] = scores_of(pad, harm);
    const auto width_of = [&](const ScoreCount& score) {
        return text_width(score.text, pad.bold(15)) + (score.sign ? 44 : 16);
    };
    const auto total = [&] {
        double width = 0;
        for (const ScoreCount& score : scores) width += width_of(score);
        return width;
    };
    if (total() > line.width)
        std::erase_if(scores, [](const ScoreCount& score) { return score.count == 0; });
    while (!scores.empty() && total() > line.width) scores.erase(scores.begin());
    double x = line.right() - total();
    pad.begin(EntityKind::mark, "mark:score", {x, line.y, total(), line.height},
              pad.say("Records so far", "目前的消息"), description);
    for (const ScoreCount& score : scores) {
        const Rect rect{x + 4, line.y, width_of(score) - 4, line.height};
        const double lead = score.sign ? 22 : 0;
        if (has_buttons)
            pad.begin(EntityKind::button, "button:count:" + score.id, rect, score.text, {});
        if (score.sign) {
            pad.sketch.box(rect, 9, {pad.theme.harm_tint}, {pad.theme.harm, 2});
            scene::draw_harm_sign(pad.sketch, {rect.x + 16, rect.centre().y}, 9, *score.sign,
                                  pad.theme);
        }
        pad.sketch.text({rect.x + lead, rect.y, rect.width - lead, rect.height}, score.text,
                        score.sign        ? pad.harmful(15, Align::centre)
                        : score.count > 0 ? pad.bold(15, Align::centre)
                                          : pad.quiet(15, Align::centre));
        x = rect.right();
    }
    pad.sketch.end();
}

}  // namespace brokerscope::sim::stage
