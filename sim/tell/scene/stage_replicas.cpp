// A replica's row in its broker's box: what it is, its log, its high watermark, and who reads it.

#include "sim/judge/view/divergence.h"
#include "sim/tell/scene/ghost_words.h"
#include "sim/tell/scene/stage_row.h"
#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <string>

namespace brokerscope::sim::scene {

namespace {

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
    if (decided(parts, replica) == nullptr && replica.log_end > core::Offset{0})
        return {theme.frame, Dash::dotted, Hatch::none,
                std::string(parts.say({"topic deleted", "主题已删除"}))};
    if (replica.role == ReplicaRole::leader)
        return {theme.leader, Dash::solid, Hatch::none,
                replica.epoch.value > 0
                    ? fmt::format("{}, epoch {}", leader_word, replica.epoch.value)
                    : std::string(leader_word)};
    const PartitionView* partition = decided(parts, replica);
    if (partition != nullptr && partition->adding.contains(node->broker) &&
        !is_in_isr(parts, replica, node))
        return {theme.frame, Dash::dotted, Hatch::none,
                std::string(parts.say({"new, catching up", "新副本，追赶中"}))};
    if (partition != nullptr && partition->removing.contains(node->broker) &&
        is_in_isr(parts, replica, node))
        return {theme.follower, Dash::solid, Hatch::none,
                std::string(parts.say({"Follower, leaving", "Follower，将移除"}))};
    if (is_in_isr(parts, replica, node))
        return {theme.follower, Dash::solid, Hatch::none,
                std::string(parts.say({"Follower, in sync", "Follower, 同步"}))};
    return {theme.frame, Dash::dotted, Hatch::none,
            std::string(parts.say({"out of sync", "不同步"}))};
}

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
                    text_width(fmt::format("LEO {}", end.value), parts.small({})) + 1);
}

struct Places {
    std::size_t count = 1;
    double gap = 0;  ///< between two cells
};

/// How many cells: wide ones as long as all records have room, then narrower ones, then hardly
/// apart. It grows by steps, so that cells seldom change their width while the world plays.
Places places_in(const StageParts& parts, const ReplicaRowPlan& row, double label,
                 std::size_t all) {
    const double small = parts.layout.small;
    const double gap = small * 0.3;
    // The same in rows of any height, so that equal offsets line up.
    const double wide =
        std::max(small * (row.track.width > small * 24 ? 2.7 : 2.1), label + small * 0.4);
    const double narrow =
        std::max(small * 1.1, label + small * (row.track.width > small * 26 ? 0.9 : 0.3));
    const auto fit = [&](double width, double apart) {
        return static_cast<std::size_t>(
            std::max(1.0, std::floor(row.track.width / (width + apart))));
    };
    if (all <= fit(wide, gap)) return {fit(wide, gap), gap};
    const std::size_t most = std::max(fit(wide, gap), fit(narrow, gap));
    for (const std::size_t step : {6UZ, 8UZ, 10UZ, 12UZ, 16UZ, 20UZ, 24UZ, 30UZ})
        if (step >= all && step <= most) return {step, gap};
    if (all <= most) return {most, gap};
    // Letters are a little smaller then; the place for the next record comes last.
    const double close = small * 0.12;
    const std::size_t closest = fit(label * 0.82 + 2.5, close);
    // A log that has to be cut anyway keeps its labels at their full size.
    if (all > closest + 1) return {most, gap};
    return {std::clamp(closest, most, std::max(all, most)), close};
}

/// All partitions have the same columns, unless that would hide records of this one.
Places places_in(const StageParts& parts, const ReplicaRowPlan& row, const ReplicaView& replica) {
    const std::size_t all =
        std::max(places_for_all(parts.moment, replica.partition), parts.look.places);
    const double label = widest_label(parts, longest_of(parts, replica));
    const Places shared =
        places_in(parts, row, std::max(label, parts.rows.label), parts.rows.places);
    if (shared.count >= places_for_all(parts.moment, replica.partition)) return shared;
    const Places own = places_in(parts, row, label, all);
    return own.count > shared.count ? own : shared;
}

/// Room for the longest partition's name and, in rows of one line, for the leader's word behind it:
/// the same in all rows, so that their cells stand below each other.
double label_width(const StageParts& parts, const Rect& row) {
    const double small = parts.layout.small;
    const double usual = std::clamp(row.width * 0.27, small * 5.6, small * 8.6);
    const TextStyle style = parts.bold(parts.small({}));
    if (parts.rows.height >= 2 * line_height(style)) return usual;
    double longest = 0;
    for (const scenario::Topic& topic : parts.moment.scenario.cluster.topics)
        longest = std::max(
            longest, text_width(fmt::format("{}/{}", topic.name, topic.partitions - 1), style));
    const double whole = longest + text_width(leader_word, style) + small * 2.1;
    // In half a window, the crown alone marks the leader if its word would displace records.
    const double records =
        static_cast<double>(parts.rows.places) * (parts.rows.label + small * 0.6);
    if (row.width <= small * 25 && whole + records > row.width)
        return std::max(usual, std::min(longest + small * 2.1, row.width * 0.5));
    return whole <= row.width * 0.5 ? std::max(usual, whole) : usual;
}

ReplicaRowPlan plan_row(const StageParts& parts, Rect rect, double foot,
                        const ReplicaView& replica) {
    const double small = parts.layout.small;
    ReplicaRowPlan row{.rect = rect};
    const bool is_wide = rect.width > small * 25;
    const double info = is_wide ? watermark_width(parts) + small * 0.4 : 0;
    row.foot = foot;
    rect.height -= foot;
    row.is_stacked = !is_wide && parts.rows.height > small * 3.2;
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
    if (row.is_stacked) row.info = row.label;
    const Places places = places_in(parts, row, replica);
    row.axis = axis_of(parts.moment, parts.look, replica.partition, places.count);
    row.step = row.track.width / static_cast<double>(places.count);
    row.cell = row.step - places.gap;
    return row;
}

double cell_height(const StageParts& parts, const ReplicaRowPlan& row) {
    const double small = parts.layout.small;
    return std::min(std::max(row.track.height - small * 0.5, row.track.height * 0.82), small * 2.8);
}

bool is_in_open_transaction(const ReplicaView& replica, const LogCell& cell) {
    const LogTransaction* own =
        replica.log.transaction_of(replica.log[replica.log.lower_bound(cell.offset)]);
    return own != nullptr && !own->marker && !cell.control;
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
    if (is_in_open_transaction(replica, cell)) facts.emplace_back(parts.say(open_words));
    if (divergence_at(parts.moment.view, replica, cell.offset, parts.moment.index))
        facts.emplace_back(parts.say(divergent_words));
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
    Pen pen{look.fill, line * 0.8, committed ? look.edge : Dash::dashed};
    if (look.fill == theme.follower) pen.colour = theme.in_sync;
    if (look.hatch != Hatch::none || look.edge == Dash::dotted) pen.colour = theme.edge;
    const LogTransaction* transaction =
        replica.log.transaction_of(replica.log[replica.log.lower_bound(cell.offset)]);
    const bool is_aborted = transaction != nullptr && transaction->is_aborted();
    const bool is_erased = look.has_no_power && cell.offset >= replica.synced;
    if (is_aborted) {
        fill.colour = theme.panel;
        pen.colour = theme.edge;
    }
    if (is_in_open_transaction(replica, cell)) {
        parts.has_open = true;
        fill.colour = theme.panel;
        pen = {theme.ink, line * 1.4, pen.dash};
    }
    if (is_erased) {  // with the page cache
        fill.colour = theme.offline;
        pen.dash = Dash::dotted;
    }
    if (cell.control) {
        const Point c = rect.centre();
        const double r = rect.height * 0.4;
        parts.sketch.polygon({{c.x, c.y - r}, {c.x + r, c.y}, {c.x, c.y + r}, {c.x - r, c.y}}, fill,
                             pen);
        if (transaction != nullptr && r > parts.layout.small * 0.5)
            parts.sketch.text(rect, is_aborted ? "A" : "C",
                              parts.centred(parts.bold(parts.small(ink_on(fill.colour, theme)))));
    } else {
        if (!draw_sequenced(parts, replica, cell, rect, fill, pen))
            parts.cell(rect, label_of(parts, cell), fill, pen, look.widest);
        parts.mark_key(rect, cell.record);
        if (is_aborted || is_erased)
            parts.sketch.line({rect.x, rect.y}, {rect.right(), rect.bottom()}, {theme.quiet, line});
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

void draw_watermark(StageParts& parts, const ReplicaView& replica, const ReplicaRowPlan& row,
                    bool is_offline) {
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    const std::string where = where_is(parts, replica);
    const Colour colour = is_offline ? theme.quiet : theme.good;
    if (const auto column = row.axis.boundary(replica.hw)) {
        const double x = row.edge_of(*column);
        const double reach =
            std::min(row.track.height / 2, cell_height(parts, row) / 2 + small * 0.6);
        const double top = row.track.centre().y - reach;
        const double bottom = row.track.centre().y + cell_height(parts, row) / 2 + 2;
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
}

std::string in_words(const StageParts& parts, const ReplicaView& replica, const ReplicaLook& look) {
    return fmt::format("{}, LEO {}, HW {}, {}", look.role, replica.log_end.value, replica.hw.value,
                       parts.fill({"synced below {}", "{} 以下已刷盘"},
                                  {fmt::format("{}", replica.synced.value)}));
}

/// Offsets below the leader's log, as the other logs have the same axis. The picture of the logs
/// has them already, where it stands below.
void draw_offsets(StageParts& parts, const ReplicaView& replica, const ReplicaRowPlan& row) {
    const TextStyle style{
        .size = row.foot * 0.95, .align = Align::centre, .colour = parts.theme().quiet};
    const std::string last = fmt::format("{}", row.axis.shown.back().value);
    const std::string where = where_is(parts, replica);
    const double below = cell_height(parts, row) / 2 + parts.layout.small * 0.3;
    const Rect all{row.track.x, std::min(row.track.centre().y + below, row.track.bottom()),
                   row.track.width, row.foot};
    parts.sketch.begin(EntityKind::mark, "mark:offsets:" + where, all,
                       parts.fill({"offsets of {}", "{} 的偏移量"}, {where}),
                       parts.fill({"{} to {}", "{} 到 {}"},
                                  {fmt::format("{}", row.axis.shown.front().value), last}));
    // Where numbers are wider than their cells, every second one is written.
    const double wide = text_width(last, style);
    const std::size_t every = wide + 2 > row.step ? 2 : 1;
    const double width = row.step * static_cast<double>(every);
    for (std::size_t place = every - 1; place + every <= row.axis.shown.size() && wide <= width;
         place += every)
        parts.sketch.text({row.x_of(place) + (row.cell - width) / 2, all.y, width, all.height},
                          fmt::format("{}", row.axis.shown[place].value), style);
    const TextStyle word{.size = style.size, .align = Align::right, .colour = style.colour};
    if (!row.is_stacked && all.y >= row.label.centre().y + line_height(parts.small({})) - 3)
        parts.sketch.text({row.label.x, all.y, row.label.width, all.height},
                          parts.say({"offset", "偏移量"}), word);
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
        if (!place) continue;
        drawn.emplace_back(&cell, row.card(*place, height));
        draw_cell(parts, replica, look, cell, drawn.back().second);
    }
    for (const auto& [cell, rect] : drawn) {
        if (!cell->record) continue;
        mark_inconsistency(parts, replica, cell->offset, rect);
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

/// The tinted ground of the ghosts that have lost their offsets, with a word below it.
void draw_tray(StageParts& parts, const ReplicaRowPlan& row) {
    const Theme& theme = parts.theme();
    Rect tray = row.card(row.axis.shown.size(), cell_height(parts, row));
    tray.width += row.step * static_cast<double>(row.axis.ghosts.size() - 1);
    parts.sketch.box(tray.inset(-2.5), 4, {theme.harm_tint}, {theme.harm, 1});
    if (row.foot == 0) return;
    const TextStyle style{
        .size = row.foot * 0.95, .bold = true, .align = Align::centre, .colour = theme.violation};
    const std::string_view all = parts.say(words_for(row.axis.ghosts));
    parts.sketch.text(
        {tray.x, std::min(tray.bottom() + 5, row.track.bottom()), tray.width, row.foot},
        text_width(all, style) <= tray.width ? all : parts.say({"lost", "丢失"}), style);
}

/// At their offsets where the replica has nothing; in the tray only on the leader's row.
void draw_ghosts(StageParts& parts, const ReplicaView& replica, const ReplicaLook& look,
                 const ReplicaRowPlan& row) {
    const Theme& theme = parts.theme();
    const ReplicaAxis& axis = row.axis;
    if (axis.ghosts.empty() ||
        (axis.has_tray && parts.moment.view.log_of(replica.partition) != &replica))
        return;
    if (axis.has_tray) draw_tray(parts, row);
    for (std::size_t i = axis.ghosts.size(); i-- > 0;) {
        const Ghost& ghost = axis.ghosts[i];
        const auto place = axis.has_tray ? axis.shown.size() + i : axis.place_of(ghost.offset);
        if (!place || (!axis.has_tray && ghost.offset < replica.log_end)) continue;
        const Rect rect = row.card(*place, cell_height(parts, row));
        const LogCell cell{.offset = ghost.offset, .record = ghost.record};
        const std::string name = to_string(ghost.record, parts.moment.view.names());
        const bool is_many = i == 0 && row.axis.ghosts_hidden > 0;
        parts.sketch.begin(EntityKind::mark,
                           fmt::format("mark:lost:{}:{}", name, where_is(parts, replica)), rect,
                           name, std::string(parts.say(words_for({&ghost, 1}))));
        const std::string label =
            is_many ? fmt::format("×{}", row.axis.ghosts_hidden + 1) : label_of(parts, cell);
        parts.cell(rect, label, {theme.harm_tint}, {theme.harm, parts.line(), Dash::dashed},
                   is_many ? "" : look.widest);
        mark_card(parts.sketch, rect, HarmSign::lost, theme);
        parts.sketch.end();
    }
}

}  // namespace

double offsets_height(const StageParts& parts) { return std::max(parts.layout.small * 0.95, 12.0); }

void measure_logs(StageParts& parts) {
    const ClusterView& view = parts.moment.view;
    parts.rows.places = parts.look.places;
    // With more partitions than this, most have no row.
    std::size_t left = 12;
    for (const PartitionView& one : view.partitions()) {
        if (parts.moment.scenario.topic(parts.name(one.partition.topic)) == nullptr) continue;
        const ReplicaView* log = view.log_of(one.partition);
        if (log == nullptr) continue;
        parts.rows.label = std::max(parts.rows.label, widest_label(parts, longest_of(parts, *log)));
        parts.rows.places =
            std::max(parts.rows.places, places_for_all(parts.moment, one.partition));
        if (--left == 0) break;
    }
}

void draw_replica(StageParts& parts, const ReplicaView& replica, Rect rect, double foot) {
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    const NodeView* node = parts.node(parts.name(replica.node));
    ReplicaLook look = look_of(parts, replica, node);
    look.committed_end = parts.moment.view.committed_end(replica);
    look.late = harmed(parts.moment, replica.partition, Harm::Kind::written_late);
    look.has_no_power = is_down(node) && node != nullptr && node->power_lost;
    if (look.has_no_power && replica.synced < replica.log_end)
        look.role = parts.say({"cache erased", "页缓存已清空"});
    const bool offline = look.hatch != Hatch::none;
    const double bands = room_for_readers(parts);
    const ReplicaRowPlan row =
        plan_row(parts, {rect.x, rect.y, rect.width - bands, rect.height}, foot, replica);
    const std::string partition =
        fmt::format("{}/{}", parts.name(replica.partition.topic), replica.partition.index);
    parts.sketch.begin(EntityKind::replica,
                       fmt::format("replica:{}@{}", partition, parts.name(replica.node)), rect,
                       parts.fill({"replica of {} on {}", "{} 在 {} 上的副本"},
                                  {partition, std::string(parts.name(replica.node))}),
                       in_words(parts, replica, look));
    draw_row_label(parts, replica, look, row, partition);
    for (std::size_t place = 0; place < row.axis.shown.size() && !offline; ++place)
        if (row.axis.shown[place] >= replica.log_end)
            parts.sketch.box(row.card(place, cell_height(parts, row)), small * 0.25, {theme.track});
    for (std::size_t place = 0; place < row.axis.shown.size(); ++place)
        for (int i = 0; i < 3 && row.axis.gap_before(place); ++i)
            parts.sketch.circle({row.edge_of(place), row.track.centre().y + (i - 1) * small * 0.4},
                                small * 0.14, {theme.ink});
    parts.sketch.end();
    const std::vector<LogCell> cells = cells_on(parts, replica, row.axis);
    std::vector<LogCell> labeled = cells;
    for (const Ghost& ghost : row.axis.ghosts) labeled.push_back({.record = ghost.record});
    look.widest = widest_of(parts, labeled);
    draw_cells(parts, replica, look, row, cells);
    draw_ghosts(parts, replica, look, row);
    draw_deleted_places(parts, replica, row, cells);
    draw_watermark(parts, replica, row, offline);
    if (row.foot > 0) draw_offsets(parts, replica, row);
    if (replica.role == ReplicaRole::leader && !offline)
        draw_readers(parts, replica.partition, partition,
                     {rect.right() - bands, rect.y, bands, rect.height});
}

}  // namespace brokerscope::sim::scene
