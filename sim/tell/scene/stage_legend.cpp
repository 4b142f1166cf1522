// What the signs of the stage mean. It stands where nothing else does: above and below the clients,
// beside the controllers. Whoever sees a stage for the first time does not look for a page of help.
// See stage.h.

#include "sim/tell/scene/stage_parts.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace brokerscope::sim::scene {

namespace {

enum class Sign : std::uint8_t {
    leader,
    lagging,
    watermark,
    above,
    synced,
    log_end,
    committed,
    compacted,
    messages,
    disk,
    damaged,
    tombstone,
    deleted,
    word
};

struct LegendRow {
    Sign sign;
    Bilingual words;
    Bilingual as_written{};  ///< of a sign that is a word in the picture
    DiskTrouble trouble{};   ///< of a disk
};

/// Those that this picture has, the most needed first.
std::vector<LegendRow> rows_of(const StageParts& parts) {
    const auto reads = [](const scenario::Client& client) { return client.consumer.has_value(); };
    const auto in_group = [&](const scenario::Client& client) {
        return reads(client) && !client.consumer->group().empty();
    };
    const auto is_compacted = [&](const ReplicaView& replica) {
        return !replica.log.gaps().empty() &&
               parts.moment.scenario.topic(parts.name(replica.partition.topic)) != nullptr;
    };
    const auto& clients = parts.moment.scenario.clients;
    std::vector<LegendRow> rows;
    if (!parts.layout.tiles && !parts.moment.scenario.cluster.topics.empty()) {
        rows = {{Sign::leader, {"leader of the partition", "分区的 Leader"}},
                {Sign::watermark, {"high watermark (HW)", "高水位（HW）"}},
                {Sign::above, {"record not committed yet", "消息尚未提交"}}};
        if (parts.has_lagging)
            rows.insert(rows.begin() + 1, {Sign::lagging, {"not in sync", "不同步"}});
        if (parts.has_synced)
            rows.push_back({Sign::synced, {"synced to disk", "已刷盘：断电不丢"}});
        if (parts.look.together)
            rows.push_back({Sign::log_end, {"log end offset (LEO)", "日志末端偏移量 (LEO)"}});
        if (parts.look.together && std::ranges::any_of(parts.moment.view.replicas(), is_compacted))
            rows.push_back({Sign::compacted, {"removed by compaction", "被日志压实删除"}});
        if (parts.has_offsets)
            rows.push_back(
                {Sign::word, {"offset in the log", "日志里的偏移量"}, {"0 1 2", "0 1 2"}});
        if (parts.look.together || parts.has_epochs)
            rows.push_back({Sign::word, {"leader epoch", "Leader epoch"}, {"e0", "e0"}});
        if (std::ranges::any_of(clients, reads))
            rows.push_back({Sign::word, {"consumer's position", "消费位置"}, {"next", "下一个"}});
        if (std::ranges::any_of(clients, in_group))
            rows.push_back({parts.look.together ? Sign::committed : Sign::word,
                            parts.look.together
                                ? Bilingual{"committed offset", "已提交的偏移量"}
                                : Bilingual{"restart resumes here", "重启后从此继续"},
                            {"committed", "已提交"}});
    }
    rows.push_back({Sign::messages, {"request, response", "请求，响应"}});
    // Seldom there, so not known yet: they come first.
    if (parts.has_deleted) rows.insert(rows.begin(), {Sign::deleted, deleted_words});
    if (parts.has_tombstone) rows.insert(rows.begin(), {Sign::tombstone, tombstone_words});
    if (parts.has_damaged)
        rows.insert(rows.begin(), {Sign::damaged, {"corrupted on disk", "磁盘上已损坏"}});
    for (const DiskTrouble trouble :
         {DiskTrouble::slow, DiskTrouble::failed, DiskTrouble::hangs, DiskTrouble::full})
        if (parts.disks.has(trouble))
            rows.insert(rows.begin(), {Sign::disk, words_of(trouble), {}, trouble});
    return rows;
}

void draw_sign(StageParts& parts, const LegendRow& row, Point c) {
    const Theme& theme = parts.theme();
    const double size = parts.layout.small * 0.42;
    const double line = parts.line();
    const auto bar = [&](Pen pen) {
        parts.sketch.line({c.x, c.y - size * 1.3}, {c.x, c.y + size * 1.3}, pen);
    };
    switch (row.sign) {
        case Sign::leader:
            parts.sketch.box({c.x - size, c.y - size, size * 2, size * 2}, size * 0.4,
                             {theme.leader}, {theme.edge, 1});
            return;
        case Sign::lagging:
            parts.sketch.box({c.x - size, c.y - size, size * 2, size * 2}, size * 0.4,
                             {theme.out_of_sync}, {theme.ink, line, Dash::dotted});
            return;
        case Sign::watermark:
            parts.sketch.line({c.x - size / 2, c.y - size * 1.3},
                              {c.x - size / 2, c.y + size * 1.3}, {theme.good, line * 1.8});
            parts.sketch.polygon({{c.x - size / 2, c.y - size * 1.3},
                                  {c.x + size, c.y - size * 0.7},
                                  {c.x - size / 2, c.y}},
                                 {theme.good});
            return;
        case Sign::above:
            parts.sketch.box({c.x - size * 1.2, c.y - size, size * 2.4, size * 2}, size * 0.4,
                             {theme.panel}, {theme.in_sync, line, Dash::dashed});
            return;
        case Sign::synced:
            parts.sketch.line({c.x - size * 1.2, c.y + size}, {c.x + size * 1.2, c.y + size},
                              {theme.ink, line * 1.8});
            return;
        case Sign::log_end:
            parts.sketch.box({c.x - size * 0.7, c.y - size * 0.7, size * 1.4, size * 1.4}, 0,
                             {theme.panel}, {theme.quiet, line});
            return;
        case Sign::committed: return bar({theme.ink, line * 1.8});
        case Sign::compacted:
            parts.sketch.line({c.x - size * 1.3, c.y}, {c.x + size * 1.3, c.y},
                              {theme.quiet, line, Dash::dotted});
            return;
        case Sign::messages:
            parts.sketch.circle({c.x - size * 0.5, c.y}, size * 0.9, {theme.request});
            parts.sketch.circle({c.x + size * 1.7, c.y}, size * 0.9, {theme.panel},
                                {theme.request, line * 1.3});
            return;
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
        case Sign::deleted:
            return draw_deleted(parts.sketch, {c.x - size * 2, c.y - size * 2, size * 4, size * 4},
                                theme, line);
        case Sign::word: return;
    }
}

/// The free places, in the order in which they are filled: above the clients at the left, at the
/// right, then below them. What is wide there is free, too, up to the lane of the controllers.
std::vector<Rect> free_places(const StageLayout& layout) {
    const double small = layout.small;
    const double top = small * 0.6;
    const double bottom = layout.size.height - small * 0.4;
    std::vector<Rect> above;
    std::vector<Rect> below;
    const auto controllers = static_cast<double>(layout.count(StageRole::controller));
    double lane = layout.size.width;
    double beside = 0;  ///< at the right of the controllers
    for (const StagePlace& place : layout.places)
        if (place.role == StageRole::controller)
            beside = std::max(beside, place.rect.right() + small);
    for (const StagePlace& place : layout.places)
        if (place.role == StageRole::broker)
            lane = std::min(lane, place.rect.x - small * (1.9 + 0.9 * controllers));
    for (const StageRole role : {StageRole::producer, StageRole::consumer}) {
        Rect all;
        for (const StagePlace& place : layout.places) {
            if (place.role != role) continue;
            const double y = all.width > 0 ? std::min(all.y, place.rect.y) : place.rect.y;
            const double end = std::max(all.width > 0 ? all.bottom() : 0, place.rect.bottom());
            const double x = all.width > 0 ? std::min(all.x, place.rect.x) : place.rect.x;
            all = {x, y, std::max(all.right(), place.rect.right()) - x, end - y};
        }
        if (all.width <= 0) continue;
        const double right =
            role == StageRole::producer ? std::max(all.right(), lane) : all.right();
        // Beside the controllers there is more room than above a narrow consumer.
        const double x = role == StageRole::producer
                             ? all.x
                             : std::clamp(right - small * 12.5, std::min(beside, all.x), all.x);
        above.push_back({x, top, right - x, all.y - small * 0.6 - top});
        below.push_back(
            {all.x, all.bottom() + small * 0.8, all.width, bottom - all.bottom() - small * 0.8});
    }
    above.insert(above.end(), below.begin(), below.end());
    return above;
}

double sign_width(const StageParts& parts, const LegendRow& row) {
    const double small = parts.layout.small;
    if (row.sign == Sign::messages) return small * 2.4;
    if (row.sign != Sign::word) return small * 1.6;
    const TextStyle strong = parts.bold(parts.small(parts.theme().ink));
    return std::max(text_width(parts.say(row.as_written), strong) + small * 0.5, small * 1.6);
}

TextStyle words_style(const StageParts& parts, const LegendRow& row, double width) {
    return parts.shrunk(parts.say(row.words), parts.small(parts.theme().quiet),
                        width - sign_width(parts, row));
}

bool has_room(const StageParts& parts, const LegendRow& row, double width) {
    return text_width(parts.say(row.words), words_style(parts, row, width)) <=
           width - sign_width(parts, row);
}

/// Pre: it has room.
void draw_row(StageParts& parts, const LegendRow& row, Rect line) {
    const double small = parts.layout.small;
    const std::string_view words = parts.say(row.words);
    const std::string_view written = row.sign == Sign::word ? parts.say(row.as_written) : "";
    const TextStyle strong = parts.bold(parts.small(parts.theme().ink));
    const double sign = sign_width(parts, row);
    const TextStyle style = words_style(parts, row, line.width);
    if (written.empty())
        draw_sign(parts, row, {line.x + small * 0.6, line.centre().y});
    else
        parts.sketch.text({line.x, line.y, sign, line.height}, written, strong);
    parts.sketch.text({line.x + sign, line.y, line.width - sign, line.height}, words, style);
}

}  // namespace

void draw_legend(StageParts& parts) {
    const double line = line_height(parts.small(parts.theme().quiet));
    std::vector<LegendRow> rows = rows_of(parts);
    for (const Rect& place : free_places(parts.layout)) {
        // One of many would seem to be all.
        const auto fitting = std::ranges::count_if(
            rows, [&](const LegendRow& row) { return has_room(parts, row, place.width); });
        if (rows.size() > 2 && (fitting < 2 || place.height < 2 * line)) continue;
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
