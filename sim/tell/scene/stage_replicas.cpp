// A replica's row in its broker's box: what it is, its log, its high watermark, and who reads it.

#include "sim/tell/scene/membership.h"
#include "sim/tell/scene/replica_axis.h"
#include "sim/tell/scene/stage_parts.h"
#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <set>
#include <string>

namespace brokerscope::sim::scene {

namespace {

constexpr std::string_view leader_word = "Leader";

/// What a replica's cells look like.
struct ReplicaLook {
    Colour fill;
    Dash edge = Dash::solid;
    Hatch hatch = Hatch::none;
    std::string role;  ///< `Leader`, `Follower, in sync`, `out of sync`, `offline`
    core::Offset committed_end{};
    std::string widest;            ///< label of its cells
    std::vector<RecordId> late{};  ///< out of order in the log
    bool has_no_power = false;
};

const PartitionView* decided(const StageParts& parts, const ReplicaView& replica) {
    return parts.moment.view.partition(replica.partition);
}

/// `orders/0@broker-1`
std::string where_is(const StageParts& parts, const ReplicaView& replica) {
    return fmt::format("{}/{}@{}", parts.name(replica.partition.topic), replica.partition.index,
                       parts.name(replica.node));
}

bool is_in_isr(const StageParts& parts, const ReplicaView& replica, const NodeView* node) {
    const PartitionView* partition = decided(parts, replica);
    return partition != nullptr && node != nullptr && partition->isr.contains(node->broker);
}

ReplicaLook look_of(const StageParts& parts, const ReplicaView& replica, const NodeView* node) {
    const Theme& theme = parts.theme();
    if (is_down(node) || replica.offline)
        return {theme.offline, Dash::solid, Hatch::diagonal,
                std::string(parts.say({"offline", "离线"}))};
    if (replica.role == ReplicaRole::leader)
        return {theme.leader, Dash::solid, Hatch::none,
                replica.epoch.value > 0
                    ? fmt::format("{}, epoch {}", leader_word, replica.epoch.value)
                    : std::string(leader_word)};
    if (is_in_isr(parts, replica, node))
        return {theme.in_sync, Dash::solid, Hatch::none,
                std::string(parts.say({"Follower, in sync", "Follower, 同步"}))};
    return {theme.out_of_sync, Dash::dotted, Hatch::none,
            std::string(parts.say({"out of sync", "不同步"}))};
}

/// Where the parts of a replica's row are.
struct ReplicaRowPlan {
    Rect rect;
    Rect label;
    Rect track;  ///< the log's place, as long as it may become
    Rect info;
    bool is_stacked = false;  ///< the label stands above the track, not beside it
    double cell = 0;          ///< a cell's width
    double step = 0;
    ReplicaAxis axis;
    double edge_of(std::size_t column) const {
        return track.x + step * static_cast<double>(column);
    }
    double x_of(std::size_t place) const {
        return edge_of(axis.column_of(place)) + (step - cell) / 2;
    }
    Rect card(std::size_t column, double height) const {
        return {edge_of(column) + (step - cell) / 2, track.centre().y - height / 2, cell, height};
    }
};

/// The longest replica of a partition: all replicas have its axis.
const ReplicaView& longest_of(const StageParts& parts, const ReplicaView& replica) {
    const ReplicaView* longest = &replica;
    for (const ReplicaView& other : parts.moment.view.replicas())
        if (other.partition == replica.partition && other.log_end > longest->log_end)
            longest = &other;
    return *longest;
}

std::string label_of(const StageParts& parts, const LogCell& cell) {
    if (cell.record) return parts.labels.of(*cell.record, parts.moment.view.names());
    return cell.control ? "" : "?";
}

/// The label that needs most room.
std::string widest_of(const StageParts& parts, const std::vector<LogCell>& cells) {
    const TextStyle style = parts.bold(parts.small({}));
    std::string widest;
    for (const LogCell& cell : cells)
        if (std::string label = label_of(parts, cell);
            text_width(label, style) > text_width(widest, style))
            widest = std::move(label);
    return widest;
}

/// What stands in the widest cell near the end: numbers grow, and cells with them.
double widest_label(const StageParts& parts, const ReplicaView& replica) {
    double width = 0;
    for (const LogCell& cell :
         cells_of(replica, replica.log_end - 12, replica.log_end, parts.moment.index))
        width = std::max(width, text_width(label_of(parts, cell), parts.bold(parts.small({}))));
    for (const Ghost& ghost : ghosts_of(parts.moment, replica.partition))
        width = std::max(width, text_width(label_of(parts, {.record = ghost.record}),
                                           parts.bold(parts.small({}))));
    return width;
}

/// Room for the high watermark in figures, the same in all rows.
double watermark_width(const StageParts& parts) {
    core::Offset end{0};
    for (const ReplicaView& replica : parts.moment.view.replicas())
        end = std::max(end, replica.log_end);
    return std::max(parts.layout.small * 4,
                    text_width(fmt::format("HW {}", end.value), parts.small({})) + 1);
}

struct Places {
    std::size_t count = 1;
    double gap = 0;  ///< between two cells
};

/// How many cells: wide ones as long as all records have room, then narrower ones, then hardly
/// apart. It grows by steps, so that cells seldom change their width while the world plays.
Places places_in(const StageParts& parts, const ReplicaRowPlan& row, const ReplicaView& replica) {
    const double small = parts.layout.small;
    const double gap = small * 0.3;
    const double label = widest_label(parts, longest_of(parts, replica));
    const double wide =
        std::max({std::min(row.rect.height * 0.66, small * 2.6), small * 1.9, label + small * 0.4});
    const double narrow = std::max(small * 1.1, label + small * 0.25);
    const auto fit = [&](double width, double apart) {
        return static_cast<std::size_t>(
            std::max(1.0, std::floor(row.track.width / (width + apart))));
    };
    const std::size_t all =
        std::max(places_for_all(parts.moment, replica.partition), parts.look.places);
    if (all <= fit(wide, gap)) return {fit(wide, gap), gap};
    const std::size_t most = std::max(fit(wide, gap), fit(narrow, gap));
    for (const std::size_t step : {6UZ, 8UZ, 10UZ, 12UZ, 16UZ, 20UZ, 24UZ, 30UZ})
        if (step >= all && step <= most) return {step, gap};
    if (all <= most) return {most, gap};
    // Letters are a little smaller then; the place for the next record comes last.
    const double close = small * 0.12;
    const std::size_t closest = fit(label * 0.82 + 2.5, close);
    return {std::clamp(closest, most, std::max(all, most)), close};
}

/// Room for the longest partition's name and, in rows of one line, for the leader's word behind it:
/// the same in all rows, so that their cells stand below each other.
double label_width(const StageParts& parts, const Rect& row) {
    const double small = parts.layout.small;
    const double usual = std::clamp(row.width * 0.27, small * 5.6, small * 8.6);
    const TextStyle style = parts.bold(parts.small({}));
    if (row.height >= 2 * line_height(style)) return usual;
    double longest = 0;
    for (const scenario::Topic& topic : parts.moment.scenario.cluster.topics)
        longest = std::max(
            longest, text_width(fmt::format("{}/{}", topic.name, topic.partitions - 1), style));
    const double whole = longest + text_width(leader_word, style) + small * 2.1;
    return whole <= row.width * 0.5 ? std::max(usual, whole) : usual;
}

ReplicaRowPlan plan_row(const StageParts& parts, Rect rect, const ReplicaView& replica) {
    const double small = parts.layout.small;
    ReplicaRowPlan row{.rect = rect};
    const bool is_wide = rect.width > small * 25;
    const double info = is_wide ? watermark_width(parts) + small * 0.4 : 0;
    row.is_stacked = !is_wide && rect.height > small * 3.4;
    if (row.is_stacked) {
        const double line = line_height(parts.small({}));
        row.label = {rect.x, rect.y, rect.width, line};
        row.track = {rect.x, rect.y + line, rect.width, rect.height - line};
    } else {
        const double label = label_width(parts, rect);
        row.label = {rect.x, rect.y, label - small * 0.6, rect.height};
        row.track = {rect.x + label, rect.y, rect.width - label - info, rect.height};
    }
    row.info = {row.track.right() + small * 0.4, rect.y, info - small * 0.4, rect.height};
    const Places places = places_in(parts, row, replica);
    row.axis = axis_of(parts.moment, parts.look, replica.partition, places.count);
    row.step = row.track.width / static_cast<double>(places.count);
    row.cell = row.step - places.gap;
    return row;
}

double offset_size(const StageParts& parts) { return std::max(parts.layout.small * 0.85, 11.0); }
/// Figures have no letters below the line: they need less than a line.
double offset_room(const StageParts& parts) { return offset_size(parts) * 0.85; }

/// As high as looks good, or so that offsets have room below.
double cell_height(const StageParts& parts, const ReplicaRowPlan& row) {
    const double small = parts.layout.small;
    const double usual = std::min(row.track.height * 0.6, small * 2.5);
    if (parts.look.together) return usual;
    // A little more than they need, where there is more, leaves room for a frame round the row.
    for (const double room : {offset_size(parts), offset_room(parts)})
        if (const double lower = row.track.height - small * 0.7 - 2 * room; lower >= small * 1.7)
            return std::min(usual, lower);
    return usual;
}

std::string in_words(const StageParts& parts, const ReplicaView& replica, const ReplicaLook& look,
                     const LogCell& cell) {
    std::vector<std::string> facts;
    if (cell.control) facts.emplace_back(parts.say({"control record", "控制消息"}));
    facts.emplace_back(cell.offset < look.committed_end
                           ? parts.say({"committed", "已提交"})
                           : parts.say({"not committed yet", "尚未提交"}));
    facts.emplace_back(cell.offset < replica.synced
                           ? parts.say({"synced to disk", "已刷盘"})
                           : parts.say({"in the page cache only", "仅在页缓存"}));
    if (cell.tombstone) facts.emplace_back(parts.say(tombstone_words));
    if (cell.again) facts.emplace_back(parts.say({"a duplicate", "重复的一份"}));
    if (cell.record && std::ranges::binary_search(look.late, *cell.record))
        facts.emplace_back(parts.say(late_words));
    if (replica.log.is_damaged(cell.offset))
        facts.emplace_back(parts.say({"corrupted on disk", "磁盘上已损坏"}));
    return fmt::format("{}", fmt::join(facts, parts.say({", ", "，"})));
}

void draw_cell(StageParts& parts, const ReplicaView& replica, const ReplicaLook& look,
               const LogCell& cell, const Rect& rect) {
    const Theme& theme = parts.theme();
    const std::string where = where_is(parts, replica);
    const std::string name = cell.record ? fmt::format("{}/{}", parts.name(cell.record->client),
                                                       cell.record->number.value)
                                         : std::string(parts.say({"record", "消息"}));
    parts.sketch.begin(EntityKind::record, fmt::format("record:{}#{}", where, cell.offset.value),
                       rect, fmt::format("{} @ {} {}", name, where, cell.offset.value),
                       in_words(parts, replica, look, cell));
    const bool committed = cell.offset < look.committed_end;
    Brush fill{committed ? look.fill : blend(faded(look.fill, 0.25), theme.panel)};
    if (look.hatch != Hatch::none) fill.colour = theme.panel;
    const double line = parts.line();
    Pen pen{look.hatch != Hatch::none ? theme.edge : look.fill, line,
            committed ? look.edge : Dash::dashed};
    if (look.edge == Dash::dotted) pen.colour = theme.ink;
    if (pen.dash == Dash::solid && look.hatch == Hatch::none)
        pen.width *= 0.3;                                      // keeps cards apart
    if (look.has_no_power && cell.offset >= replica.synced) {  // the page cache is gone
        fill.colour = theme.offline;
        pen.dash = Dash::dotted;
    }
    if (cell.control) {
        const Point c = rect.centre();
        const double r = rect.height * 0.4;
        parts.sketch.polygon({{c.x, c.y - r}, {c.x + r, c.y}, {c.x, c.y + r}, {c.x - r, c.y}}, fill,
                             pen);
    } else {
        parts.cell(rect, label_of(parts, cell), fill, pen, look.widest);
    }
    if (cell.tombstone) {
        parts.has_tombstone = true;
        draw_tombstone(parts.sketch, rect, theme, line);
    }
    if (replica.log.is_damaged(cell.offset)) {
        parts.has_damaged = true;
        draw_crack(parts.sketch, rect, theme, line);
    }
    if (cell.offset < replica.synced) {
        parts.has_synced = true;
        parts.sketch.line({rect.x, rect.bottom() + line * 1.6},
                          {rect.right(), rect.bottom() + line * 1.6}, {theme.ink, line * 1.4});
    }
    parts.sketch.end();
}

/// Offsets below the end of a log at which it has nothing: else it would look scrolled, or young.
void draw_deleted_places(StageParts& parts, const ReplicaView& replica, const ReplicaRowPlan& row,
                         const std::vector<LogCell>& cells) {
    const double height = cell_height(parts, row);
    for (std::size_t place = 0; place < row.axis.shown.size(); ++place) {
        const core::Offset offset = row.axis.shown[place];
        if (offset >= replica.log_end ||
            std::ranges::binary_search(cells, offset, {}, &LogCell::offset))
            continue;
        const Rect rect{row.x_of(place), row.track.centre().y - height / 2, row.cell, height};
        const std::string where = where_is(parts, replica);
        parts.sketch.begin(EntityKind::mark, fmt::format("mark:deleted:{}#{}", where, offset.value),
                           rect, fmt::format("{} {}", where, offset.value),
                           std::string(parts.say(deleted_words)));
        draw_deleted(parts.sketch, rect, parts.theme(), parts.line());
        parts.sketch.end();
        parts.has_deleted = true;
    }
}

/// Left of which column the high watermark is: directly after the record below it.
std::optional<std::size_t> watermark_column(const StageParts& parts, const ReplicaView& replica,
                                            const ReplicaAxis& axis) {
    for (std::size_t i = 0; i < axis.ghosts.size(); ++i)
        if (axis.ghosts[i].offset + 1 == replica.hw &&
            still_holds(parts.moment, replica, axis.ghosts[i]))
            return axis.column_of_ghost(i) + 1;
    const auto place = axis.boundary(replica.hw);
    if (!place || *place == 0) return place;
    return axis.column_of(*place - 1) + 1;
}

void draw_watermark(StageParts& parts, const ReplicaView& replica, const ReplicaRowPlan& row,
                    bool is_offline) {
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    const std::string where = where_is(parts, replica);
    const Colour colour = is_offline ? theme.quiet : theme.good;
    if (const auto column = watermark_column(parts, replica, row.axis)) {
        const double x = row.edge_of(*column);
        const double top = row.track.y + row.track.height * 0.06;
        const double bottom = row.track.bottom() - row.track.height * 0.06;
        parts.sketch.begin(EntityKind::mark, fmt::format("mark:hw:{}", where),
                           {x - small * 0.4, top, small * 0.8, bottom - top},
                           parts.fill({"high watermark {} of {}", "高水位 {}（{}）"},
                                      {fmt::format("{}", replica.hw.value), where}),
                           std::string(parts.say({"records below it are committed, as far as this "
                                                  "replica knows",
                                                  "据此副本所知，低于它的消息已提交"})));
        parts.sketch.line({x, top}, {x, bottom}, {colour, parts.line() * 1.5});
        parts.sketch.polygon(
            {{x, top}, {x + small * 0.55, top + small * 0.3}, {x, top + small * 0.6}}, {colour});
        parts.sketch.end();
    }
    if (row.info.width <= 0) return;
    TextStyle style = parts.small(is_offline ? theme.quiet : theme.good);
    if (is_offline) style.colour = ink_on(theme.offline, theme);
    parts.sketch.text({row.info.x, row.rect.centre().y - small * 0.75, row.info.width, small * 1.5},
                      fmt::format("HW {}", replica.hw.value), style);
}

std::string in_words(const StageParts& parts, const ReplicaView& replica, const ReplicaLook& look) {
    return fmt::format("{}, LEO {}, HW {}, {}", look.role, replica.log_end.value, replica.hw.value,
                       parts.fill({"synced below {}", "{} 以下已刷盘"},
                                  {fmt::format("{}", replica.synced.value)}));
}

/// The role, without its details if there is no room.
std::string role_for(const ReplicaLook& look, const TextStyle& style, double width) {
    if (text_width(look.role, style) <= width) return look.role;
    return look.role.substr(0, look.role.find(','));
}

/// A chip in the colour of the replica's records, and its role in words where they have room.
void draw_role(StageParts& parts, const ReplicaLook& look, Rect room, const TextStyle& style,
               bool offline, Colour ground) {
    const Theme& theme = parts.theme();
    const double chip = parts.layout.small * 0.62;
    parts.sketch.box({room.x, room.centre().y - chip / 2, chip, chip}, chip / 4,
                     {look.fill, look.hatch, theme.edge}, {theme.edge, 1, look.edge});
    room.x += chip * 1.6;
    room.width -= chip * 1.6;
    const std::string words = role_for(look, style, room.width);
    const TextStyle letters = parts.shrunk(words, style, room.width);
    // Where not even small letters have room the chip says it alone.
    if (text_width(words, letters) > room.width) return;
    parts.plate(room, words, letters, offline, ground);
}

/// The partition's name and what this replica is: one above the other, or in a line if it is low.
void draw_label(StageParts& parts, const ReplicaView& replica, const ReplicaLook& look,
                const ReplicaRowPlan& row, const std::string& partition) {
    const Theme& theme = parts.theme();
    const bool offline = look.hatch != Hatch::none;
    const Colour ground = offline ? theme.offline : theme.panel;
    TextStyle title = parts.small(offline ? ink_on(theme.offline, theme) : theme.ink);
    TextStyle role = title;
    role.bold = replica.role == ReplicaRole::leader;
    const Rect& label = row.label;
    const double line = line_height(title);
    const double chip = parts.layout.small * 0.62;
    if (!row.is_stacked && label.height >= 2 * line) {
        const double top = label.centre().y - line;
        parts.plate({label.x, top, label.width, line}, partition, title, offline, ground);
        draw_role(parts, look, {label.x, top + line, label.width, line}, role, offline, ground);
        return;
    }
    const double top = row.is_stacked ? label.y : label.centre().y - line / 2;
    const TextStyle& name = row.is_stacked ? title : role;
    parts.plate({label.x, top, label.width, line}, partition, name, offline, ground);
    if (!row.is_stacked && (offline || !role.bold)) return;
    const double x = label.x + text_width(partition, name) + chip * (row.is_stacked ? 1.6 : 0.6);
    draw_role(parts, look, {x, top, label.right() - x, line}, role, offline, ground);
}

/// Each group that there may be has a place for a band at the right of a row.
double room_for_readers(const StageParts& parts) {
    std::set<std::string> groups;
    for (const scenario::Client& client : parts.moment.scenario.clients)
        if (client.consumer && !client.consumer->group().empty())
            groups.insert(client.consumer->group());
    return static_cast<double>(groups.size()) * parts.layout.small * 0.55;
}

/// Who of a group reads the partition: a band in that member's colour, at the leader, whom it asks.
void draw_readers(StageParts& parts, trace::Partition partition, const std::string& name,
                  Rect room) {
    const double small = parts.layout.small;
    const double height = std::min(room.height * 0.8, small * 2.5);
    double x = room.right() - small * 0.4;
    for (const GroupReader& reader : readers_of(parts.moment, partition)) {
        const Rect band{x, room.centre().y - height / 2, small * 0.4, height};
        parts.sketch.begin(EntityKind::mark, fmt::format("mark:reader:{}@{}", name, reader.client),
                           band, parts.fill({"{} reads {}", "{} 读取 {}"}, {reader.client, name}),
                           std::string(parts.say({"for its group", "代表它的组"})));
        parts.sketch.box(band, band.width / 3, {band_of(reader.number)},
                         {parts.theme().edge, parts.line() * 0.6});
        parts.sketch.end();
        x -= small * 0.55;
    }
}

/// Offsets below the leader's log, as the other logs have the same axis. The picture of the logs
/// has them already, where it stands below.
void draw_offsets(StageParts& parts, const ReplicaView& replica, const ReplicaRowPlan& row,
                  double track) {
    const TextStyle style{
        .size = offset_size(parts), .align = Align::centre, .colour = parts.theme().quiet};
    const double room = (row.track.height - track) / 2;
    const std::string last = fmt::format("{}", row.axis.shown.back().value);
    if (room < offset_room(parts) * 0.99 || text_width(last, style) > row.cell) return;
    const std::string where = where_is(parts, replica);
    const Rect all{row.track.x, row.track.centre().y + track / 2, row.track.width, room};
    parts.sketch.begin(EntityKind::mark, "mark:offsets:" + where, all,
                       parts.fill({"offsets of {}", "{} 的偏移量"}, {where}),
                       parts.fill({"{} to {}", "{} 到 {}"},
                                  {fmt::format("{}", row.axis.shown.front().value), last}));
    for (std::size_t place = 0; place < row.axis.shown.size(); ++place)
        parts.sketch.text({row.x_of(place), all.y, row.cell, style.size * 0.85},
                          fmt::format("{}", row.axis.shown[place].value), style);
    // The word goes below the role, where that leaves room for it.
    const TextStyle word{.size = style.size, .align = Align::right, .colour = style.colour};
    const std::string_view offset = parts.say({"offset", "偏移量"});
    const double wide = text_width(offset, word) + 1;
    const Rect place{row.track.x - wide - 5, all.y, wide, style.size * 0.85};
    if (!row.is_stacked && std::ranges::none_of(parts.list.items, [&](const Item& item) {
            if (item.kind != Item::Kind::text || !item.rect.intersects(place)) return false;
            return Rect{item.rect.x, item.rect.centre().y - item.style.size / 2,
                        text_width(item.text, item.style), item.style.size}
                .intersects(place.inset(-1.5));
        }))
        parts.sketch.text(place, offset, word);
    parts.sketch.end();
}

/// What the replica holds at the offsets that have a place.
std::vector<LogCell> cells_on(const StageParts& parts, const ReplicaView& replica,
                              const ReplicaAxis& axis) {
    std::vector<LogCell> cells;
    for (std::size_t i = 0; i < axis.shown.size();) {
        std::size_t end = i + 1;
        while (end < axis.shown.size() && !axis.gap_before(end)) ++end;
        for (LogCell& cell : cells_of(replica, std::max(axis.shown[i], replica.log_start),
                                      axis.shown[end - 1] + 1, parts.moment.index))
            cells.push_back(cell);
        i = end;
    }
    return cells;
}

/// With their signs of harm on top: a duplicate is tied to its original.
void draw_cells(StageParts& parts, const ReplicaView& replica, const ReplicaLook& look,
                const ReplicaRowPlan& row, const std::vector<LogCell>& cells) {
    const double height = cell_height(parts, row);
    std::vector<std::pair<const LogCell*, Rect>> drawn;
    for (const LogCell& cell : cells) {
        const auto place = row.axis.place_of(cell.offset);
        const auto is_same = [&](const Ghost& ghost) { return ghost.record == cell.record; };
        if (!place || std::ranges::any_of(row.axis.ghosts, is_same)) continue;
        drawn.emplace_back(&cell, row.card(row.axis.column_of(*place), height));
        draw_cell(parts, replica, look, cell, drawn.back().second);
    }
    for (const auto& [cell, rect] : drawn) {
        if (!cell->record) continue;
        if (std::ranges::binary_search(look.late, *cell->record))
            mark_card(parts.sketch, rect, HarmSign::out_of_order, parts.theme());
        // A record that is sent again after an abort is no duplicate.
        if (!cell->again || !replica.log.transactions().empty()) continue;
        const Rect& first = std::ranges::find(drawn, cell->record, [](const auto& one) {
                                return one.first->record;
                            })->second;
        if (first != rect)
            draw_tie(parts.sketch, {rect.centre().x, rect.y}, {first.centre().x, first.y},
                     parts.layout.small * 0.6, parts.theme());
        mark_card(parts.sketch, rect, HarmSign::duplicate, parts.theme());
    }
}

/// A replica that has not truncated yet shows the record itself in its ghost's place.
void draw_ghosts(StageParts& parts, const ReplicaView& replica, const ReplicaLook& look,
                 const ReplicaRowPlan& row) {
    const Theme& theme = parts.theme();
    for (std::size_t i = row.axis.ghosts.size(); i-- > 0;) {
        const Ghost& ghost = row.axis.ghosts[i];
        const Rect rect = row.card(row.axis.column_of_ghost(i), cell_height(parts, row));
        const LogCell cell{.offset = ghost.offset, .record = ghost.record};
        if (still_holds(parts.moment, replica, ghost)) {
            draw_cell(parts, replica, look, cell, rect);
            continue;
        }
        const std::string name = to_string(ghost.record, parts.moment.view.names());
        const bool is_many = i == 0 && row.axis.ghosts_hidden > 0;
        parts.sketch.begin(EntityKind::mark,
                           fmt::format("mark:lost:{}:{}", name, where_is(parts, replica)), rect,
                           name, std::string(parts.say(lost_words)));
        const std::string label =
            is_many ? fmt::format("×{}", row.axis.ghosts_hidden + 1) : label_of(parts, cell);
        parts.cell(rect, label, {theme.harm_tint}, {theme.harm, parts.line(), Dash::dashed},
                   is_many ? "" : look.widest);
        mark_card(parts.sketch, rect, HarmSign::lost, theme);
        parts.sketch.end();
    }
}

}  // namespace

void draw_replica(StageParts& parts, const ReplicaView& replica, Rect rect) {
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    const NodeView* node = parts.node(parts.name(replica.node));
    ReplicaLook look = look_of(parts, replica, node);
    look.committed_end = parts.moment.view.committed_end(replica);
    look.late = harmed(parts.moment, replica.partition, Harm::Kind::written_late);
    look.has_no_power = is_down(node) && node != nullptr && node->power_lost;
    const bool offline = look.hatch != Hatch::none;
    const double bands = room_for_readers(parts);
    const ReplicaRowPlan row =
        plan_row(parts, {rect.x, rect.y, rect.width - bands, rect.height}, replica);
    const std::string partition =
        fmt::format("{}/{}", parts.name(replica.partition.topic), replica.partition.index);
    parts.sketch.begin(EntityKind::replica,
                       fmt::format("replica:{}@{}", partition, parts.name(replica.node)), rect,
                       parts.fill({"replica of {} on {}", "{} 在 {} 上的副本"},
                                  {partition, std::string(parts.name(replica.node))}),
                       in_words(parts, replica, look));
    draw_label(parts, replica, look, row, partition);
    const double track = cell_height(parts, row) + small * 0.7;
    parts.sketch.box({row.track.x - small * 0.2, row.track.centre().y - track / 2,
                      row.track.width + small * 0.2, track},
                     small * 0.35, {theme.track}, {faded(theme.edge, 0.35), 1});
    for (std::size_t place = 0; place < row.axis.shown.size(); ++place)
        for (int i = 0; i < 3 && row.axis.gap_before(place); ++i)
            parts.sketch.circle({row.edge_of(row.axis.column_of(place)),
                                 row.track.centre().y + (i - 1) * small * 0.4},
                                small * 0.11, {theme.quiet});
    parts.sketch.end();
    const std::vector<LogCell> cells = cells_on(parts, replica, row.axis);
    std::vector<LogCell> labeled = cells;
    for (const Ghost& ghost : row.axis.ghosts) labeled.push_back({.record = ghost.record});
    look.widest = widest_of(parts, labeled);
    draw_cells(parts, replica, look, row, cells);
    draw_ghosts(parts, replica, look, row);
    draw_deleted_places(parts, replica, row, cells);
    draw_watermark(parts, replica, row, offline);
    if (replica.role == ReplicaRole::leader && !offline && !parts.look.together)
        draw_offsets(parts, replica, row, track);
    if (replica.role == ReplicaRole::leader && !offline)
        draw_readers(parts, replica.partition, partition,
                     {rect.right() - bands, rect.y, bands, rect.height});
}

}  // namespace brokerscope::sim::scene
