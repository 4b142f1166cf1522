#include "sim/tell/scene/stage_column.h"

#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>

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
    parts.plate(take(height), what, parts.shrunk(what, style, room.width), down, ground);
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
    ChipSizes sizes{.side = small * 1.72, .width = small * 1.45, .step = 0};
    for (const Chip& chip : chips)
        sizes.width = std::max(sizes.width,
                               text_width(chip.label, parts.bold(parts.small({}))) + small * 0.45);
    sizes.step = sizes.width + small * 0.25;
    return sizes;
}

/// Leaves `most` of them, in their order: first those that are kept, then the last ones.
void leave_out(std::vector<Chip>& chips, std::size_t most) {
    std::size_t kept = 0;
    for (const Chip& chip : chips) kept += chip.is_kept ? 1 : 0;
    std::size_t others = most > kept ? most - kept : 0;
    std::size_t still = std::min(kept, most);
    std::vector<Chip> left;
    for (std::size_t i = chips.size(); i-- > 0;) {
        std::size_t& room = chips[i].is_kept ? still : others;
        if (room == 0) continue;
        --room;
        left.push_back(std::move(chips[i]));
    }
    std::ranges::reverse(left);
    chips = std::move(left);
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
    std::size_t a_line = sizes.in(area.width);
    double x = area.x;
    if (earlier > 0 || chips.size() > a_line * lines) {
        std::int64_t all = earlier;
        for (const Chip& chip : chips) all += chip.records;
        const TextStyle quiet = parts.small(parts.theme().ink);  // it may stand on grey
        const double more =
            text_width(fmt::format("+{} ", std::max<std::int64_t>(all, 100)), quiet);
        a_line = sizes.in(area.width - more);
        leave_out(chips, a_line * lines);
        for (const Chip& chip : chips) all -= chip.records;
        parts.sketch.text({x, area.y, more, high}, fmt::format("+{}", all), quiet);
        x += more;
    }
    const EntityIndex whole = parts.sketch.entity();
    for (std::size_t i = 0; i < chips.size(); ++i) {
        const auto column = static_cast<double>(i % a_line);
        const std::size_t lines_above = i / a_line;
        const auto line = static_cast<double>(lines_above);
        const double side = std::min(sizes.side, high * 0.9);
        const Rect place{x + column * sizes.step, area.y + line * high + (high - side) / 2,
                         sizes.width, side};
        if (!chips[i].id.empty()) begin_record(parts, chips[i], place);
        parts.cell(place, chips[i].label, chips[i].fill, chips[i].pen);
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
