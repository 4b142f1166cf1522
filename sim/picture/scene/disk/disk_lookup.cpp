#include "sim/picture/scene/disk/disk_parts.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/timeline/timeline.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scene {

namespace {

class LookupPainter {
public:
    LookupPainter(const DiskPicture& picture, const LogLookup& lookup)
        : picture_(picture), plan_(picture.plan), lookup_(lookup) {}

    void paint() {
        if (!lookup_.found) {
            const Translatable none = msg("It is not in this log.");
            picture_.easel.text(line(0), picture_.easel.say(none), words());
            return;
        }
        tell_segment();
        tell_index();
        tell_scan();
    }

private:
    const Theme& theme() const { return picture_.easel.theme(); }
    TextStyle words() const { return picture_.text(theme().ink); }
    Rect line(int number) const {
        const double high = plan_.steps.height / 3;
        return {plan_.steps.x, plan_.steps.y + high * number, plan_.steps.width, high};
    }
    /// Returns where the words end.
    double tell(int number, const std::string& text) {
        Rect row = line(number - 1);
        paint_step(picture_, {row.x + plan_.text * 0.7, row.centre().y}, number);
        row.x += plan_.text * 1.8;
        row.width -= plan_.text * 1.8;
        picture_.easel.text(row, text, words());
        return row.x + text_width(text, words()) + plan_.text * 0.6;
    }
    std::string sought() const {
        if (!lookup_.time) return fmt::format("{}", lookup_.offset.value);
        return time_text(*lookup_.time);
    }
    std::string time_text(core::WallTime time) const {
        return clock_text(core::Instant{} +
                          core::milliseconds(time.value - picture_.view.story_begin.value));
    }

    void tell_segment() {
        const Translatable by_offset = msg("{1} is the last file that starts at or before {0}.");
        const Translatable by_time = msg("{1} is the first file with a record at {0} or later.");
        tell(1, picture_.easel.say(lookup_.time ? by_time : by_offset, sought(),
                                   segment_text(picture_.view.segments[lookup_.segment].base)));
    }

    /// Each entry that was looked at: a hollow one was too far.
    void tell_index() {
        const bool by_time = lookup_.time.has_value() && !lookup_.time_probes.empty();
        const std::vector<IndexProbe>& probes = by_time ? lookup_.time_probes : lookup_.probes;
        if (probes.empty()) {
            tell(2, picture_.easel.say("Its index is empty, so the scan starts at byte 0."));
            return;
        }
        const Translatable words = msg("Binary search in its index of {} entries:");
        const std::int64_t entries = picture_.view.segments[lookup_.segment].entries;
        double x = tell(2, picture_.easel.say(words, entries));
        const Rect row = line(1);
        const TextStyle style = picture_.small(theme().ink, Align::centre);
        for (const IndexProbe& probe : probes) {
            const std::string name =
                by_time ? time_text(probe.time) : fmt::format("{}", probe.offset.value);
            const double wide = text_width(name, style) + plan_.small;
            if (x + wide > row.right()) return;
            const Rect chip{x, row.centre().y - plan_.small * 0.75, wide, plan_.small * 1.5};
            const bool is_start = lookup_.start && probe.offset == lookup_.start->offset;
            const Colour fill = is_start          ? theme().leader
                                : probe.is_behind ? theme().panel
                                                  : theme().in_sync;
            picture_.easel.box(
                chip, plan_.small * 0.5, {.colour = fill},
                picture_.pen(theme().edge, 1, probe.is_behind ? Dash::dotted : Dash::solid));
            picture_.easel.text(chip, name, picture_.small(ink_on(fill, theme()), Align::centre));
            x = chip.right() + plan_.small * 0.4;
        }
    }

    void tell_scan() {
        std::int64_t all = 0;
        for (const StoredSegment& one : picture_.view.segments) all += one.size;
        const std::int64_t from = lookup_.start ? lookup_.start->position : 0;
        const Translatable words =
            msg("The scan starts at byte {}, {} before the batch. The log holds {}.");
        tell(3, picture_.easel.say(words, from, bytes_text(lookup_.passed_bytes), bytes_text(all)));
    }

    const DiskPicture& picture_;
    const DiskPlan& plan_;
    const LogLookup& lookup_;
};

}  // namespace

void paint_step(const DiskPicture& picture, Point centre, int number) {
    const Theme& theme = picture.easel.theme();
    const double radius = picture.plan.text * 0.62;
    const Rect disc{centre.x - radius, centre.y - radius, 2 * radius, 2 * radius};
    picture.easel.ellipse(disc, {.colour = theme.lit}, picture.pen(theme.panel));
    picture.easel.text(disc, fmt::format("{}", number),
                       picture.small(ink_on(theme.lit, theme), Align::centre, true));
}

void paint_lookup(const DiskPicture& picture) {
    if (picture.view.lookup && picture.plan.steps.height > 0)
        LookupPainter(picture, *picture.view.lookup).paint();
}

}  // namespace brokerscope::sim::scene
