// What the rare signs of the stage mean, for as long as they are in the picture. It goes where
// nothing else is: below or above the clients. See stage.h.

#include "sim/tell/scene/stage_parts.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace brokerscope::sim::scene {

namespace {

enum class Sign : std::uint8_t {
    synced,
    disk,
    damaged,
    tombstone,
    deleted,
    open,
    divergent,
    stray
};

struct LegendRow {
    Sign sign;
    Bilingual words;
    DiskTrouble trouble{};  ///< of a disk
};

/// Those that this picture has, the most needed first.
std::vector<LegendRow> rows_of(const StageParts& parts) {
    std::vector<LegendRow> rows;
    for (const DiskTrouble trouble :
         {DiskTrouble::full, DiskTrouble::hangs, DiskTrouble::failed, DiskTrouble::slow})
        if (parts.disks.has(trouble)) rows.push_back({Sign::disk, words_of(trouble), trouble});
    if (parts.has_divergent) rows.push_back({Sign::divergent, divergent_words});
    if (parts.has_stray) rows.push_back({Sign::stray, stray_words});
    if (parts.has_damaged) rows.push_back({Sign::damaged, {"corrupted on disk", "磁盘上已损坏"}});
    if (parts.has_open) rows.push_back({Sign::open, open_words});
    if (parts.has_tombstone) rows.push_back({Sign::tombstone, tombstone_words});
    if (parts.has_deleted) rows.push_back({Sign::deleted, deleted_words});
    if (parts.has_synced) rows.push_back({Sign::synced, {"synced to disk", "已刷盘：断电不丢"}});
    return rows;
}

void draw_sign(StageParts& parts, const LegendRow& row, Point c) {
    const Theme& theme = parts.theme();
    const double size = parts.layout.small * 0.42;
    const double line = parts.line();
    switch (row.sign) {
        case Sign::synced:
            return parts.sketch.line({c.x - size * 1.2, c.y}, {c.x + size * 1.2, c.y},
                                     {theme.ink, line * 1.4});
        case Sign::disk: {
            const double height = parts.layout.small * 1.05;
            const double width = disk_width(height);
            return draw_disk(parts.sketch, row.trouble,
                             {c.x - width / 2, c.y - height / 2, width, height}, theme, line * 0.8);
        }
        case Sign::damaged:
        case Sign::tombstone: {
            const Rect cell{c.x - size * 1.2, c.y - size, size * 2.4, size * 2};
            parts.sketch.box(cell, size * 0.4, {theme.in_sync}, {theme.edge, 1});
            if (row.sign == Sign::tombstone) return draw_tombstone(parts.sketch, cell, theme, line);
            return draw_crack(parts.sketch, cell, theme, line);
        }
        case Sign::open:
            return parts.cell({c.x - size * 1.7, c.y - size * 1.4, size * 3.4, size * 2.8}, "#",
                              {theme.panel}, {theme.ink, line * 1.2});
        case Sign::divergent: return draw_unequal(parts, c, theme.ink);
        case Sign::stray: return draw_stray(parts, c);
        case Sign::deleted:
            return draw_deleted(parts.sketch, {c.x - size * 2, c.y - size * 2, size * 4, size * 4},
                                theme, line);
    }
}

/// The free places, in the order in which they are filled: below and above the clients.
std::vector<Rect> free_places(const StageLayout& layout) {
    const double small = layout.small;
    const double edge = small * 0.4;
    double left = layout.size.width;
    double right = 0;
    for (const StagePlace& place : layout.places) {
        if (place.role != StageRole::broker) continue;
        left = std::min(left, place.rect.x);
        right = std::max(right, place.rect.right());
    }
    std::vector<Rect> places;
    for (const StageRole role : {StageRole::producer, StageRole::consumer}) {
        const bool at_left = role == StageRole::producer;
        Rect side = at_left
                        ? Rect{small, layout.score.bottom() + edge, left - small * 1.4, 0}
                        : Rect{right + small * 3.6, edge, layout.size.width - right - small * 4, 0};
        double end = layout.size.height - edge;
        double top = end;
        double bottom = side.y;
        for (const StagePlace& place : layout.places) {
            if (at_left && place.role == StageRole::controller && place.rect.right() < left)
                end = place.rect.y - edge * 0.5;
            if (place.role != role) continue;
            top = std::min(top, place.rect.y - small * 1.8);
            bottom = std::max(bottom, place.rect.bottom() + small * 0.5);
            if (!at_left) side = {place.rect.x, side.y, place.rect.width, 0};
        }
        places.push_back({side.x, bottom, side.width, end - bottom});
        if (top < bottom) places.push_back({side.x, side.y, side.width, top - side.y});
    }
    return places;
}

double sign_width(const StageParts& parts) { return parts.layout.small * 1.6; }

TextStyle words_style(const StageParts& parts, const LegendRow& row, double width) {
    return parts.shrunk(parts.say(row.words), parts.small(parts.theme().quiet),
                        width - sign_width(parts));
}

bool has_room(const StageParts& parts, const LegendRow& row, double width) {
    return text_width(parts.say(row.words), words_style(parts, row, width)) <=
           width - sign_width(parts);
}

/// Pre: it has room.
void draw_row(StageParts& parts, const LegendRow& row, Rect line) {
    const double sign = sign_width(parts);
    draw_sign(parts, row, {line.x + parts.layout.small * 0.6, line.centre().y});
    parts.sketch.text({line.x + sign, line.y, line.width - sign, line.height}, parts.say(row.words),
                      words_style(parts, row, line.width));
}

}  // namespace

void draw_legend(StageParts& parts) {
    const double line = line_height(parts.small(parts.theme().quiet));
    std::vector<LegendRow> rows = rows_of(parts);
    for (const Rect& place : free_places(parts.layout)) {
        std::vector<LegendRow> left;  // for a wider place
        double y = place.y;
        for (const LegendRow& row : rows) {
            if (y + line > place.bottom() || !has_room(parts, row, place.width)) {
                left.push_back(row);
                continue;
            }
            draw_row(parts, row, {place.x, y, place.width, line});
            y += line;
        }
        rows = std::move(left);
    }
}

}  // namespace brokerscope::sim::scene
