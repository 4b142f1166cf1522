#include "sim/tell/scene/stage_column.h"

#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <tuple>

namespace brokerscope::sim::scene {

Rect Column::take(double height) {
    const Rect line{room.x, room.y, room.width, height};
    room.y += height;
    room.height -= height;
    return line;
}

void Column::text(std::string_view what, TextStyle style) {
    const std::size_t space = what.find("  ");
    if (space != std::string_view::npos && text_width(what, style) > room.width) {
        text(what.substr(0, space), style);
        return text(what.substr(space + 2), style);  // if there is a line left for it
    }
    const double height = line_height(style);
    if (!fits(height)) return;
    if (down) style.colour = ink_on(ground, parts.theme());
    parts.sketch.text(take(height), what, parts.shrunk(what, style, room.width));
}

std::string_view Column::fitting(const TextStyle& style,
                                 std::initializer_list<std::string_view> wordings) const {
    for (const std::string_view wording : wordings)
        if (text_width(wording, style) <= room.width) return wording;
    return *(wordings.end() - 1);
}

namespace {

/// Widths of chips in a line: all are as wide as the widest.
struct ChipSizes {
    double side = 0;
    double width = 0;
    double step = 0;
    std::size_t in(double room) const {
        return static_cast<std::size_t>(std::max(0.0, (room + step - width) / step + 1e-6));
    }
};

ChipSizes sizes_of(const StageParts& parts, const std::vector<Chip>& chips) {
    const double small = parts.layout.small;
    ChipSizes sizes{.side = small * 1.72, .width = small * 1.6, .step = 0};
    for (const Chip& chip : chips)
        sizes.width =
            std::max(sizes.width,
                     text_width(numbered(chip.label), parts.bold(parts.small({}))) + small * 0.3);
    sizes.step = sizes.width + small * 0.25;
    return sizes;
}

/// Leaves `most` of them, in their order: those that are named, those that are kept, the last ones.
void leave_out(std::vector<Chip>& chips, std::size_t most) {
    std::vector<std::size_t> places(chips.size());
    std::iota(places.begin(), places.end(), 0);
    std::ranges::sort(places, std::greater{}, [&](std::size_t i) {
        return std::tuple(chips[i].is_named, chips[i].is_kept, i);
    });
    places.resize(std::min(places.size(), most));
    std::ranges::sort(places);
    std::vector<Chip> left;
    left.reserve(places.size());
    for (const std::size_t i : places) left.push_back(std::move(chips[i]));
    chips = std::move(left);
}

/// Does a lesson speak of the record at this offset, on whichever node?
bool is_named(const Look& look, std::string_view partition, core::Offset offset) {
    if (look.focus.empty() && look.kept.empty()) return false;
    const std::string prefix = fmt::format("record:{}@", partition);
    const std::string suffix = fmt::format("#{}", offset.value);
    for (const auto* ids : {&look.focus, &look.kept})
        for (auto id = ids->lower_bound(prefix); id != ids->end() && id->starts_with(prefix); ++id)
            if (id->ends_with(suffix)) return true;
    return false;
}

/// Whoever had a record in hand twice has two chips of it.
void begin_record(StageParts& parts, const Chip& chip, const Rect& place) {
    std::string id = chip.id;
    for (int again = 2; parts.list.find(id) != nullptr; ++again)
        id = fmt::format("{}.{}", chip.id, again);
    parts.sketch.begin(EntityKind::record, std::move(id), place, chip.name, chip.state);
}

}  // namespace

double chip_line(const StageParts& parts) { return parts.layout.small * 2.1; }

std::size_t lines_of(const StageParts& parts, const std::vector<Chip>& chips, double width) {
    const std::size_t a_line = std::max<std::size_t>(sizes_of(parts, chips).in(width), 1);
    return (chips.size() + a_line - 1) / a_line;
}

void draw_chips(StageParts& parts, Rect area, std::vector<Chip> chips, std::int64_t earlier) {
    const ChipSizes sizes = sizes_of(parts, chips);
    const double high = std::min(chip_line(parts), area.height);
    const auto lines = static_cast<std::size_t>(std::max(1.0, area.height / high + 0.01));
    const std::size_t a_line = sizes.in(area.width);
    if (a_line == 0) return;
    std::size_t skipped = 0;  // places that the count of those left out takes
    if (earlier > 0 || chips.size() > a_line * lines) {
        std::int64_t all = earlier;
        for (const Chip& chip : chips) all += chip.records;
        const TextStyle quiet = parts.small(parts.theme().ink);  // it may stand on grey
        const double more = text_width(fmt::format("+{}", all), quiet);
        skipped = std::min(a_line, static_cast<std::size_t>(std::ceil((more + 2) / sizes.step)));
        leave_out(chips, a_line * lines - skipped);
        for (const Chip& chip : chips) all -= chip.records;
        parts.sketch.text({area.x, area.y, std::min(more + 1, area.width), high},
                          fmt::format("+{}", all), quiet);
    }
    const EntityIndex whole = parts.sketch.entity();
    for (std::size_t i = 0; i < chips.size(); ++i) {
        const auto column = static_cast<double>((i + skipped) % a_line);
        const std::size_t lines_above = (i + skipped) / a_line;
        const auto line = static_cast<double>(lines_above);
        const double side = std::min(sizes.side, high * 0.9);
        const Rect place{area.x + column * sizes.step, area.y + line * high + (high - side) / 2,
                         sizes.width, side};
        if (!chips[i].id.empty()) begin_record(parts, chips[i], place);
        parts.cell(place, chips[i].label, chips[i].fill, chips[i].pen);
        parts.mark_key(place, chips[i].record);
        if (const auto sign = chips[i].sign) mark_card(parts.sketch, place, *sign, parts.theme());
        parts.sketch.belong(whole);
    }
}

Chip chip_of(const StageParts& parts, const ConsumedView& read, core::Offset offset,
             const std::optional<RecordId>& record) {
    const std::string partition =
        fmt::format("{}/{}", parts.name(read.partition.topic), read.partition.index);
    Chip chip;
    chip.label = label_of(parts, record, offset);
    chip.record = record;
    chip.is_named = is_named(parts.look, partition, offset);
    chip.id = fmt::format("record:{}@{}#{}", partition, parts.name(read.node), offset.value);
    chip.name =
        fmt::format("{} @ {}", record ? to_string(*record, parts.moment.view.names()) : chip.label,
                    parts.name(read.node));
    chip.state = parts.fill({"offset {}, {}", "偏移量 {}，{}"},
                            {fmt::format("{}", offset.value), partition});
    return chip;
}

std::string label_of(const StageParts& parts, const std::optional<RecordId>& record,
                     core::Offset offset) {
    return record ? parts.labels.of(*record, parts.moment.view.names())
                  : fmt::format("@{}", offset.value);
}

}  // namespace brokerscope::sim::scene
