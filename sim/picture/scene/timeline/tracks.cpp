#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/timeline/axis.h"

#include <fmt/format.h>

namespace brokerscope::sim::scene {

namespace {

/// Each returns what it shows, in words.
std::string paint_spans(Easel& easel, const TimeAxisPlace& axis, const Track& track, Rect row) {
    constexpr std::size_t words_max = 200;
    const Theme& theme = easel.theme();
    std::string words;
    for (const Track::Span& one : track.spans) {
        if (one.to > core::Instant{} && words.size() < words_max)
            words +=
                fmt::format("{}{} {}", words.empty() ? "" : ", ", clock_text(one.from), one.label);
        if (!axis.shows(one.from, one.to) || one.to == one.from) continue;
        const double left = axis.x_of(one.from);
        const Rect bar{left, row.y + 1, std::max(axis.x_of(one.to) - left, 2.0), row.height - 2};
        if (!one.is_outage) easel.box(bar, 4, {theme.follower}, {});
        const TextStyle style{.size = 14,
                              .align = one.is_outage ? Align::centre : Align::left,
                              .colour = one.is_outage ? theme.quiet : theme.on_light};
        if (text_width(one.label, style) + 12 <= bar.width)
            easel.text({bar.x + 6, bar.y, bar.width - 12, bar.height}, one.label, style);
    }
    return words;
}

std::string figure_of(const Track& track, std::int64_t value) {
    if (!track.is_latency) return std::to_string(value);
    const double milliseconds = static_cast<double>(value) / 1e6;
    return milliseconds >= 1000
               ? fmt::format("{:.1f} s", milliseconds / 1000)
               : fmt::format("{:.{}f} ms", milliseconds, milliseconds < 10 ? 1 : 0);
}

/// A bar for every other pixel, as high as the largest value there.
std::string paint_points(Easel& easel, const TimeAxisPlace& axis, const Track& track, Rect row) {
    const Theme& theme = easel.theme();
    const std::vector<Track::Point>& points = track.points;
    std::vector<std::int64_t> bars(static_cast<std::size_t>(row.width / 2) + 1, -1);
    auto next = std::ranges::lower_bound(points, axis.from, {}, &Track::Point::time);
    std::int64_t held = track.is_latency || next == points.begin() ? -1 : (next - 1)->value;
    for (std::size_t i = 0; i < bars.size(); ++i) {
        bars[i] = held;
        const double right = row.x + (2.0 * static_cast<double>(i + 1));
        for (; next != points.end() && axis.shows(next->time, next->time) &&
               axis.x_of(next->time) < right;
             ++next) {
            bars[i] = std::max(bars[i], next->value);
            if (!track.is_latency) held = next->value;
        }
    }
    const std::int64_t peak = std::max<std::int64_t>(std::ranges::max(bars), 0);
    for (std::size_t first = 0, end = 1; first < bars.size(); first = end++) {
        while (end < bars.size() && bars[end] == bars[first]) ++end;
        if (bars[first] < 0) continue;
        const double high = 1.5 + ((row.height - 5) * static_cast<double>(bars[first]) /
                                   static_cast<double>(std::max<std::int64_t>(peak, 1)));
        easel.box({row.x + (2.0 * static_cast<double>(first)), row.bottom() - 1 - high,
                   2.0 * static_cast<double>(end - first), high},
                  0, {track.is_latency ? theme.leader : theme.good}, {});
    }
    std::string words = easel.say("up to {}", figure_of(track, peak));
    const TextStyle style{.size = 14, .align = Align::right, .colour = theme.quiet};
    const double width = text_width(words, style) + 6;
    const double cursor = axis.x_of(axis.cursor);
    const double right = cursor > row.right() - width ? cursor - 6 : row.right();
    const Rect place{right - width, row.y, width, row.height - 4};
    easel.box(place, 0, {faded(theme.panel, 0.9)}, {});
    easel.text(place, words, style);
    return words;
}

}  // namespace

void paint_track(Easel& easel, const TimeAxisPlace& axis, const Track& track, double top) {
    constexpr double margin = 24;
    const Rect row{axis.left, top, axis.width, track_height};
    std::string words = track.points.empty() ? paint_spans(easel, axis, track, row)
                                             : paint_points(easel, axis, track, row);
    const Rect name{margin, top, axis.left - margin - 8, track_height};
    easel.text(name, track.name, {.size = 14, .colour = easel.theme().quiet},
               easel.entity(EntityKind::mark, "mark:track:" + track.id, name, track.name,
                            std::move(words)));
}

}  // namespace brokerscope::sim::scene
