// What the disks did, over time: a row a figure.

#include "sim/picture/scene/disk/disk_parts.h"
#include "sim/picture/scene/timeline/timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

namespace brokerscope::sim::scene {

namespace {

struct Figure {
    Translatable name;
    std::int64_t DiskSample::* value;
    Colour colour;
    bool in_bytes = true;
    bool is_level = false;  ///< it goes up and down; else it is a sum, and its growth is drawn
};

class FigurePainter {
public:
    explicit FigurePainter(const DiskPicture& picture)
        : picture_(picture), place_(picture.plan.charts), samples_(picture.view.samples) {}

    void paint() {
        std::vector<Figure> figures = all();
        const double clock = picture_.plan.small * 1.5;
        const double least = picture_.plan.text * 1.7;
        const auto room = static_cast<std::size_t>(std::max(0.0, (place_.height - clock) / least));
        if (room == 0 || samples_.empty()) return;
        if (figures.size() > room) figures.resize(room);
        const double high = std::min((place_.height - clock) / static_cast<double>(figures.size()),
                                     picture_.plan.text * 4.5);
        double y = place_.y;
        for (const Figure& figure : figures) {
            paint_row(figure, {place_.x, y, place_.width, high});
            y += high;
        }
        const TextStyle style = picture_.small(theme().quiet);
        picture_.easel.text({place_.x, y, place_.width / 2, clock}, clock_text(core::Instant{}),
                            style);
        picture_.easel.text({place_.centre().x, y, place_.width / 2, clock},
                            clock_text(picture_.now), picture_.small(theme().quiet, Align::right));
    }

private:
    const Theme& theme() const { return picture_.easel.theme(); }

    /// The first ones matter most where there is no room for all.
    std::vector<Figure> all() const {
        std::vector<Figure> figures{
            {msg("unsynced, all files"), &DiskSample::dirty_bytes, theme().out_of_sync, true, true},
            {msg("to a device", "written"), &DiskSample::written_bytes, theme().leader},
            {msg("from a device", "read"), &DiskSample::read_bytes, theme().in_sync},
            {msg("cache misses (pages)"), &DiskSample::pages_missed, theme().consumer, false}};
        if (picture_.view.has_arm)
            figures.push_back({msg("seeks"), &DiskSample::seeks, theme().quiet, false});
        return figures;
    }

    void paint_row(const Figure& figure, const Rect& row) {
        const std::int64_t now = samples_.back().*figure.value;
        const Rect& labels = picture_.plan.labels;
        const double middle = row.centre().y;
        const double line = picture_.plan.small * 1.25;
        picture_.easel.text({labels.x, middle - line, labels.width, line},
                            picture_.easel.say(figure.name),
                            picture_.small(theme().ink, Align::left, true));
        picture_.easel.text({labels.x, middle, labels.width, line},
                            figure.in_bytes ? bytes_text(now) : fmt::format("{}", now),
                            picture_.small(theme().quiet));
        const Rect chart{row.x, row.y + row.height * 0.12, row.width, row.height * 0.8};
        picture_.easel.line({chart.x, chart.bottom()}, {chart.right(), chart.bottom()},
                            picture_.pen(theme().link, 0.7));
        std::vector<std::int64_t> values = values_of(figure, chart.width);
        const std::int64_t most = std::ranges::max(values);
        if (most <= 0) return;
        const double step = chart.width / static_cast<double>(values.size());
        // Boxes: a path of so many corners would take longer to paint than all the rest.
        for (std::size_t i = 0, end = 0; i < values.size(); i = end) {
            while (end < values.size() && values[end] == values[i]) ++end;
            const double high =
                chart.height * static_cast<double>(values[i]) / static_cast<double>(most);
            if (high > 0)
                picture_.easel.box({chart.x + step * static_cast<double>(i), chart.bottom() - high,
                                    step * static_cast<double>(end - i), high},
                                   0, {.colour = figure.colour}, {});
        }
    }

    /// Of equal slices of time up to now: the growth in each, or the highest level.
    std::vector<std::int64_t> values_of(const Figure& figure, double width) const {
        const auto count = static_cast<std::int64_t>(std::clamp(width / 5, 10.0, 240.0));
        std::vector<std::int64_t> values(static_cast<std::size_t>(count), 0);
        const std::int64_t span = std::max<std::int64_t>(picture_.now.ns, 1);
        std::int64_t before = 0;
        std::int64_t reached = 0;
        for (const DiskSample& sample : samples_) {
            const std::int64_t slice =
                std::clamp<std::int64_t>(sample.time.ns / (span / count + 1), 0, count - 1);
            const std::int64_t value = sample.*figure.value;
            std::int64_t& shown = values[static_cast<std::size_t>(slice)];
            if (figure.is_level) {
                // Between two samples it stays as it was.
                for (; reached < slice; ++reached)
                    values[static_cast<std::size_t>(reached + 1)] = before;
                shown = std::max(shown, value);
            } else {
                shown += value - before;
            }
            before = value;
        }
        for (; figure.is_level && reached + 1 < count; ++reached)
            values[static_cast<std::size_t>(reached + 1)] = before;
        return values;
    }

    const DiskPicture& picture_;
    const Rect& place_;
    const std::vector<DiskSample>& samples_;
};

}  // namespace

void paint_figures(const DiskPicture& picture) { FigurePainter(picture).paint(); }

}  // namespace brokerscope::sim::scene
