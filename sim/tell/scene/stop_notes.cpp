#include "sim/tell/scene/stop_notes.h"

#include "sim/tell/scene/icons.h"
#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace brokerscope::sim::scene {

namespace {

/// The strip's height in letters. A projector has larger letters and fewer lines.
double letters_high(const Theme& theme, bool is_brief) {
    if (is_brief) return 3.6;
    return theme.least < 1 ? 5.5 : 8;
}

bool is_answer(const Happening& one) {
    return one.kind == Happening::Kind::right || one.kind == Happening::Kind::wrong;
}

/// A pointer from below would seem to mean another node.
bool has_node_below(const Entity& node, const DrawList& picture) {
    const double x = node.bounds.centre().x;
    return std::ranges::any_of(picture.entities, [&](const Entity& other) {
        return other.kind == EntityKind::node && other.bounds.y >= node.bounds.bottom() &&
               other.bounds.x <= x && x < other.bounds.right();
    });
}

class NotesPainter {
public:
    NotesPainter(const StopNotes& notes, const Look& look, DrawList& list)
        : notes_(notes),
          theme_(look.theme),
          sketch_(list),
          unit_(look.size.height / letters_high(look.theme, notes.is_brief)),
          room_{unit_ * 0.8, 0, look.size.width - unit_ * 1.6, look.size.height - unit_ * 0.15} {}

    void paint(const DrawList* above) {
        if (unit_ < 8 || room_.width < unit_ * 10) return;
        const Happening* callout = notes_.callout();
        if (callout != nullptr) paint_callout(*callout, above);
        paint_tags();
        paint_history(callout);
    }

private:
    /// In smaller letters rather than cut, down to what can still be read.
    TextStyle fitted(std::string_view text, TextStyle style, double width) const {
        const double wanted = text_width(text, style);
        if (wanted > width) style.size *= std::max((width - 0.5) / wanted, 0.82);
        return style;
    }

    void paint_callout(const Happening& one, const DrawList* above) {
        const bool is_harm = one.kind == Happening::Kind::harm;
        const TextStyle time{.size = unit_, .colour = theme_.ink};
        const double pad = unit_ * 0.8;
        double lead = text_width(one.when, time) + unit_ * 0.7;
        // The time gives way before the words are cut.
        const double least = text_width(one.text, {.size = unit_ * 0.95, .bold = true});
        if (one.when.empty() || lead + least + 2 * pad > room_.width) lead = 0;
        const TextStyle words = fitted(
            one.text,
            {.size = unit_ * 1.14, .bold = true, .colour = is_harm ? theme_.violation : theme_.ink},
            room_.width - lead - 2 * pad);
        const double width =
            std::min(lead + text_width(one.text, words) + 2 * pad + 1, room_.width);
        const Entity* node = above == nullptr ? nullptr : above->find("node:" + one.node);
        const double x = node != nullptr ? node->bounds.centre().x : room_.centre().x;
        const Rect box{std::max(room_.x, std::min(x - width / 2, room_.right() - width)),
                       unit_ * 0.5, width, unit_ * 1.9};
        const Brush fill{is_harm ? theme_.harm_tint : theme_.attention_tint};
        const Pen edge{is_harm ? theme_.harm : theme_.attention, 2};
        sketch_.begin(EntityKind::mark, "mark:callout", box, one.text, one.when);
        sketch_.box(box, unit_ * 0.6, fill, edge);
        if (node != nullptr && !has_node_below(*node, *above)) {
            const double tip = std::clamp(x, box.x + unit_ * 1.3, box.right() - unit_ * 1.3);
            const double half = unit_ * 0.55;
            sketch_.polygon({{tip - half, box.y + 1.5}, {tip, 1}, {tip + half, box.y + 1.5}}, fill);
            sketch_.polyline({{tip - half, box.y}, {tip, 1}, {tip + half, box.y}}, edge);
        }
        if (lead > 0) sketch_.text({box.x + pad, box.y, lead, box.height}, one.when, time);
        sketch_.text({box.x + pad + lead, box.y, width - lead - 2 * pad, box.height}, one.text,
                     words);
        sketch_.end();
        take_top(box.bottom() + unit_ * 0.1);
    }

    void take_top(double y) {
        room_.height -= y - room_.y;
        room_.y = y;
    }

    TextStyle tag_style(const NoteTag& tag, bool of_value) const {
        Colour colour = theme_.ink;
        if (tag.kind == NoteTag::Kind::setting) colour = theme_.quiet;
        if (tag.kind == NoteTag::Kind::harm) colour = theme_.violation;
        if (tag.kind == NoteTag::Kind::change) colour = theme_.ground;
        return {.size = unit_ * (room_.width < unit_ * 60 ? 0.93 : 1),
                .bold = of_value && tag.kind != NoteTag::Kind::key,
                .colour = colour};
    }
    double lead_of(const NoteTag& tag) const {
        return unit_ * (tag.kind == NoteTag::Kind::key ? 1.6 : 0.6);
    }
    double name_width(const NoteTag& tag) const {
        const bool is_joined = tag.name.empty() || tag.value.empty() || tag.name.ends_with('=');
        return text_width(tag.name, tag_style(tag, false)) + (is_joined ? 0.1 : unit_ * 0.35);
    }
    double width_of(const NoteTag& tag) const {
        return lead_of(tag) + name_width(tag) + text_width(tag.value, tag_style(tag, true)) +
               unit_ * 0.6;
    }

    void paint_tag(std::size_t number, Rect box) {
        const NoteTag& tag = notes_.tags[number];
        Brush fill{theme_.panel};
        Pen edge{theme_.edge, 1};
        if (tag.kind == NoteTag::Kind::setting) edge.colour = fill.colour = theme_.frame;
        if (tag.kind == NoteTag::Kind::change) edge.colour = fill.colour = theme_.ink;
        if (tag.kind == NoteTag::Kind::harm) {
            fill = {theme_.harm_tint};
            edge.colour = theme_.harm;
        }
        sketch_.begin(EntityKind::mark, fmt::format("mark:tag:{}", number), box, tag.name,
                      tag.value);
        sketch_.box(box, box.height / 2, fill, edge);
        if (tag.kind == NoteTag::Kind::key)
            sketch_.circle({box.x + unit_ * 0.85, box.centre().y}, unit_ * 0.45,
                           {key_colour(tag.key)});
        const double x = box.x + lead_of(tag);
        const double name = name_width(tag);
        sketch_.text({x, box.y, name, box.height}, tag.name, tag_style(tag, false));
        sketch_.text({x + name, box.y, box.right() - x - name, box.height}, tag.value,
                     tag_style(tag, true));
        sketch_.end();
    }

    /// At the bottom, in one row; in two if the important ones need it.
    void paint_tags() {
        const double step = unit_ * 1.68;
        const std::size_t rows_max = notes_.is_brief || room_.height >= 2 * step + unit_ ? 2 : 1;
        std::vector<double> ends;
        std::vector<std::pair<std::size_t, Rect>> placed;
        for (std::size_t i = 0; i < notes_.tags.size(); ++i) {
            const double width = width_of(notes_.tags[i]);
            if (width > room_.width) continue;
            auto row =
                std::ranges::find_if(ends, [&](double x) { return x + width <= room_.width; });
            const bool is_optional = notes_.tags[i].kind == NoteTag::Kind::setting;
            if (row == ends.end() && ends.size() >= (is_optional ? 1 : rows_max)) continue;
            if (row == ends.end()) row = ends.insert(row, 0);
            placed.push_back({i,
                              {room_.x + *row, static_cast<double>(row - ends.begin()) * step,
                               width, unit_ * 1.5}});
            *row += width + unit_ * 0.4;
        }
        room_.height -= static_cast<double>(ends.size()) * step;
        for (auto& [number, box] : placed) {
            box.y += (notes_.is_brief ? room_.centre().y : room_.bottom()) + unit_ * 0.15;
            paint_tag(number, box);
        }
    }

    void paint_line(const Happening& one, Rect line, double lead) {
        sketch_.begin(EntityKind::mark,
                      fmt::format("mark:happening:{}", &one - notes_.happenings.data()), line,
                      one.text, one.when);
        const bool is_right = one.kind == Happening::Kind::right;
        if (is_answer(one))
            draw_icon(sketch_, is_right ? Icon::tick : Icon::close,
                      {line.x + unit_ * 0.6, line.centre().y}, unit_,
                      is_right ? theme_.good : theme_.quiet);
        sketch_.text({line.x, line.y, lead - unit_ * 0.6, line.height}, one.when,
                     {.size = unit_ * 0.93, .align = Align::right, .colour = theme_.quiet});
        const TextStyle words{
            .size = unit_,
            .bold = is_right,
            .colour = one.kind == Happening::Kind::harm ? theme_.violation : theme_.ink};
        const Rect rest{line.x + lead, line.y, line.width - lead, line.height};
        sketch_.text(rest, one.text, fitted(one.text, words, rest.width));
        sketch_.end();
    }

    /// The heaviest that have room, in their order, down the columns.
    void paint_history(const Happening* callout) {
        const double step = unit_ * 1.22;
        const auto rows = static_cast<std::size_t>(std::clamp(room_.height / step, 0.0, 5.0));
        std::vector<const Happening*> shown;
        for (const Happening& one : notes_.happenings)
            if (&one != callout) shown.push_back(&one);
        const bool are_answers = !shown.empty() && is_answer(*shown.front());
        const std::size_t columns = room_.width > unit_ * 70 && !are_answers ? 2 : 1;
        std::ranges::stable_sort(shown, std::greater{}, &Happening::weight);
        shown.resize(std::min({shown.size(), rows * columns, 6UZ}));
        std::ranges::sort(shown);
        double lead = unit_ * 1.6;
        for (const Happening* one : shown)
            lead = std::max(lead, text_width(one->when, {.size = unit_ * 0.93}) + unit_ * 0.7);
        const std::size_t used = (shown.size() + columns - 1) / columns;
        const double width = room_.width / static_cast<double>(columns);
        const double top = room_.centre().y - static_cast<double>(used) * step / 2;
        for (std::size_t i = 0; i < shown.size(); ++i) {
            const std::size_t column = i / used;
            paint_line(*shown[i],
                       {room_.x + static_cast<double>(column) * width,
                        top + static_cast<double>(i % used) * step, width, step},
                       lead);
        }
    }

    const StopNotes& notes_;
    const Theme& theme_;
    Sketch sketch_;
    double unit_;  ///< the size of ordinary letters
    Rect room_;    ///< what is still free
};

}  // namespace

const Happening* StopNotes::callout() const {
    const auto heaviest = std::ranges::max_element(happenings, {}, &Happening::weight);
    return heaviest == happenings.end() || is_answer(*heaviest) ? nullptr : &*heaviest;
}

double notes_height(Size area, const Theme& theme, bool is_brief) {
    const double letters = std::min(area.height / 33.5, area.width / 97);
    const double least = theme.least < 1 ? 16 : 14;
    return std::round(std::clamp(letters, least, least * 1.3) * letters_high(theme, is_brief));
}

DrawList stop_notes(const StopNotes& notes, const Look& look, const DrawList* above) {
    DrawList list{.size = look.size, .ground = look.theme.ground, .items = {}, .entities = {}};
    NotesPainter(notes, look, list).paint(above);
    return list;
}

}  // namespace brokerscope::sim::scene
