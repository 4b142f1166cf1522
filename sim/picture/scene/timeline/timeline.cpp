#include "sim/picture/scene/timeline/timeline.h"

#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/timeline/timeline_signs.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

constexpr double margin = 6;
constexpr core::Duration span_min = core::milliseconds(10);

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

/// Where everything stands: a function of the state and the size.
struct Geometry {
    double scale = 1, text = 16, small = 13;
    Rect status, rows, labels;
    double row_height = 26;
    std::size_t first_row = 0, row_count = 1;
    double from_x = 0, width = 1;
    core::Instant start;
    core::Duration span;

    double x_of(core::Instant time) const {
        const double part = static_cast<double>((time - start).ns) / static_cast<double>(span.ns);
        return from_x + std::clamp(part, 0.0, 1.0) * width;
    }
    double y_of(std::size_t row) const {
        return rows.y + (static_cast<double>(row - first_row) + 0.5) * row_height;
    }
};

core::Duration span_of(const TimelineState& state) {
    if (state.end > state.start) return state.end - state.start;
    return rounded_up(std::max(state.horizon, state.start) - state.start);
}

Geometry geometry_of(const TimelineState& state, const Look& look) {
    Geometry at;
    const std::size_t rows = std::max<std::size_t>(state.branches.size(), 1);
    const double high = 72 + 20 * (static_cast<double>(std::min<std::size_t>(rows, 4)) - 1);
    at.scale = std::clamp(std::min(look.size.width / 1280, look.size.height / high), 1.0, 2.5);
    at.text = 15 * at.scale;
    at.small = 14 * at.scale;
    at.row_height = 20 * at.scale;
    const double edge = margin * at.scale;
    const double clock = at.text * (look.size.width < 400 ? 5 : 6);
    // The labels of marks are above the rows. Only a tall picture has a time axis below them.
    const double top = 17 * at.scale;
    const auto fitting =
        static_cast<std::size_t>(std::max((look.size.height - top) / at.row_height, 1.0));
    at.row_count = std::min(rows, fitting);
    if (state.current >= at.row_count) at.first_row = state.current + 1 - at.row_count;
    at.rows = {edge, top, std::max(look.size.width - edge - clock, 1.0),
               at.row_height * static_cast<double>(at.row_count)};
    at.labels = {edge, at.rows.bottom(), at.rows.width, fitting > rows ? at.row_height : 0};
    at.status = {at.rows.right(), 7 * at.scale, clock - 2, at.rows.bottom() - 7 * at.scale};
    at.from_x = edge + 10 * at.scale;
    if (rows > 1) {
        double names = 0;
        for (const TimelineBranch& branch : state.branches)
            names = std::max(names, text_width(branch.name, {.size = at.small, .bold = true}));
        at.from_x += std::min(names + 10 * at.scale, look.size.width * 0.2);
    }
    at.width = std::max(at.rows.right() - 10 * at.scale - at.from_x, 1.0);
    at.start = state.start;
    at.span = span_of(state);
    return at;
}

class TimelinePainter {
public:
    TimelinePainter(const TimelineState& state, const Look& look)
        : state_(state), theme_(look.theme), at_(geometry_of(state, look)), easel_(look) {}

    DrawList paint() {
        const Rect ground{at_.from_x, 0, at_.width, at_.labels.bottom() + 6};
        ground_ = easel_.entity(
            EntityKind::time, "time", ground, easel_.say("virtual time"),
            fmt::format("{} / {}", clock_text(state_.cursor), clock_text(state_.horizon)));
        paint_status();
        if (at_.labels.height > 0) paint_ticks();
        for (std::size_t i = 0; i < at_.row_count; ++i) paint_row(at_.first_row + i);
        paint_marks();
        paint_labels();
        paint_cursor();
        return std::move(easel_).finish();
    }

private:
    Pen pen(Colour colour, double width = 1, Dash dash = Dash::solid) const {
        return {.colour = colour, .width = width * at_.scale, .dash = dash};
    }
    TextStyle small(Colour colour, Align align = Align::left, bool bold = false) const {
        return {.size = at_.small, .bold = bold, .align = align, .colour = colour};
    }

    void paint_status() {
        const TextStyle clock{
            .size = at_.text, .bold = true, .align = Align::right, .colour = theme_.ink};
        const std::string now = state_.clock.empty() ? clock_text(state_.cursor) : state_.clock;
        easel_.text(at_.status, now, clock);
    }

    void paint_ticks() {
        const TextStyle style = small(theme_.quiet, Align::centre);
        const double label = text_width("88.888 s", style) + 24;
        const auto least =
            static_cast<std::int64_t>(static_cast<double>(at_.span.ns) * label / at_.width);
        const core::Duration tick = tick_of(core::Duration{least});
        for (core::Instant time = at_.start; time <= at_.start + at_.span; time = time + tick) {
            const double x = at_.x_of(time);
            easel_.line({x, at_.rows.y + 2}, {x, at_.rows.bottom()}, pen(theme_.link, 0.4),
                        ground_);
            const double left = std::max(x - label / 2, 2.0);
            const double right = std::min(x + label / 2, easel_.look().size.width - 2);
            easel_.text({left, at_.labels.y, right - left, at_.labels.height}, clock_text(time),
                        style, ground_);
        }
    }

    core::Instant row_from(std::size_t row) const {
        if (row >= state_.branches.size() || !state_.branches[row].parent) return state_.start;
        return state_.branches[row].from;
    }
    core::Instant row_to(std::size_t row) const {
        const core::Instant to =
            row < state_.branches.size() ? state_.branches[row].reached : state_.horizon;
        return std::min(to, state_.horizon);
    }

    void paint_row(std::size_t row) {
        const double y = at_.y_of(row);
        const bool current = row == state_.current;

        const double from = at_.x_of(row_from(row));
        const double to = std::max(from, at_.x_of(row_to(row)));
        if (current)
            easel_.line({to, y}, {at_.from_x + at_.width, y}, pen(theme_.edge, 2.5, Dash::dotted),
                        ground_);
        easel_.line({from, y}, {to, y}, pen(theme_.hairline, 4), ground_);
        if (current)
            easel_.line({from, y}, {std::max(from, at_.x_of(state_.cursor)), y},
                        pen(theme_.edge, 4), ground_);
        if (row >= state_.branches.size() || state_.branches.size() < 2) return;
        const TimelineBranch& branch = state_.branches[row];
        if (branch.parent && *branch.parent >= at_.first_row)
            easel_.line({from, at_.y_of(*branch.parent)}, {from, y},
                        pen(current ? theme_.edge : theme_.hairline, 2), ground_);
        const Rect name{margin * at_.scale, y - at_.row_height / 2,
                        at_.from_x - margin * at_.scale - 14, at_.row_height};
        const EntityIndex entity = easel_.entity(
            EntityKind::branch, fmt::format("branch:{}", row), name, branch.name,
            branch.parent ? fmt::format("{} {}", easel_.say("branches at"), clock_text(branch.from))
                          : std::string());
        easel_.text(name, branch.name,
                    small(current ? theme_.ink : theme_.quiet, Align::left, current), entity);
    }

    /// Marks of a row that would lie over each other are one sign.
    void paint_marks() {
        std::vector<const TimelineMark*> marks;
        for (const TimelineMark& mark : state_.marks) {
            if (mark.time > state_.horizon || mark.time < state_.start) continue;
            if (mark.branch < at_.first_row || mark.branch >= at_.first_row + at_.row_count)
                continue;
            marks.push_back(&mark);
        }
        std::ranges::stable_sort(marks, {}, [](const TimelineMark* mark) {
            return std::pair(mark->branch, mark->time);
        });
        const double apart = sign_size() + 4 * at_.scale;

        for (std::size_t i = 0; i < marks.size();) {
            std::vector<const TimelineMark*> near{marks[i]};

            const double x = at_.x_of(marks[i]->time);
            for (++i; i < marks.size() && marks[i]->branch == near.front()->branch &&
                      at_.x_of(marks[i]->time) < x + apart;
                 ++i)
                near.push_back(marks[i]);
            paint_near(near);
        }
    }

    double sign_size() const { return 17 * at_.scale; }

    std::string name_of(const TimelineMark& mark) const {
        return mark.word.empty() ? std::string(word_of(mark.kind, easel_.look().language))
                                 : mark.word;
    }

    void paint_near(const std::vector<const TimelineMark*>& marks) {
        // The most telling one stands for all: kinds are in the order of their weight.
        const auto latest_first = marks | std::views::reverse;
        const TimelineMark& shown = **std::ranges::max_element(
            latest_first, {}, [](const TimelineMark* mark) { return weight_of(mark->kind); });
        const double size = sign_size();
        const double x = at_.x_of(marks.front()->time);
        const double y = at_.y_of(shown.branch);
        const Rect rect{x - size / 2, y - size / 2, size, size};
        std::string facts;
        for (const TimelineMark* mark : marks) {
            if (mark == &shown && marks.size() == 1) break;
            if (facts.size() > 160) {
                facts += ", …";
                break;
            }
            facts += fmt::format("{}{} {}", facts.empty() ? "" : ", ", clock_text(mark->time),
                                 name_of(*mark));
        }
        std::string name = fmt::format("{} {}", clock_text(shown.time), name_of(shown));
        if (marks.size() > 1) name += fmt::format(" (+{})", marks.size() - 1);
        const EntityIndex entity =
            shown.event == trace::no_event
                ? ground_
                : easel_.entity(EntityKind::event, fmt::format("event:{}", shown.event.value),
                                rect.inset(-2), std::move(name), std::move(facts));
        // A series of the same thing is one sign with a band.
        const auto [before, before_x] = std::exchange(previous_, std::pair(&shown, x));
        if (before != nullptr && before->kind == shown.kind && before->label == shown.label &&
            before->branch == shown.branch && shown.icon == Icon::none && x - before_x < size * 2) {
            const Colour color = shown.kind >= MarkKind::lost_record ? theme_.harm : theme_.quiet;
            easel_.line({band_end_, y}, {x, y}, pen(color, 7), entity);
            band_end_ = x;
            return;
        }
        band_end_ = rect.right() + 4;
        easel_.ellipse(rect.inset(-2), {theme_.panel}, {}, entity);
        if (shown.icon == Icon::none)
            paint_sign(easel_, shown.kind, rect, entity);
        else
            draw_icon(easel_.of(entity), shown.icon, rect.centre(), size, theme_.ink);
        const auto labeled = std::ranges::find_if(
            latest_first, [](const TimelineMark* mark) { return !mark->label.empty(); });
        if (labeled != latest_first.end() && shown.branch == state_.current)
            labels_.emplace_back(x, (*labeled)->label);
    }

    /// Where two would overlap, the later one is shown.
    void paint_labels() {
        const TextStyle style = small(theme_.quiet, Align::centre);
        double free_until = at_.rows.right();
        for (const auto& [x, text] : labels_ | std::views::reverse) {
            const double width = text_width(text, style) + 10;
            const double left = std::max(std::min(x - width / 2, free_until - width), 0.0);
            if (left + width > free_until + 0.5 || left + width < x) continue;
            easel_.text({left, 1, width, at_.rows.y}, text, style, ground_);
            free_until = left;
        }
    }

    void paint_cursor() {
        easel_.of(ground_).circle({at_.x_of(state_.cursor), at_.y_of(state_.current)},
                                  7 * at_.scale, {theme_.panel}, pen(theme_.ink, 3));
    }

    const TimelineState& state_;
    const Theme& theme_;
    Geometry at_;
    Easel easel_;
    EntityIndex ground_ = -1;
    std::pair<const TimelineMark*, double> previous_;  ///< with its x
    double band_end_ = 0;
    std::vector<std::pair<double, std::string_view>> labels_;  ///< from left to right
};

}  // namespace

DrawList timeline(const TimelineState& state, const Look& look) {
    return TimelinePainter(state, look).paint();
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
