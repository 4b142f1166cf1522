#include "sim/picture/stage/headline.h"

#include "sim/picture/scene/sentences/harm_words.h"
#include "sim/picture/stage/close_ups/close_ups.h"
#include "sim/picture/stage/scoreboard.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::stage {

namespace {

/// Below this width, a document's scoreboard needs a line of its own.
constexpr double one_block_width = 600;
constexpr double first_line = 38;
constexpr double path_line = 30;

Button layers_button(const Pad& pad, const Options& options) {
    return {"layers", pad.say("Layers"), Icon::none,
            options.is_menu_open ? Button::Look::chosen : Button::Look::plain};
}

/// Every button keeps its label. Where `width` does not suffice, the icons go, and then the last
/// tools, which Other action has too. Returns where they end.
double draw_tool_buttons(Pad& pad, Rect line, double width, const Options& options) {
    constexpr double gap = 6;
    const std::vector<Tool> tools = tools_of(options);
    std::vector<Button> buttons;
    buttons.reserve(tools.size() + 2);
    for (const Tool tool : tools) buttons.push_back(button_of(tool, options.tool, pad.language));
    // A document has these two on the line below.
    if (!options.scores && options.offers_layers) buttons.push_back(layers_button(pad, options));
    if (pad.source.emphasis.zoom && !options.scores)
        buttons.push_back({"zoom-out", pad.say("All partitions")});
    const auto total = [&] {
        double sum = -gap;
        for (const Button& button : buttons) sum += pad.width_of(button) + gap;
        return sum;
    };
    if (total() > width)
        for (Button& button : buttons) button.icon = Icon::none;
    // A challenge names its tools, so they take the room of the counts first.
    const double most = options.tools ? line.width : width;
    if (options.tools && total() > most)
        std::erase_if(buttons, [](const Button& one) { return one.id == "layers"; });
    if (std::ranges::contains(tools, Tool::other))
        for (auto last = std::ssize(tools) - 2; last > 0 && total() > most; --last)
            buttons.erase(buttons.begin() + last);
    line.width = std::clamp(total(), 0.0, line.width);
    pad.button_row(line, buttons);
    return line.right();
}

void draw_tool_hint(Pad& pad, Rect line, Tool tool, bool has_targets) {
    if (tool != Tool::other && !has_targets)
        pad.write(
            line,
            {pad.say("Not possible now. Click a node to see why."), pad.say("Not possible now.")},
            pad.bold(15));
    else
        pad.write(line, {hint_of(tool, pad.language), std::string(title_of(tool).in(pad.language))},
                  pad.bold(15));
}

/// `All topics › payments › partition 1`. Without a zoom, it lists the topics.
void draw_zoom_path(Pad& pad, Rect line, const Options& options,
                    const std::vector<std::string>& topics) {
    const auto add = [&](const std::string& id, const std::string& text, std::string_view before) {
        const TextStyle style = id.empty() ? pad.bold(15) : pad.accented(15);
        const double lead = before.empty() ? 0 : 18;
        const double width = std::min(text_width(text, style) + 2, line.width - lead);
        if (width < std::min(text_width(text, style), 90.0)) return false;
        pad.sketch.text({line.x, line.y, lead, line.height}, before, pad.quiet(15, Align::centre));
        const Rect place{line.x + lead, line.y, width, line.height};
        if (!id.empty()) pad.begin(EntityKind::button, "button:" + id, place, text, {});
        pad.sketch.text(place, text, style);
        pad.sketch.end();
        line = {place.right(), line.y, line.right() - place.right(), line.height};
        return true;
    };
    const std::string topic = options.zoomed_topic();
    const auto partition = pad.source.emphasis.zoom;
    if (std::ranges::count(topics, topic) == 0) {
        if (topics.size() < 2 || !add("", pad.say("All topics"), "")) return;
        for (const std::string& one : topics)
            if (!add("zoom:" + one, one, &one == &topics.front() ? "›" : "·")) break;
        return;
    }
    if (topics.size() > 1) add("zoom-out", pad.say("All topics"), "");
    add(!partition          ? ""
        : topics.size() > 1 ? "zoom:" + topic
                            : "zoom-out",
        topic, topics.size() > 1 ? "›" : "");
    if (partition) add("", pad.say("partition {}", partition->index), "›");
}

/// There is room for the two most serious. A minor one shows only if it is all that there is.
std::vector<scene::OtherHarm> shown_others(const HarmCounts& harm, std::string_view language) {
    std::vector<scene::OtherHarm> shown;
    for (const scene::OtherHarm& other : scene::other_harms(harm, language))
        if (other.is_minor ? !harm.any() && shown.empty() : shown.size() < 2)
            shown.push_back(other);
    return shown;
}

/// For a screen reader.
void begin_counts(Pad& pad, Rect place, const HarmCounts& harm) {
    std::int64_t acked = 0;
    for (const ProducerView& producer : pad.source.view.producers()) acked += producer.acked;
    std::string description = pad.say("acked {}, lost {}, duplicated {}, out of order {}", acked,
                                      harm.lost, harm.duplicated, harm.out_of_order);
    for (const scene::OtherHarm& other : scene::other_harms(harm, pad.language))
        description += pad.say(", {}", other.text);
    pad.begin(EntityKind::mark, "mark:score", place, pad.say("Records so far"), description);
}

struct LessonCount {
    std::string text;
    std::int64_t count = 0;
    std::optional<HarmSign> sign = {};
};

/// Records of different keys count only in a run that asks for one order of all records.
bool is_only_global(const std::vector<const Harm*>& harms) {
    return std::ranges::all_of(harms, [](const Harm* one) {
        return !one->is_reordering() || one->check == Check::order_global;
    });
}

std::vector<LessonCount> lesson_counts(const Pad& pad, HarmCounts harm) {
    if (harm.out_of_order > 0) harm.outdated = 0;  // it only follows from that
    std::int64_t acked = 0;
    std::int64_t waiting = 0;
    for (const ProducerView& producer : pad.source.view.producers()) {
        acked += producer.acked;
        waiting += std::ssize(buffered_records(producer));
    }
    std::vector<LessonCount> counts;
    if (waiting > 0) counts.push_back({pad.say("{} pending", waiting), waiting});
    // A direct call counts as acked too, which would mislead.
    if (pad.source.cast.services.empty()) counts.push_back({pad.say("{} acked", acked), acked});
    if (harm.failed > 0)
        counts.push_back({pad.say("{} failed", harm.failed), harm.failed, HarmSign::lost});
    for (const std::vector<scene::OtherHarm> others = shown_others(harm, pad.language);
         const scene::OtherHarm& other : others | std::views::reverse)
        counts.push_back(
            {other.text, 1, other.is_minor ? std::nullopt : std::optional(HarmSign::other)});
    for (const auto& [sign, count] : {std::pair(HarmSign::lost, harm.lost),
                                      {HarmSign::duplicate, harm.duplicated},
                                      {HarmSign::out_of_order, harm.out_of_order}})
        counts.push_back({fmt::format("{} {}", count, pad.harm_word(sign)), count,
                          count > 0 ? std::optional(sign) : std::nullopt});
    if (harm.out_of_order > 0 && is_only_global(pad.source.harms))
        counts.back().text = pad.say("{} out of global order", harm.out_of_order);
    return counts;
}

/// One low line, because a lesson's text needs the height. Where it is narrow, the zeros go first.
void draw_lesson_counts(Pad& pad, Rect line, const HarmCounts& harm) {
    std::vector<LessonCount> counts = lesson_counts(pad, harm);
    const auto width_of = [&](const LessonCount& one) {
        return text_width(one.text, pad.bold(15)) + (one.sign ? 44 : 16);
    };
    const auto total = [&] {
        double width = 0;
        for (const LessonCount& one : counts) width += width_of(one);
        return width;
    };
    if (total() > line.width)
        std::erase_if(counts, [](const LessonCount& one) { return one.count == 0; });
    while (!counts.empty() && total() > line.width) counts.erase(counts.begin());
    double x = line.right() - total();
    begin_counts(pad, {x, line.y, total(), line.height}, harm);
    for (const LessonCount& one : counts) {
        const Rect rect{x + 4, line.y, width_of(one) - 4, line.height};
        const double lead = one.sign ? 22 : 0;
        if (one.sign) {
            pad.sketch.box(rect, 9, {pad.theme.harm_tint}, {pad.theme.harm, 2});
            scene::draw_harm_sign(pad.sketch, {rect.x + 16, rect.centre().y}, 9, *one.sign,
                                  pad.theme);
        }
        pad.sketch.text({rect.x + lead, rect.y, rect.width - lead, rect.height}, one.text,
                        one.sign        ? pad.harmful(15, Align::centre)
                        : one.count > 0 ? pad.bold(15, Align::centre)
                                        : pad.quiet(15, Align::centre));
        x = rect.right();
    }
    pad.sketch.end();
}

void draw_document_headline(Pad& pad, Rect line, const Options& options, const Scores& scores,
                            const HarmCounts& harm, const std::vector<std::string>& topics) {
    constexpr double score_width = 400;
    const bool is_stacked = line.height > first_line + path_line;
    const double tools_end =
        !options.has_controls
            ? line.x
            : draw_tool_buttons(pad, {line.x, 3, line.width, 32},
                                is_stacked ? line.width : line.width - score_width, options);
    const double left = is_stacked ? line.x : tools_end + 12;
    const Rect place{left, is_stacked ? first_line + path_line : 5, line.right() - left,
                     scoreboard_height};
    double end = line.right();
    if (pad.shows(Layer::score)) {
        begin_counts(pad, place, harm);
        pad.sketch.end();
        const double start = draw_scoreboard(pad, place, scores, shown_others(harm, pad.language),
                                             true, topics.size() > 1 && !options.zoom.empty());
        if (!is_stacked) end = start - 12;
    }
    if (!options.has_controls) return;
    const Rect path{line.x, first_line + 2, end - line.x, path_line - 4};
    if (options.tool) return draw_tool_hint(pad, path, *options.tool, !options.targets.empty());
    Button find{.id = "find", .text = pad.say("Find a key or value")};
    if (path.width < 520) find.name = std::exchange(find.text, pad.say("Find"));
    std::vector<Button> buttons{layers_button(pad, options)};
    double width = std::min(pad.width_of(buttons.front()), path.width);
    // Find has a key, and the way out of a zoom has none.
    if (path.width >= 280 || options.zoom.empty()) {
        width = std::min(width + pad.width_of(find) + 6, path.width);
        buttons.push_back(find);
    }
    pad.button_row({path.right() - width, path.y, width, path.height}, buttons);
    draw_zoom_path(pad, {path.x, path.y, path.width - width - 8, path.height}, options, topics);
}

/// The sandbox has its other tools and the layers among its own controls.
void draw_live_headline(Pad& pad, Rect line, const Options& options, const Scores& scores) {
    constexpr double tools_width = 540;
    const bool is_stacked = line.height > first_line + path_line;
    std::vector<Button> buttons;
    for (const Tool tool : tools_of(options)) {
        buttons.push_back(button_of(tool, options.tool, pad.language));
        if (is_stacked) buttons.back().icon = Icon::none;
    }
    const TextStyle style = options.live->is_hint_urgent ? pad.bold(14) : pad.quiet();
    if (is_stacked) {
        const double top = stack_scoreboard(pad, {line.x, 8, line.width, 0}, scores);
        pad.button_row({line.x, top, line.width, 40}, buttons);
        pad.paragraph({line.x, top + 44, line.width, 0}, options.live->hint, style);
        return;
    }
    const double taken = buttons.empty() ? line.width / 2 : tools_width;
    draw_scoreboard(pad, {line.x + taken, 6, line.width - taken, scoreboard_height}, scores);
    if (buttons.empty()) return;
    pad.button_row({line.x, 8, taken, 34}, buttons);
    pad.sketch.text({line.x, 45, taken, 20}, options.live->hint, style);
}

}  // namespace

double headline_height(const Options& options, double width) {
    if (options.live && width < one_block_width) return 188;
    if (!options.scores) return first_line;
    return first_line + path_line + (width < one_block_width ? scoreboard_height + 4 : 0);
}

std::vector<Tool> tools_of(const Options& options) {
    if (!options.has_controls) return {};
    std::vector<Tool> usual(first_tools.begin(), first_tools.end());
    usual.push_back(Tool::other);
    return options.tools.value_or(usual);
}

void draw_headline(Pad& pad, Rect line, const Options& options, const HarmCounts& harm,
                   const std::vector<std::string>& topics) {
    if (options.live && options.scores)
        return draw_live_headline(pad, line, options, *options.scores);
    if (options.scores)
        return draw_document_headline(pad, line, options, *options.scores, harm, topics);
    constexpr double counts_width = 290;
    const double taken =
        8 + (options.has_controls
                 ? draw_tool_buttons(pad, {line.x, 3, line.width, 32},
                                     std::max(line.width - counts_width, line.width / 2), options)
                 : line.x);
    const Rect rest{taken, 4, line.right() - taken, 28};
    if (options.tool)
        draw_tool_hint(pad, rest, *options.tool, !options.targets.empty());
    else if (!has_close_up(pad.source) && !pad.shows(Layer::flow) && pad.shows(Layer::score))
        draw_lesson_counts(pad, rest, harm);
}

}  // namespace brokerscope::sim::stage
