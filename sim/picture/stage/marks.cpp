#include "sim/picture/stage/marks.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace brokerscope::sim::stage {

TextStyle Marks::plain(double size, Align align) const {
    return {.size = size, .align = align, .colour = theme.ink};
}

TextStyle Marks::bold(double size, Align align) const {
    return {.size = size, .bold = true, .align = align, .colour = theme.ink};
}

TextStyle Marks::quiet(double size, Align align) const {
    return {.size = size, .align = align, .colour = theme.quiet};
}

TextStyle Marks::harmful(double size, Align align) const {
    return {.size = size, .bold = true, .align = align, .colour = theme.violation};
}

TextStyle Marks::accented(double size, Align align) const {
    return {.size = size,
            .bold = true,
            .align = align,
            .colour = theme.name == "dark" ? theme.in_sync : theme.leader};
}

void Marks::pill(Rect rect, std::string_view text, Colour fill, scene::Pen edge) {
    TextStyle style = bold(14, Align::centre);
    style.colour = scene::ink_on(fill, theme);
    sketch.box(rect, rect.height / 2, {fill}, edge);
    sketch.text(rect, text, style);
    uncovered.push_back(rect);
}

double Marks::badge(double right, double middle, const std::string& text) {
    if (text.empty()) return 0;
    const double width = pill_width(text);
    pill({right - width, middle - 11, width, 22}, text, theme.ink);
    return width;
}

void Marks::centered_badge(Point center, double width, std::initializer_list<std::string> texts) {
    for (const std::string& text : texts) {
        const double own = pill_width(text);
        if (text.empty() || own > width) continue;
        const Rect wanted{center.x - own / 2, center.y - 11, own, 22};
        if (const auto place = free_place(wanted, std::max((width - own) / 2, 24.0))) {
            const auto moving = token_part(*place, sprite_id("badge"));
            return pill(*place, text, theme.ink);
        }
    }
}

std::optional<Rect> Marks::free_place(Rect wanted, double reach) const {
    constexpr double gap = 1.5;
    std::vector<Rect> near;
    const auto is_near = [all = wanted.inset(-reach)](Rect one) { return one.intersects(all); };
    std::ranges::copy_if(uncovered, std::back_inserter(near), is_near);
    const auto is_free = [&](Rect place) {
        return std::ranges::none_of(near, [&](Rect one) { return one.intersects(place); });
    };
    if (is_free(wanted)) return wanted;
    if (reach <= 0) return std::nullopt;
    std::ranges::copy_if(labels, std::back_inserter(near), is_near);
    // The nearest free place touches an obstacle on each axis along which it has moved.
    std::vector<double> lefts{wanted.x};
    std::vector<double> tops{wanted.y};
    for (const Rect& one : near) {
        lefts.insert(lefts.end(), {one.x - gap - wanted.width, one.right() + gap});
        tops.insert(tops.end(), {one.y - gap - wanted.height, one.bottom() + gap});
    }
    const Rect picture{0, 0, list.size.width, list.size.height > 0 ? list.size.height : 1e9};
    std::optional<Rect> best;
    double least = reach * reach;
    for (const double top : tops)
        for (const double left : lefts) {
            const Rect place{left, top, wanted.width, wanted.height};
            const double square =
                ((left - wanted.x) * (left - wanted.x)) + ((top - wanted.y) * (top - wanted.y));
            if (square >= least || !picture.contains(place) || !is_free(place)) continue;
            best = place;
            least = square;
        }
    return best;
}

scene::SpriteScope Marks::frame(Rect rect, std::uint64_t id) {
    return {sketch, {scene::Sprite::Kind::frame, id, rect}};
}

scene::SpriteScope Marks::frame_part(Rect rect, std::uint64_t id) {
    return {sketch, {scene::Sprite::Kind::frame, id, rect}, true};
}

scene::SpriteScope Marks::token_part(Rect rect, std::uint64_t id) {
    return {sketch, {scene::Sprite::Kind::token, id, rect}, true};
}

void Marks::crown(Rect rect, Colour color, std::string_view of) {
    const scene::SpriteScope moving(sketch, {.id = sprite_id("crown", of), .rect = rect});
    scene::draw_crown(sketch, rect, color);
}

double Marks::write_name(Rect rect, std::initializer_list<std::string> texts,
                         const TextStyle& style) {
    const double width = write(rect, texts, style);
    const double spare = rect.width - width;
    if (style.align != Align::left) rect.x += style.align == Align::centre ? spare / 2 : spare;
    if (width > 0)
        uncovered.push_back({rect.x, rect.centre().y - style.size / 2, width, style.size});
    return width;
}

double Marks::write(Rect rect, std::initializer_list<std::string> texts, TextStyle style) {
    constexpr double smallest = 11;
    std::string text = first_that_fits(texts, style, rect.width);
    if (text.empty()) text = *std::rbegin(texts);
    while (style.size > smallest && text_width(text, style) > rect.width) style.size -= 1;
    return sketch.text(rect, text, style);
}

void Marks::arrow(Point from, Point to, scene::Pen pen) {
    const double length = std::max(std::hypot(to.x - from.x, to.y - from.y), 1.0);
    const Point step{(to.x - from.x) / length * 5, (to.y - from.y) / length * 5};
    const Point base{to.x - 2 * step.x, to.y - 2 * step.y};
    sketch.line(from, base, pen);
    sketch.polygon({to, {base.x - step.y, base.y + step.x}, {base.x + step.y, base.y - step.x}},
                   {pen.colour});
}

std::string first_that_fits(std::initializer_list<std::string> texts, const TextStyle& style,
                            double width) {
    for (const std::string& text : texts)
        if (text_width(text, style) <= width) return text;
    return {};
}

std::string without_numbers(std::string text) {
    std::erase_if(text, [](char sign) { return sign >= '0' && sign <= '9'; });
    return text;
}

HarmSign sign_of(const Harm& harm) {
    return harm.is_loss()        ? HarmSign::lost
           : harm.is_duplicate() ? HarmSign::duplicate
                                 : HarmSign::out_of_order;
}

std::string duration_text(core::Duration duration) {
    const bool is_long = duration >= core::seconds(1);
    const double value = static_cast<double>(duration.ns) / (is_long ? 1e9 : 1e6);
    return fmt::format("{:.{}f} {}", value, value > 0 && value < 10 ? 1 : 0, is_long ? "s" : "ms");
}

std::optional<Rect> LabelLine::claim(double x, double width, double reach) {
    constexpr double gap = 6;
    std::optional<Rect> best;
    const auto consider = [&](double left) {
        const Rect place{left, line_.y, width, line_.height};
        const double distance = std::abs(left - x);
        if (distance > reach || (best && distance >= std::abs(best->x - x)) ||
            !line_.inset(-0.01).contains(place))
            return;
        if (std::ranges::none_of(taken_,
                                 [&](const Rect& one) { return one.inset(-1).intersects(place); }))
            best = place;
    };
    if (line_.height <= 0) return best;
    for (const double left : {x, line_.x, line_.right() - width}) consider(left);
    for (const Rect& one : taken_) {
        consider(one.right() + gap);
        consider(one.x - gap - width);
    }
    if (best) taken_.push_back(*best);
    return best;
}

}  // namespace brokerscope::sim::stage
