#include "sim/screen/playback/tracks_view.h"

#include "sim/picture/scene/timeline/timeline.h"
#include "sim/picture/stage/marks.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

constexpr core::Duration axis_min = core::milliseconds(4);
constexpr double track_height = 21;
constexpr double track_names = 176;

class TracksPainter {
public:
    TracksPainter(scene::DrawList& list, const scene::Look& look, core::Instant from,
                  core::Duration span)
        : pad_(list, look.theme, look.language),
          theme_(look.theme),
          from_(from),
          span_(span),
          row_{track_names, 0, std::max(look.size.width - track_names - 16, 1.0),
               track_height - 2} {}

    void paint(const RunTracks& tracks, const Playhead& playhead, bool is_zoomed) {
        pad_.sketch.line({0, 0.5}, {pad_.list.size.width, 0.5}, {theme_.hairline, 1});
        pad_.sketch.begin(scene::EntityKind::time, "track-time",
                          {row_.x, 0, row_.width, TracksView::height},
                          pad_.say("time axis of the tracks"),
                          scene::clock_text(from_) + " – " + scene::clock_text(from_ + span_));
        pad_.sketch.end();
        paint_axis(is_zoomed);
        begin_row("faults", pad_.say("Faults and problems"), labels_of(tracks.faults));
        paint_spans(tracks.faults, theme_.hairline, playhead.recording().harms());
        const scene::Rect faults_row = row_;
        // A cluster can be without topics.
        begin_row("leaders",
                  tracks.partition.starts_with('/') ? pad_.say("Leader")
                                                    : pad_.say("Leader of {}", tracks.partition),
                  labels_of(tracks.leaders));
        paint_spans(tracks.leaders, theme_.follower);
        if (!tracks.group.empty())
            paint_series("lag", pad_.say("Lag of {}", tracks.group), tracks.lag, false);
        if (!tracks.latency.empty())
            paint_series("latency", pad_.say("Produce latency"), tracks.latency, true);
        const double x = x_of(playhead.time());
        pad_.sketch.box({x - 1.5, track_height - 4, 3, TracksView::height - track_height + 2}, 1.5,
                        {theme_.attention}, {theme_.ink, 1});
        // A run opens on its problem, whose sign the cursor must not hide.
        row_ = faults_row;
        paint_harms(playhead.recording().harms());
    }

private:
    double x_of(core::Instant time) const {
        const double part = static_cast<double>((time - from_).ns) / static_cast<double>(span_.ns);
        return row_.x + (std::clamp(part, 0.0, 1.0) * row_.width);
    }
    bool shows(core::Instant from, core::Instant to) const {
        return to >= from_ && from <= from_ + span_;
    }

    static std::string labels_of(const std::vector<RunTracks::Span>& spans) {
        constexpr std::size_t length_max = 200;
        std::string text;
        for (const RunTracks::Span& one : spans)
            if (one.to > core::Instant{} && text.size() < length_max)
                text += fmt::format("{}{} {}", text.empty() ? "" : ", ",
                                    scene::clock_text(one.from), one.label);
        return text;
    }

    void paint_axis(bool is_zoomed) {
        using stage::Button;
        pad_.button({12, 2, 28, 18}, {.id = "tracks-out",
                                      .text = "−",
                                      .look = Button::Look::flat,
                                      .name = pad_.say("Zoom the tracks out"),
                                      .is_enabled = is_zoomed});
        pad_.button({42, 2, 28, 18}, {.id = "tracks-in",
                                      .text = "+",
                                      .look = Button::Look::flat,
                                      .name = pad_.say("Zoom the tracks in"),
                                      .is_enabled = span_ > axis_min});
        constexpr double label = 90;
        const double least = static_cast<double>(span_.ns) * label / row_.width;
        std::int64_t tick = core::milliseconds(1).ns;
        for (int i = 0; static_cast<double>(tick) < least; ++i)
            tick = i % 3 == 1 ? tick * 5 / 2 : tick * 2;
        for (core::Instant time{(from_.ns + tick - 1) / tick * tick}; time <= from_ + span_;
             time.ns += tick) {
            const double x = x_of(time);
            pad_.sketch.line({x, 4}, {x, TracksView::height}, {theme_.track, 1});
            if (x + label - 20 < pad_.list.size.width)
                pad_.sketch.text({x + 3, 2, label - 20, 16},
                                 fmt::format("{} s", static_cast<double>(time.ns) / 1e9),
                                 pad_.quiet(13));
        }
    }

    void begin_row(std::string_view id, const std::string& name, std::string description) {
        row_.y += track_height - 0.5;
        const scene::Rect place{16, row_.y, track_names - 22, row_.height};
        pad_.sketch.begin(scene::EntityKind::mark, fmt::format("mark:track:{}", id), place, name,
                          std::move(description));
        pad_.write(place, {name}, pad_.plain(14));
        pad_.sketch.end();
    }

    /// Of spans that overlap, the later one is on top, and cuts the label of the earlier one.
    void paint_spans(const std::vector<RunTracks::Span>& spans, scene::Colour fill,
                     std::span<const Harm> signs = {}) {
        for (std::size_t i = 0; i < spans.size(); ++i) {
            const RunTracks::Span& one = spans[i];
            if (!shows(one.from, one.to) ||
                (one.is_outage && one.to == one.from && fill != theme_.hairline))
                continue;
            const double left = x_of(one.from);
            const scene::Rect bar{left, row_.y + 1, std::max(x_of(one.to) - left, 3.0),
                                  row_.height - 1};
            pad_.sketch.box(bar, 3, {one.is_outage ? theme_.frame : fill},
                            {theme_.edge, one.is_outage ? 1.0 : 0.5,
                             one.is_outage ? scene::Dash::dashed : scene::Dash::solid});
            double right = i + 1 < spans.size() ? x_of(spans[i + 1].from) : row_.right();
            if (const auto sign = std::ranges::upper_bound(signs, one.from, {}, &Harm::time);
                sign != signs.end())
                right = std::min(right, x_of(sign->time) - 6);
            const double room = right - left - 8;
            scene::TextStyle style = pad_.plain(13);
            if (fill == theme_.follower && !one.is_outage) style.colour = theme_.on_light;
            if (scene::text_width(one.label, style) <= room)
                pad_.sketch.text({left + 6, bar.y, room, bar.height}, one.label, style);
        }
    }

    void paint_harms(std::span<const Harm> harms) {
        constexpr double radius = 7;
        double free_from = 0;
        for (const Harm& harm : harms) {
            const double x = x_of(harm.time);
            if (!shows(harm.time, harm.time) || x < free_from) continue;
            free_from = x + (radius * 2);
            scene::draw_harm_sign(
                pad_.sketch, {x, row_.centre().y}, radius,
                harm.is_on_a_card() ? stage::sign_of(harm) : scene::HarmSign::other, theme_);
        }
    }

    /// A bar for every other pixel, as high as the largest value there. A lag holds until the next.
    void paint_series(std::string_view id, const std::string& name,
                      const std::vector<RunTracks::Point>& points, bool is_latency) {
        std::vector<std::int64_t> bars(static_cast<std::size_t>(row_.width / 2) + 1, -1);
        auto next = std::ranges::lower_bound(points, from_, {}, &RunTracks::Point::time);
        std::int64_t held = is_latency || next == points.begin() ? -1 : (next - 1)->value;
        for (std::size_t i = 0; i < bars.size(); ++i) {
            bars[i] = held;
            const double right = row_.x + (2.0 * static_cast<double>(i + 1));
            for (;
                 next != points.end() && shows(next->time, next->time) && x_of(next->time) < right;
                 ++next) {
                bars[i] = std::max(bars[i], next->value);
                if (!is_latency) held = next->value;
            }
        }
        const std::int64_t peak = std::max<std::int64_t>(std::ranges::max(bars), 0);
        const std::string top =
            pad_.say("up to {}", is_latency ? stage::duration_text(core::Duration{peak})
                                            : std::to_string(peak));
        begin_row(id, name, top);
        for (std::size_t first = 0, end = 1; first < bars.size(); first = end++) {
            while (end < bars.size() && bars[end] == bars[first]) ++end;
            if (bars[first] < 0) continue;
            const double high = 1.5 + ((row_.height - 3) * static_cast<double>(bars[first]) /
                                       static_cast<double>(std::max<std::int64_t>(peak, 1)));
            pad_.sketch.box({row_.x + (2.0 * static_cast<double>(first)), row_.bottom() - high,
                             2.0 * static_cast<double>(end - first), high},
                            0, {is_latency ? theme_.leader : theme_.good});
        }
        const scene::TextStyle style = pad_.quiet(13, scene::Align::right);
        const double width = scene::text_width(top, style) + 6;
        const scene::Rect place{row_.right() - width, row_.y, width, row_.height - 3};
        pad_.sketch.box(place, 0, {scene::faded(theme_.panel, 0.9)});
        pad_.sketch.text(place, top, style);
    }

    stage::Marks pad_;
    const scene::Theme& theme_;
    core::Instant from_;
    core::Duration span_;
    scene::Rect row_;  // the latest, without its name
};

}  // namespace

void TracksView::follow(core::Instant cursor, core::Instant end) {
    const core::Duration span = std::max(core::Duration{end.ns >> zoom_}, axis_min);
    if (span != span_ || cursor < from_ || cursor > from_ + span) from_ = cursor - (span / 2);
    span_ = span;
    from_ = std::max(std::min(from_, end - span), core::Instant{});
}

scene::DrawList TracksView::draw(const RunTracks& tracks, const Playhead& playhead,
                                 const scene::Look& look) {
    follow(playhead.time(), tracks.end);
    scene::DrawList list{.size = look.size, .ground = look.theme.panel};
    TracksPainter(list, look, from_, span_).paint(tracks, playhead, zoom_ > 0);
    return list;
}

bool TracksView::press(std::string_view entity, double across, Playhead& playhead) {
    if (entity == "track-time")
        playhead.seek(from_ + core::Duration{static_cast<std::int64_t>(
                                  std::clamp(across, 0.0, 1.0) * static_cast<double>(span_.ns))});
    else if (entity == "button:tracks-in")
        zoom_ += span_ > axis_min ? 1 : 0;
    else if (entity == "button:tracks-out")
        zoom_ = std::max(zoom_ - 1, 0);
    else
        return false;
    follow(playhead.time(), playhead.recording().end());
    return true;
}

}  // namespace brokerscope::sim
