#include "sim/teach/sandbox/screen/pad.h"

#include "sim/teach/sandbox/screen/controls.h"
#include "sim/tell/scene/text_metrics.h"

namespace brokerscope::sim::sandbox {

namespace {

constexpr double icon_size = 16;
constexpr double icon_gap = 6;

}  // namespace

Pad::Pad(scene::DrawList& list, const scene::Theme& look, std::string_view language,
         const Sandbox& model, const ViewState& shown)
    : Words(model, language),
      sketch(list),
      theme(look),
      sandbox(model),
      run(model.run()),
      state(shown),
      topic(model.deployment().topics()[shown_topic(model.deployment(), shown)]),
      zoom(shown.zoom < topic.settings.partitions ? shown.zoom : std::nullopt),
      account(account_of(run, model.deployment())),
      blockages(blockages_of(run, model.deployment(), topic)) {}

std::string first_that_fits(std::initializer_list<std::string> texts, const scene::TextStyle& style,
                            double width) {
    for (const std::string& text : texts)
        if (scene::text_width(text, style) <= width) return text;
    return {};
}

scene::TextStyle Pad::plain(double size, Align align) const {
    return {.size = size, .align = align, .colour = theme.ink};
}
scene::TextStyle Pad::bold(double size, Align align) const {
    return {.size = size, .bold = true, .align = align, .colour = theme.ink};
}
scene::TextStyle Pad::quiet(double size, Align align) const {
    return {.size = size, .align = align, .colour = theme.quiet};
}
scene::TextStyle Pad::harmful(double size, Align align) const {
    return {.size = size, .bold = true, .align = align, .colour = theme.violation};
}

double Pad::width_of(const Button& button) const {
    return scene::text_width(button.text,
                             button.look == Button::Look::dark ? bold(15) : plain(15)) +
           (button.icon != Icon::none ? icon_size + icon_gap : 0) + 22;
}

void Pad::button(Rect rect, Button button) {
    using Look = Button::Look;
    if (const auto command = command_of(button.id, sandbox.deployment(), state)) {
        const auto refused = sandbox.refusal(*command);
        button.is_enabled =
            !refused || *refused == Refusal::no_change || *refused == Refusal::catching_up;
    }
    sketch.begin(scene::EntityKind::button, "button:" + button.id, rect,
                 button.name.empty() ? button.text : button.name,
                 !button.is_enabled            ? say("not available now", "现在不可用")
                 : button.look == Look::chosen ? say("selected", "已选中")
                                               : "");
    scene::TextStyle style = plain(15);
    if (button.look == Look::plain)
        sketch.box(rect, 8, {theme.panel}, {button.is_enabled ? theme.edge : theme.hairline, 1});
    if (button.look == Look::chosen) sketch.box(rect, 8, {theme.panel}, {theme.ink, 2});
    if (button.look == Look::dark)
        sketch.box(rect, button.text.empty() ? rect.height / 2 : 8, {theme.ink});
    if (button.look == Look::flat) style.colour = theme.quiet;
    if (button.look == Look::dark) style.colour = theme.panel;
    if (!button.is_enabled) style.colour = theme.link;
    style.bold =
        button.look == Look::dark || (button.look == Look::chosen && button.icon == Icon::none);

    const double lead =
        button.icon == Icon::none ? 0 : icon_size + (button.text.empty() ? 0 : icon_gap);
    const double width = std::min(scene::text_width(button.text, style) + lead, rect.width - 6);
    const double x = rect.centre().x - width / 2;
    draw_icon(sketch, button.icon, {x + icon_size / 2, rect.centre().y}, icon_size, style.colour);
    sketch.text({x + lead, rect.y, width - lead + 1, rect.height}, button.text, style);
    sketch.end();
}

void Pad::button_row(Rect rect, const std::vector<Button>& buttons) {
    constexpr double gap = 6;
    double spare = rect.width + gap;
    for (const Button& one : buttons) spare -= width_of(one) + gap;
    for (const Button& one : buttons) {
        rect.width = width_of(one) + spare / static_cast<double>(buttons.size());
        button(rect, one);
        rect.x += rect.width + gap;
    }
}

double Pad::paragraph(Rect area, const std::string& text, const scene::TextStyle& style) {
    area.height = style.size + 5;
    for (const std::string& line : scene::wrap(text, style, area.width)) {
        sketch.text(area, line, style);
        area.y += area.height;
    }
    return area.y;
}

void Pad::stepper(Rect rect, const std::string& id, const std::string& name,
                  const std::string& text) {
    const double side = rect.height;
    button({rect.x, rect.y, side, side},
           {.id = id + ":-", .icon = Icon::minus, .name = say("{}: fewer", "{}：减少", name)});
    sketch.text({rect.x + side, rect.y, rect.width - 2 * side, side}, text,
                text == name ? quiet(14, Align::centre) : bold(18, Align::centre));
    button({rect.right() - side, rect.y, side, side},
           {.id = id + ":+", .icon = Icon::plus, .name = say("{}: more", "{}：增加", name)});
}

void Pad::node_card(Rect rect, const std::string& name, const std::string& suffix) {
    const std::string wrong = condition(name);
    sketch.begin(scene::EntityKind::node, "node:" + name + suffix, rect, node(name),
                 wrong.empty() && suffix.empty() ? role(name, topic) : wrong);
    if (const auto* shown = std::get_if<ShownNode>(&state.subject);
        shown != nullptr && shown->node == name)
        sketch.box(rect.inset(-3), 14, {theme.attention}, {theme.ink, 1.2});
    const double radius = std::min(12.0, std::min(rect.width, rect.height) / 4);
    const bool is_target = state.tool && !sandbox.refusal(command_of(*state.tool, name));
    if (wrong.empty())
        sketch.box(rect, radius, {theme.panel},
                   {is_target ? theme.ink : theme.hairline, is_target ? 2 : 1.5});
    else
        sketch.box(rect, radius, {theme.frame},
                   {is_target ? theme.ink : theme.edge, 2, scene::Dash::dashed});
    sketch.end();
}

double Pad::badge(double right, double middle, const std::string& text) {
    if (text.empty()) return 0;
    scene::TextStyle style = bold(14, Align::centre);
    style.colour = theme.panel;
    const double width = scene::text_width(text, style) + 16;
    const Rect rect{right - width, middle - 11, width, 22};
    sketch.box(rect, 11, {theme.ink});
    sketch.text(rect, text, style);
    return width;
}

void Pad::centered_badge(Point center, double width, std::initializer_list<std::string> texts) {
    const std::string text = first_that_fits(texts, bold(14), width - 16);
    badge(center.x + scene::text_width(text, bold(14)) / 2 + 8, center.y, text);
}

void Pad::record(Rect rect, RecordId id, const scene::CardStyle& style, const std::string& place,
                 const std::string& where, std::optional<scene::HarmSign> sign) {
    const std::size_t number = run.ledger().place_of(id).value_or(0);
    const Harm* harm = shown_harm();
    if (harm != nullptr ? harm->record == id && sign : state.shown_record() == number)
        scene::draw_attention(sketch, rect, theme);
    const Score harm_score = sign == scene::HarmSign::duplicate         ? Score::duplicated
                             : sign == scene::HarmSign::out_of_order    ? Score::out_of_order
                             : account.counts_as(number, Score::failed) ? Score::failed
                                                                        : Score::lost;
    // While a tool is chosen, a click anywhere on a node hits that node.
    if (!state.tool)
        sketch.begin(scene::EntityKind::record, fmt::format("record:{}@{}", number, place), rect,
                     say("Record {}", "消息 {}", label(id)),
                     sign ? say("{}, {}", "{}，{}", score(harm_score), where) : where);
    scene::draw_card(sketch, rect, label(id), style);
    if (sign) scene::draw_harm_sign(sketch, {rect.right() - 3, rect.bottom() - 3}, 8, *sign, theme);
    sketch.end();
}

const Harm* Pad::shown_harm() const {
    const auto place = state.shown_harm();
    const auto harms = run.ledger().harms();
    return place && *place < harms.size() && harms[*place].lasts() ? &harms[*place] : nullptr;
}

scene::HarmSign sign_of(const Harm& harm) {
    return harm.is_loss()        ? scene::HarmSign::lost
           : harm.is_duplicate() ? scene::HarmSign::duplicate
                                 : scene::HarmSign::out_of_order;
}

}  // namespace brokerscope::sim::sandbox
