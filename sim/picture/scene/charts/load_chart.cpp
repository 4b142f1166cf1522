#include "sim/picture/scene/charts/load_chart.h"

#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/timeline/timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

constexpr std::int64_t one_second = 1'000'000'000;

constexpr std::int64_t axis_lines = 4;  ///< above the one at 0

/// The end of an axis whose lines stand at round numbers: 4, 8, 12 … 40, 60, 80, 100, 120 …
std::int64_t rounded_up(std::int64_t value) {
    for (std::int64_t unit = axis_lines;; unit *= 10)
        for (const std::int64_t tenths : {10, 15, 20, 25, 30, 40, 50, 60, 80})
            if (const std::int64_t end = unit * tenths / 10; end >= value && end % axis_lines == 0)
                return end;
}

/// A value a slice of time.
struct Slice {
    double arriving = 0;  ///< a second
    double serving = 0;
    double lag = 0;
    double refusing = 0;
};

class Painter {
public:
    Painter(LoadRun run, const Look& look, LoadRun beside) : theme_(look.theme), easel_(look) {
        now_ = std::max(run.now, core::Instant{1});
        scale_ = std::clamp(std::min(look.size.width / 1280, look.size.height / 720), 1.0, 3.0);
        text_ = theme_.text * scale_;
        small_ = theme_.small * scale_;
        place_ = {small_ * 5, text_ * 3.4, look.size.width - small_ * 7,
                  look.size.height - text_ * 3.4 - small_ * 3};
        const double apart = small_ * 2.4;
        rates_ = {place_.x, place_.y, place_.width, (place_.height - apart) * 0.64};
        lags_ = {place_.x, rates_.bottom() + apart, place_.width,
                 place_.bottom() - rates_.bottom() - apart};
        // As a round number it says nothing of how long the run is.
        span_ = rounded_up(std::max(now_, beside.now).ns);
        const auto slices = static_cast<std::int64_t>(std::clamp(place_.width / 8, 10.0, 200.0));
        width_ = std::max<std::int64_t>(span_ / slices, 1);
        slices_ = slices_of(run);
        reach_ = reach_of(run);
        double rate = 1, lag = 1;
        for (const std::vector<Slice>& shown : {slices_, slices_of(beside)})
            for (const Slice& one : shown) {
                rate = std::max({rate, one.arriving, one.serving});
                lag = std::max(lag, one.lag);
            }
        rate_top_ = rounded_up(static_cast<std::int64_t>(rate + 0.999));
        lag_top_ = rounded_up(static_cast<std::int64_t>(lag));
        sum_ = at(run.points, now_.ns);
    }

    DrawList paint() {
        paint_head();
        if (sum_.arrived > 0) paint_reach();
        paint_axes();
        paint_lag();
        paint_areas();
        paint_line(&Slice::arriving, theme_.leader, 2);
        paint_line(&Slice::serving, theme_.consumer, 4);

        return std::move(easel_).finish();
    }

private:
    TextStyle small(Colour colour, Align align = Align::left, bool bold = false) const {
        return {.size = small_, .bold = bold, .align = align, .colour = colour};
    }
    static std::int64_t waiting(const LoadPoint& sum) {
        return std::max<std::int64_t>(sum.arrived - sum.done - sum.refused, 0);
    }
    static LoadPoint at(std::span<const LoadPoint> points, std::int64_t ns) {
        const auto later =
            std::ranges::upper_bound(points, core::Instant{ns}, {}, &LoadPoint::time);
        return later == points.begin() ? LoadPoint{} : *(later - 1);
    }

    /// The time over which a rate is averaged. It needs some twenty records, or it would be a comb.
    std::int64_t reach_of(LoadRun run) const {
        const std::int64_t now = run.now.ns;
        const std::int64_t twenty = now / std::max<std::int64_t>(at(run.points, now).done, 1) * 20;
        return std::max(2 * width_, std::min(twenty, now / 4));
    }

    void paint_reach() {
        easel_.text({rates_.centre().x, text_ * 2.2, rates_.width / 2, text_ * 1.1},
                    easel_.say("averaged over {:.3f} s", static_cast<double>(reach_) / one_second),
                    small(theme_.quiet, Align::right));
    }

    std::vector<Slice> slices_of(LoadRun run) const {
        std::vector<Slice> slices;
        const std::int64_t now = run.now.ns;
        const std::int64_t reach = reach_of(run);
        // The first few records say nothing about a rate.
        if (now < core::milliseconds(20).ns && at(run.points, now).arrived < 20) return slices;
        for (std::int64_t end = width_; end - width_ < now; end += width_) {
            const std::int64_t to = std::min(end, now);
            const std::int64_t from = std::max<std::int64_t>(to - reach, 0);
            const LoadPoint a = at(run.points, from), b = at(run.points, to);
            const double seconds = static_cast<double>(reach) / one_second;
            slices.push_back({static_cast<double>(b.arrived - a.arrived) / seconds,
                              static_cast<double>(b.done - a.done) / seconds,
                              static_cast<double>(waiting(b)),
                              static_cast<double>(b.refused - a.refused) / seconds});
        }
        return slices;
    }

    double x_of(std::size_t slice) const {
        const double ns =
            static_cast<double>(std::min(static_cast<std::int64_t>(slice + 1) * width_, now_.ns));
        return place_.x + place_.width * ns / static_cast<double>(span_);
    }
    static double y_of(double value, std::int64_t top, const Rect& chart) {
        return chart.bottom() - chart.height * value / static_cast<double>(top);
    }

    void paint_head() {
        const Slice last = slices_.empty() ? Slice{} : slices_.back();
        struct Entry {
            Translatable words;
            Translatable brief;
            double value = 0;
            Colour colour;
            bool filled = false;
        };
        std::vector<Entry> entries{
            {msg("arrivals/s"), msg("arrive/s"), last.arriving, theme_.leader},
            {msg("processed/s"), msg("done/s"), last.serving, theme_.consumer},
            {msg("not processed yet"), msg("waiting"), static_cast<double>(waiting(sum_)),
             faded(theme_.in_sync, 0.5), true}};
        if (sum_.refused > 0)
            entries.push_back({msg("rejected/s"), msg("rejected/s"), last.refusing,
                               faded(theme_.harm, 0.5), true});
        bool brief = false;
        const auto text_of = [&](const Entry& entry) {
            return fmt::format("{}  {}", easel_.say(brief ? entry.brief : entry.words),
                               static_cast<std::int64_t>(2 * entry.value + 1) / 2);
        };
        // In half a window they stand closer together.
        TextStyle style{.size = text_, .bold = true, .colour = theme_.ink};
        const double sign = small_ * 1.6;
        const auto width = [&] {
            double sum = 0;
            for (const Entry& entry : entries)
                sum += sign + style.size * 2 + text_width(text_of(entry), style);
            return sum;
        };
        // Room for all four, so that two charts beside each other use the same words.
        const double right = easel_.look().size.width - (entries.size() < 4 ? small_ * 13 : 0);
        if (place_.x + width() > right) style.size = small_;
        brief = place_.x + width() > right;
        double x = place_.x;
        for (const Entry& entry : entries) {
            const double height = entry.filled ? small_ : small_ * 0.35;
            easel_.box({x, text_ * 1.4 - height / 2, sign, height}, 2, {.colour = entry.colour},
                       {});
            x += sign + style.size * 0.5;
            const double wide = text_width(text_of(entry), style) + 1;
            easel_.text({x, text_ * 0.7, wide, text_ * 1.5}, text_of(entry), style);
            x += wide + style.size * 1.5;
        }
    }

    /// Its lines at round numbers, and above it what they count.
    void paint_axis(const Rect& chart, std::int64_t top, const Translatable& unit) {
        const Pen thin{.colour = theme_.link, .width = theme_.line * 0.6 * scale_};
        // In a low chart only every other line has a number.
        const int every = chart.height < small_ * 1.5 * axis_lines ? 2 : 1;
        for (int i = 0; i <= axis_lines; ++i) {
            const double y = chart.bottom() - chart.height * i / axis_lines;
            easel_.line({chart.x, y}, {chart.right(), y}, thin);
            if (i % every == 0)
                easel_.text({0, y - small_, chart.x - small_ * 0.5, small_ * 2},
                            fmt::format("{}", top * i / axis_lines),
                            small(theme_.quiet, Align::right));
        }
        easel_.text({chart.x, chart.y - small_ * 1.6, chart.width, small_ * 1.4}, easel_.say(unit),
                    small(theme_.quiet));
    }

    void paint_axes() {
        paint_axis(rates_, rate_top_, msg("records/s"));
        paint_axis(lags_, lag_top_, msg("waiting records"));
        for (int i = 0; i <= axis_lines; ++i)
            easel_.text({place_.x + place_.width * i / axis_lines - small_ * 4, place_.bottom() + 4,
                         small_ * 8, small_ * 1.6},
                        clock_text(core::Instant{span_ / axis_lines * i}),
                        small(theme_.quiet, Align::centre));
    }

    void paint_lag() {
        if (slices_.empty()) return;
        std::vector<Point> points{{lags_.x, lags_.bottom()}};
        for (std::size_t i = 0; i < slices_.size(); ++i)
            points.push_back({x_of(i), y_of(slices_[i].lag, lag_top_, lags_)});
        points.push_back({x_of(slices_.size() - 1), lags_.bottom()});
        easel_.polygon(std::move(points), {.colour = faded(theme_.in_sync, 0.5)},
                       {.colour = theme_.in_sync, .width = theme_.line * scale_});
    }

    /// Between two rates. `words` stand at its center of gravity, if they fit there.
    void paint_area(const auto& low, const auto& high, Colour fill, const Translatable& words) {
        std::vector<Point> outline{{rates_.x, rates_.bottom()}};
        std::vector<Point> floor;
        double area = 0, moment = 0;
        for (std::size_t i = 0; i < slices_.size(); ++i) {
            floor.push_back({x_of(i), y_of(low(slices_[i]), rate_top_, rates_)});
            outline.push_back(
                {x_of(i), std::min(y_of(high(slices_[i]), rate_top_, rates_), floor.back().y)});
            area += floor.back().y - outline.back().y;
            moment += (floor.back().y - outline.back().y) * static_cast<double>(i);
        }
        if (area < 1) return;
        const auto middle = static_cast<std::size_t>(moment / area);
        const Point top = outline[middle + 1];
        const double height = floor[middle].y - top.y;
        outline.insert(outline.end(), floor.rbegin(), floor.rend());
        easel_.polygon(std::move(outline), {.colour = fill}, {});
        const TextStyle style = small(theme_.ink, Align::centre, true);
        const double width = text_width(easel_.say(words), style) + 2;
        if (height >= small_ * 1.3 && area * (x_of(0) - place_.x) >= width * height)
            easel_.text({top.x - width / 2, top.y, width, height}, easel_.say(words), style);
    }

    /// The part of a peak that is queued has the same area as the work that is done later.
    void paint_areas() {
        const auto accepted = [](const Slice& one) {
            return std::max(one.arriving - one.refusing, 0.0);
        };
        const auto served = [](const Slice& one) { return one.serving; };
        paint_area([](const Slice&) { return 0.0; },
                   [&](const Slice& one) { return std::min(accepted(one), one.serving); },
                   faded(theme_.consumer, 0.3), msg("processed"));
        paint_area(served, accepted, faded(theme_.in_sync, 0.5), msg("queued"));
        paint_area(accepted, served, faded(theme_.in_sync, 0.5), msg("processed later"));
        paint_area(
            accepted, [](const Slice& one) { return one.arriving; }, faded(theme_.harm, 0.5),
            msg("rejected"));
    }

    void paint_line(double Slice::* value, Colour colour, double width) {
        std::vector<Point> points{{rates_.x, rates_.bottom()}};
        for (std::size_t i = 0; i < slices_.size(); ++i)
            points.push_back({x_of(i), y_of(slices_[i].*value, rate_top_, rates_)});
        easel_.path(std::move(points), {.colour = colour, .width = width * scale_});
    }

    const Theme& theme_;
    Easel easel_;
    core::Instant now_;
    LoadPoint sum_;  ///< up to now
    double scale_ = 1, text_ = 16, small_ = 13;
    Rect place_;         ///< of both charts
    Rect rates_, lags_;  ///< above, below
    std::int64_t span_ = 1, width_ = 1, rate_top_ = 1, lag_top_ = 1;
    std::int64_t reach_ = 0;
    std::vector<Slice> slices_;
};

}  // namespace

std::vector<LoadPoint> load_points(const scenario::Scenario& scenario, TraceReader& reader) {
    std::string group, node;
    for (const scenario::Client& client : scenario.clients)
        if (client.consumer && node.empty()) {
            node = client.id;
            group = client.consumer->group();
        }
    const trace::NameTable& names = reader.names();
    const auto serves = [&](trace::Name name) {
        const scenario::Client* client = scenario.client(names.text(name));
        return client != nullptr && client->consumer &&
               (client->id == node || (!group.empty() && client->consumer->group() == group));
    };
    std::vector<LoadPoint> points;
    LoadPoint sum;
    // A record that is retried or redelivered is one piece of work.
    std::set<std::pair<trace::Partition, core::Offset>> begun;
    const auto is_new_work = [&](const trace::RecordProcessed& fact) {
        return begun.emplace(fact.partition, fact.offset).second;
    };
    for (std::size_t i = reader.lower_bound(core::Instant{}); i < reader.size(); ++i) {
        const trace::Event& event = reader.at(i);
        const auto* appended = std::get_if<trace::BatchAppended>(&event.payload);
        const auto* processed = std::get_if<trace::RecordProcessed>(&event.payload);
        const auto* polled = std::get_if<trace::RecordPolled>(&event.payload);
        // New records take the offsets that a new leader lacks.
        if (const auto* led = std::get_if<trace::LeaderStarted>(&event.payload))
            begun.erase(begun.lower_bound({led->partition, led->log_end_offset}),
                        begun.upper_bound({led->partition, core::Offset{INT64_MAX}}));
        if (appended != nullptr && appended->role == trace::Role::leader && !appended->control &&
            !names.text(appended->partition.topic).starts_with("__"))
            sum.arrived += appended->count;
        else if (std::holds_alternative<trace::CallMade>(event.payload))
            ++sum.arrived;
        else if (std::holds_alternative<trace::CallRefused>(event.payload))
            ++sum.refused;
        else if (std::holds_alternative<trace::ServiceEffect>(event.payload) ||
                 (processed != nullptr && serves(event.node) && is_new_work(*processed)))
            ++sum.done;
        else if (polled != nullptr && serves(event.node) &&
                 scenario.is_real(names.text(event.node)))
            sum.done += polled->count;  // the last that is seen of a real program's work
        else
            continue;
        sum.time = event.time;
        if (!points.empty() && points.back().time == sum.time)
            points.back() = sum;
        else
            points.push_back(sum);
    }
    return points;
}

DrawList load_chart(LoadRun run, const Look& look, LoadRun beside) {
    return Painter(run, look, beside).paint();
}

}  // namespace brokerscope::sim::scene
