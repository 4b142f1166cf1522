#include "sim/picture/scene/timeline/timeline.h"

#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/timeline/axis.h"
#include "sim/picture/scene/timeline/timeline_signs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <ranges>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

constexpr core::Duration span_min = core::milliseconds(10);
constexpr double sign_size = 17;
constexpr double row_top = 20;
constexpr double row_height = 21;

/// The smallest round length that holds `span`.
core::Duration rounded_up(core::Duration span) {
    std::int64_t unit = span_min.ns / 10;
    for (;;) {
        for (const std::int64_t step : {10, 15, 20, 30, 40, 50, 60, 80})
            if (unit * step >= span.ns) return core::Duration{unit * step};
        unit *= 10;
    }
}

/// Ticks that are at least `least` apart and round.
core::Duration tick_of(core::Duration least) {
    std::int64_t unit = 1'000'000;
    for (;;) {
        for (const std::int64_t step : {1, 2, 5})
            if (unit * step >= least.ns) return core::Duration{unit * step};
        unit *= 10;
    }
}

bool is_fault(const TimelineMark& mark) {
    return mark.kind == MarkKind::fault || mark.kind == MarkKind::edit;
}

class TimelinePainter {
public:
    TimelinePainter(const TimelineState& state, const Look& look, double left, double right)
        : state_(state), theme_(look.theme), easel_(look), clock_left_(left) {
        const double axis_left = left + (look.size.width < 620 ? 84 : 108);
        axis_ = {axis_left, std::max(right - axis_left, 1.0), state.start, span_of(state),
                 state.cursor};
        bottom_ = timeline_height + (track_height * static_cast<double>(state.tracks.size()));
    }

    DrawList paint() {
        ground_ = easel_.entity(
            EntityKind::time, "time", {axis_.left, 0, axis_.width, bottom_},
            easel_.say("virtual time"),
            fmt::format("{} / {}", clock_text(state_.cursor), clock_text(state_.horizon)));
        easel_.text({clock_left_, 11, axis_.left - clock_left_ - 4, 22},
                    state_.clock.empty() ? clock_text(state_.cursor) : state_.clock,
                    {.size = 15, .bold = true, .colour = theme_.ink});
        paint_ticks();
        for (double top = timeline_height; const Track& track : state_.tracks)
            paint_track(easel_, axis_, track, std::exchange(top, top + track_height));
        std::vector<const TimelineMark*> signs;
        for (const TimelineMark& mark : state_.marks)
            if (mark.time <= state_.horizon &&
                axis_.shows(mark.time, mark.until.value_or(mark.time)))
                signs.push_back(&mark);
        // A short bar and its handle lie on top of a long one, and its label is placed first.
        std::ranges::stable_sort(signs, std::greater{}, [](const TimelineMark* mark) {
            return mark->until.value_or(mark->time) - mark->time;
        });
        std::erase_if(signs, [&](const TimelineMark* mark) { return paint_bar(*mark); });
        std::ranges::reverse(labels_);
        for (const auto& [handle, entity] : handles_)
            easel_.box(handle, 3, {theme_.panel}, {theme_.ink, 1.5}, entity);
        const double x = axis_.x_of(state_.cursor);
        easel_.box({x - 2, row_top - 4, 4, bottom_ - row_top + 3}, 2, {theme_.attention},
                   {theme_.ink, 1}, ground_);
        paint_signs(std::move(signs));
        return std::move(easel_).finish();
    }

private:
    /// A text that goes near `from` to `to` if there is room.
    struct Label {
        double from, to;
        std::string text;
        bool is_of_bar = false;
        bool is_harm = false;
        int signs = 1;
        std::size_t bar = 0;  ///< in `bars_`, if it is of one
    };

    static TextStyle small(Colour colour, Align align = Align::left) {
        return {.size = 14, .align = align, .colour = colour};
    }

    void paint_ticks() {
        const double y = row_top - 2;
        const double reached = axis_.x_of(state_.horizon);
        easel_.line({axis_.left, y}, {reached, y}, {theme_.edge, 1}, ground_);
        easel_.line({reached, y}, {axis_.right(), y}, {theme_.edge, 1, Dash::dotted}, ground_);
        const TextStyle style = small(theme_.quiet, Align::centre);
        const core::Duration tick = tick_of(core::Duration{static_cast<std::int64_t>(
            static_cast<double>(axis_.span.ns) * std::min(90 / axis_.width, 0.5))});
        double free_from = 0;
        for (core::Instant time{(axis_.from.ns + tick.ns - 1) / tick.ns * tick.ns};
             time <= axis_.from + axis_.span; time = time + tick) {
            const double x = axis_.x_of(time);
            easel_.line({x, y - 3}, {x, y}, {theme_.edge, 1}, ground_);
            const std::string text = fmt::format("{} s", static_cast<double>(time.ns) / 1e9);
            const double width = text_width(text, style) + 2;
            const double left =
                std::max(std::min(x - (width / 2), axis_.right() + 4 - width), axis_.left - 4);
            if (left < free_from || left + width > axis_.right() + 5) continue;
            easel_.text({left, 1, width, 15}, text, style, ground_);
            free_from = left + width + 6;
        }
    }

    std::string name_of(const TimelineMark& mark) const {
        return mark.word.empty() ? std::string(word_of(mark.kind, easel_.look().language))
                                 : mark.word;
    }
    std::string label_of(const TimelineMark& mark) const {
        if (!mark.label.empty()) return mark.label;
        return mark.kind == MarkKind::violation
                   ? name_of(mark)
                   : std::string(word_of(mark.kind, easel_.look().language));
    }
    EntityIndex entity_of(const TimelineMark& mark, Rect rect, std::string more = {},
                          std::string facts = {}) {
        if (mark.event == trace::no_event) return ground_;
        return easel_.entity(
            EntityKind::event, fmt::format("event:{}", mark.event.value), rect,
            fmt::format("{} {}", clock_text(mark.time), name_of(mark)) + std::move(more),
            std::move(facts));
    }

    /// False: it does not last, or it is too short to be seen as a bar.
    bool paint_bar(const TimelineMark& mark) {
        if (!mark.until) return false;
        const double left = axis_.x_of(mark.time);
        const double right = axis_.x_of(std::min(*mark.until, state_.horizon));
        const bool has_handle =
            state_.may_move_ends && !mark.faults.empty() && axis_.shows(*mark.until, *mark.until);
        if (right - left < 6 && !has_handle && axis_.shows(mark.time, mark.time)) return false;
        // A handle also follows the pointer past the end of the run.
        const double end = has_handle ? axis_.x_of(*mark.until) : right;
        const Rect bar{left, row_top + 1, std::max(end - left, 3.0), row_height - 1};
        // Only its start is the event, so that a click further on can still seek.
        entity_of(mark, {left - 4, bar.y, 8, bar.height}, {}, label_of(mark));
        easel_.box(bar, 4, {theme_.frame}, {theme_.edge, 1, Dash::dashed}, ground_);
        easel_.box({left, bar.y + 1, 2, bar.height - 2}, 0, {theme_.quiet}, {}, ground_);
        labels_.push_back({.from = left,
                           .to = bar.right(),
                           .text = label_of(mark),
                           .is_of_bar = true,
                           .bar = bars_.size()});
        bars_.emplace_back(left, bar.right());
        if (!has_handle) return true;
        const Rect handle{bar.right() - 4, bar.y + 2, 8, bar.height - 4};
        handles_.emplace_back(
            handle, easel_.entity(EntityKind::mark, end_entity(mark), handle.inset(-3),
                                  easel_.say("Drag to end it earlier or later"),
                                  fmt::format("{}, {}", label_of(mark), clock_text(*mark.until))));
        taken_.emplace_back(handle.x, handle.right());
        return true;
    }

    bool is_free(double from, double to) const {
        return from >= axis_.left - sign_size && to <= axis_.right() + 6 &&
               std::ranges::none_of(
                   taken_, [&](const auto& one) { return from < one.second && one.first < to; });
    }

    /// Marks that would lie over each other are one sign. Faults and problems always get theirs,
    /// and any other mark only if its label has room too.
    void paint_signs(std::vector<const TimelineMark*> marks) {
        std::ranges::stable_sort(marks, {}, &TimelineMark::time);
        std::vector<std::vector<const TimelineMark*>> minor;
        for (auto next = marks.begin(); next != marks.end();) {
            const double reach = axis_.x_of((*next)->time) + sign_size + 3;
            std::vector<const TimelineMark*> near;
            MarkKind worst = (*next)->kind;
            // What follows from a harm must not take the place of its label.
            const auto belongs = [&](const TimelineMark& mark) {
                const bool follows = mark.kind == MarkKind::violation && !near.empty() &&
                                     worst >= MarkKind::lost_record;
                return axis_.x_of(mark.time) < reach + (follows ? 90 : 0);
            };
            for (; next != marks.end() && belongs(**next); ++next) {
                near.push_back(*next);
                if (weight_of((*next)->kind) > weight_of(worst)) worst = (*next)->kind;
            }
            if (weight_of(worst) >= weight_of(MarkKind::fault))
                paint_sign_of(near);
            else
                minor.push_back(std::move(near));
        }
        for (const Label& label : std::exchange(labels_, {})) paint_label(label);
        for (const auto& near : minor) {
            const TimelineMark& mark = gravest(near);
            const double x = axis_.x_of(mark.time);
            if (!is_free(x - sign_size,
                         x + sign_size + text_width(label_of(mark), small(theme_.ink)) + 6))
                continue;
            paint_sign_of(near);
            for (const Label& label : std::exchange(labels_, {})) paint_label(label);
        }
    }

    static const TimelineMark& gravest(const std::vector<const TimelineMark*>& marks) {
        return **std::ranges::max_element(
            marks, {}, [](const TimelineMark* mark) { return weight_of(mark->kind); });
    }

    void paint_sign_of(const std::vector<const TimelineMark*>& near) {
        constexpr std::size_t facts_max = 160;
        const TimelineMark& shown = gravest(near);
        double x = axis_.x_of(shown.time);
        // Harm often shows when a fault ends, and must not cover its handle.
        for (const auto& [handle, entity] : handles_)
            if (const double least = (handle.width + sign_size) / 2 + 2;
                std::abs(x - handle.centre().x) < least)
                x = handle.centre().x + least;
        const Rect rect{x - (sign_size / 2), row_top + 2.5, sign_size, sign_size};
        std::string facts;
        for (const TimelineMark* mark : near)
            if (near.size() > 1 && facts.size() < facts_max)
                facts += fmt::format("{}{} {}", facts.empty() ? "" : ", ", clock_text(mark->time),
                                     name_of(*mark));
        const EntityIndex entity =
            entity_of(shown, rect.inset(-2),
                      near.size() > 1 ? fmt::format(" (+{})", near.size() - 1) : "", facts);
        // A series of the same thing has one label, and after its first few signs only ticks.
        constexpr int signs_max = 4;
        const std::string text = label_of(shown);
        const bool follows = !labels_.empty() && !labels_.back().is_of_bar &&
                             labels_.back().text == text &&
                             rect.x - labels_.back().to < 3 * sign_size;
        if (follows && ++labels_.back().signs > signs_max) {
            easel_.box({std::round(x) - 1, rect.y + 3, 3, sign_size - 6}, 0,
                       {labels_.back().is_harm ? theme_.violation : theme_.ink}, {}, entity);
        } else {
            easel_.ellipse(rect.inset(-1), {theme_.panel}, {}, entity);
            if (shown.icon == Icon::none)
                paint_sign(easel_, shown.kind, rect, entity);
            else
                draw_icon(easel_.of(entity), shown.icon, rect.centre(), sign_size, theme_.ink);
        }
        taken_.emplace_back(rect.x, rect.right());
        if (follows)
            labels_.back().to = rect.right();
        else
            labels_.push_back(
                {rect.x, rect.right(), text, false,
                 !is_fault(shown) && weight_of(shown.kind) > weight_of(MarkKind::fault)});
    }

    /// Whether a text there could be taken for the name of a bar that it does not belong to.
    bool misleads(const Label& label, double from, double to) const {
        const bool is_on_own = label.is_of_bar && label.from <= from && to <= label.to;
        for (std::size_t i = is_on_own ? label.bar + 1 : 0; i < bars_.size(); ++i) {
            const auto [left, right] = bars_[i];
            const bool is_within = left <= from && to <= right;
            if (from < right && left < to && (label.is_of_bar || !is_within)) return true;
        }
        return false;
    }

    void paint_label(const Label& label) {
        TextStyle style = small(label.is_harm ? theme_.violation : theme_.ink);
        const double width = text_width(label.text, style) + 2;
        std::vector<double> places;
        if (label.is_of_bar) {
            places.push_back(label.from + 6);
            for (const auto* spans : {&taken_, &bars_})
                for (const auto& [from, to] : *spans)
                    if (label.from < to && to < label.to) places.push_back(to + 5);
            std::erase_if(places, [&](double x) { return x + width > label.to; });
            std::ranges::sort(places);
        }
        places.insert(places.end(), {label.to + 6, label.from - width - 5});
        std::ranges::stable_partition(places,
                                      [&](double x) { return !misleads(label, x, x + width); });
        const auto place = std::ranges::find_if(
            places, [&](double x) { return x >= axis_.left && is_free(x, x + width); });
        if (place == places.end()) return;
        // The playhead passes behind it, so that the label neither jumps nor is struck through.
        if (const double x = axis_.x_of(state_.cursor); *place - 3 < x && x < *place + width + 3)
            easel_.box(
                {x - 3, row_top + 3, 6, row_height - 5}, 0,
                {label.is_of_bar && label.from < x && x < label.to ? theme_.frame : theme_.panel},
                {}, ground_);
        easel_.text({*place, row_top + 1, width, row_height - 1}, label.text, style, ground_);
        taken_.emplace_back(*place - 4, *place + width + 4);
    }

    const TimelineState& state_;
    const Theme& theme_;
    Easel easel_;
    double clock_left_;
    TimeAxisPlace axis_;
    double bottom_ = 0;
    EntityIndex ground_ = -1;
    std::vector<std::pair<Rect, EntityIndex>> handles_;
    std::vector<Label> labels_;                     // that have no place yet
    std::vector<std::pair<double, double>> bars_;   // each lies on top of the earlier ones
    std::vector<std::pair<double, double>> taken_;  // by signs, handles and labels
};

}  // namespace

core::Duration span_of(const TimelineState& state) {
    if (state.end > state.start) return state.end - state.start;
    return rounded_up(std::max(state.horizon, state.start) - state.start);
}

std::string end_entity(const TimelineMark& bar) {
    return fmt::format("fault-end:{}", fmt::join(bar.faults, ","));
}

DrawList timeline(const TimelineState& state, const Look& look, double left,
                  std::optional<double> right) {
    return TimelinePainter(state, look, left + 4, right.value_or(look.size.width) - 10).paint();
}

core::Instant time_at(const TimelineState& state, double across) {
    const auto along = static_cast<std::int64_t>(std::clamp(across, 0.0, 1.0) *
                                                 static_cast<double>(span_of(state).ns));
    return std::min(state.start + core::Duration{along}, std::max(state.start, state.horizon));
}

std::string clock_text(core::Instant time) {
    const std::int64_t ms = (time.ns < 0 ? -time.ns : time.ns) / 1'000'000;
    const std::string_view sign = time.ns < 0 && ms > 0 ? "−" : "";
    if (ms >= 3'600'000)
        return fmt::format("{}{}:{:02}.{:03}", sign, ms / 60'000, ms / 1000 % 60, ms % 1000);
    return fmt::format("{}{}.{:03} s", sign, ms / 1000, ms % 1000);
}

}  // namespace brokerscope::sim::scene
