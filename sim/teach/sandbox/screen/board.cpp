#include "sim/teach/sandbox/screen/board.h"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <tuple>

namespace brokerscope::sim::sandbox {

namespace {

constexpr double row_height_max = 136;
constexpr double column_width_max = 300;
constexpr double band_height_max = 150;
constexpr double band_height_least = 44;
constexpr double band_width_least = 330;
/// Above the brokers, for messages that pass them.
constexpr double lane_height = 34;

/// A run of lost records comes before the records that have taken its offsets.
std::vector<Slot> all_slots(const Row& row, std::size_t count) {
    const ReplicaView* leader = nullptr;
    core::Offset end{0};
    for (const ReplicaView* replica : row.replicas)
        if (leader == nullptr || std::tuple(replica->epoch, replica->log_end) >
                                     std::tuple(leader->epoch, leader->log_end))
            leader = replica;
    if (leader != nullptr) end = leader->log_end;
    std::vector<std::pair<core::Offset, Slot>> placed;
    const Harm* before = nullptr;
    for (const Harm* harm : row.harms) {
        if (harm->kind != Harm::Kind::lost) continue;
        core::Offset anchor = harm->offset;
        if (harm->offset.value < 0) {
            anchor = end;
            for (std::size_t i = leader != nullptr ? leader->log.size() : 0;
                 i-- > 0 && leader->log[i].written > harm->time;)
                anchor = leader->log[i].base;
        } else if (before != nullptr && before->epoch == harm->epoch &&
                   before->offset + 1 == harm->offset) {
            anchor = placed.back().first;
        }
        placed.emplace_back(std::min(anchor, end), Slot{harm->offset, harm});
        before = harm;
    }
    // The last slot is empty: the next record goes there.
    for (core::Offset at = std::max(end - static_cast<std::int64_t>(count), core::Offset{0});
         at <= end; ++at)
        placed.emplace_back(at, Slot{at});
    std::ranges::stable_sort(placed, {}, [](const auto& one) { return one.first; });
    std::vector<Slot> slots;
    slots.reserve(count);
    for (const auto& one :
         placed | std::views::drop(placed.size() - std::min(placed.size(), count)))
        slots.push_back(one.second);
    return slots;
}

/// What the callout is about stays in view when newer records push it out.
std::vector<Slot> kept_slots(const Pad& pad, const Row& row) {
    if (const Harm* harm = pad.shown_harm(); harm != nullptr && harm->partition == row.partition) {
        if (harm->kind == Harm::Kind::lost) return {{harm->offset, harm}};
        if (harm->is_in_log()) return {{harm->other_offset}, {harm->offset}};
    }
    const auto place = pad.state.shown_record();
    const auto records = pad.run.ledger().records();
    if (!place || *place >= records.size()) return {};
    const RecordLedger::Record& record = records[*place];
    if (record.partition != row.partition || record.copies == 0) return {};
    return {{record.offset}};
}

std::vector<Slot> slots_of(const Pad& pad, const Row& row, std::size_t count) {
    std::vector<Slot> slots = all_slots(row, count);
    const auto is_same = [](const Slot& a, const Slot& b) {
        return a.offset == b.offset && a.ghost == b.ghost;
    };
    std::vector<Slot> kept = kept_slots(pad, row);
    const auto is_kept = [&](const Slot& slot) {
        return std::ranges::any_of(kept, [&](const Slot& one) { return is_same(one, slot); });
    };
    if (std::cmp_equal(std::ranges::count_if(slots, is_kept), kept.size())) return slots;
    std::erase_if(slots, is_kept);
    while (!slots.empty() && slots.size() + kept.size() > count) slots.erase(slots.begin());
    if (!slots.empty()) slots.front().is_after_gap = true;
    slots.insert(slots.begin(), kept.begin(), kept.end());
    return slots;
}

void add_rows(const Pad& pad, Board& board) {
    const ClusterView& view = pad.run.view();
    const trace::Name* name = view.names().find(pad.topic.name);
    board.rows.resize(pad.zoom ? 1 : static_cast<std::size_t>(pad.topic.settings.partitions));
    for (std::int32_t index = pad.zoom.value_or(0); Row & row : board.rows) {
        row.blockage = pad.blockages.partitions[static_cast<std::size_t>(index)];
        row.partition = {name != nullptr ? *name : trace::Name{}, index++};
        row.state = view.partition(row.partition);
    }
    const auto row_of = [&](trace::Partition partition) {
        return const_cast<Row*>(board.row(partition));
    };
    for (const ReplicaView& replica : view.replicas())
        if (Row* row = row_of(replica.partition)) {
            row->replicas.push_back(&replica);
            board.longest_log = std::max(board.longest_log, replica.log_end.value);
        }
    for (const Harm& harm : pad.run.ledger().harms())
        if (Row* row = row_of(harm.partition); row != nullptr && harm.lasts())
            row->harms.push_back(&harm);
}

/// A removed broker stays on the board as long as the topic has replicas on it.
void add_columns(const Pad& pad, Board& board) {
    const Deployment& deployment = pad.sandbox.deployment();
    const bool only_replicas = pad.zoom && !board.rows.front().replicas.empty();
    for (int number = 1; number <= deployment.brokers_ever(); ++number) {
        Column column{.node = broker_name(number), .state = pad.run.node(broker_name(number))};
        const auto has_replica = [&](const Row& row) {
            return column.state != nullptr &&
                   std::ranges::count(row.replicas, column.state->name, &ReplicaView::node) > 0;
        };
        if ((number <= deployment.brokers() && !only_replicas) ||
            std::ranges::any_of(board.rows, has_replica))
            board.columns.push_back(std::move(column));
    }
}

void draw_topics(Pad& pad, const Board& board) {
    const std::vector<Topic>& topics = pad.sandbox.deployment().topics();
    const double y = board.steppers;
    const std::string name = pad.say("Topics", "主题");
    const bool has_stepper = pad.state.shows_all_controls;
    if (has_stepper) pad.stepper({board.area.x, y, 140, 30}, "topics", name, name);
    double x = board.area.x + (has_stepper ? 150 : 0);
    if (topics.size() == 1) return;
    const double share = board.area.width / static_cast<double>(topics.size());
    for (std::size_t i = 0; i < topics.size(); ++i) {
        const Button tab{
            .id = fmt::format("topic:{}", i),
            .text = topics[i].name,
            .look = &topics[i] == &pad.topic ? Button::Look::chosen : Button::Look::flat};
        pad.button(board.is_upright ? Rect{board.area.x + share * static_cast<double>(i),
                                           y + (has_stepper ? 38 : 0), share, 34}
                                    : Rect{x, y, pad.width_of(tab), 30},
                   tab);
        x += pad.width_of(tab);
    }
}

/// `first` is the first column.
void place_brokers(const Pad& pad, Board& board, Rect first, double row_height) {
    const double width = first.width;
    for (double x = first.x; Column & column : board.columns) {
        column.rect = {x, first.y, width, first.height};
        x += width + board.gutter;
    }
    if (row_height < 44 || width < 130) board.card = {24, 26};
    board.has_cards = row_height >= 30 && width >= 100;
    const auto count = static_cast<std::size_t>(std::max((width - 19) / board.pitch(), 0.0));
    for (double y = first.y + Board::header; Row & row : board.rows) {
        row.area = {first.x, y, board.columns.back().rect.right() - first.x, row_height};
        y += row_height;
        if (board.has_cards) row.slots = slots_of(pad, row, count);
    }
}

void stack_brokers(const Pad& pad, Board& board, Rect area, double pitch) {
    if (pitch >= 130) board.card = {40, 44};
    Row& row = board.rows.front();
    row.area = {area.x, area.y + Board::header, area.width, area.height - Board::header - 4};
    for (double y = area.y; Column & column : board.columns) {
        column.rect = {area.x, y, area.width, pitch - 8};
        y += pitch;
    }
    const double room = area.right() - board.cards_left(board.columns.front()) - 7;
    row.slots = slots_of(pad, row, static_cast<std::size_t>(room / board.pitch()));
    for (Column& column : board.columns) column.band.emplace(row).area = column.rect;
}

Board lay_out_upright(const Pad& pad, Rect area) {
    constexpr double label_width = 30;
    Board board{.area = area, .is_upright = true};
    add_rows(pad, board);
    add_columns(pad, board);
    const auto columns = static_cast<double>(board.columns.size());
    const auto rows = static_cast<double>(board.rows.size());
    const double row_height = std::min(rows == 1 ? row_height_max : 86.0, 344 / rows);
    board.producers = {area.x, area.y, area.width, 68};
    board.labels = {area.x, board.producers.bottom() + lane_height, label_width,
                    Board::header + row_height * rows + 4};
    board.gutter = columns > 4 ? 4 : 12;
    const double width = (area.width - label_width + board.gutter) / columns - board.gutter;
    place_brokers(pad, board, {board.labels.right(), board.labels.y, width, board.labels.height},
                  row_height);
    board.groups = {board.labels.right(), board.labels.bottom() + lane_height,
                    area.width - label_width,
                    Board::header + std::min(row_height, 68.0) * rows + 4};
    // Below the rows, a group shows its members that own nothing.
    board.steppers = board.groups.bottom() + 36;
    return board;
}

void draw_short_labels(Pad& pad, const Board& board) {
    double last = 0;
    for (const Row& row : board.rows) {
        if (row.area.centre().y < last + 18) continue;
        last = row.area.centre().y;
        pad.sketch.text({board.area.x - 8, last - 9, board.labels.width + 4, 18},
                        fmt::format("P{}", row.partition.index), pad.bold(14, Align::centre));
    }
}

}  // namespace

const LogBatch* batch_at(const ReplicaView& replica, core::Offset offset) {
    const std::size_t at = replica.log.lower_bound(offset);
    return at < replica.log.size() && replica.log[at].base <= offset ? &replica.log[at] : nullptr;
}

Rect Board::card_at(double left, const Row& row, std::size_t place) const {
    const double shift = has_offsets(row) ? 2 : has_captions(row) ? 10 : 0;
    return {left + static_cast<double>(place) * pitch(),
            std::round(row.area.centre().y - card.height / 2 + shift), card.width, card.height};
}

Rect Board::caption_at(double left, double width, const Row& row) const {
    return {left, card_at(left, row, 0).y - 24, width, 18};
}

Rect Board::footnote_at(double left, double width, const Row& row) const {
    return {left, card_at(left, row, 0).bottom() + 4, width, 18};
}

const Row* Board::row(trace::Partition partition) const {
    const auto place = static_cast<std::size_t>(partition.index - rows.front().partition.index);
    return place < rows.size() && rows[place].partition == partition ? &rows[place] : nullptr;
}

const Column* Board::column(std::string_view node) const {
    const auto found = std::ranges::find(columns, node, &Column::node);
    return found == columns.end() ? nullptr : &*found;
}

Board lay_out(const Pad& pad, Rect area) {
    Board board{.area = area, .steppers = area.y};
    add_rows(pad, board);
    add_columns(pad, board);
    const auto columns = static_cast<double>(board.columns.size());
    const auto rows = static_cast<double>(board.rows.size());
    const auto groups = static_cast<double>(pad.topic.groups.size());
    const double tabs = pad.sandbox.deployment().topics().size() == 1 ? 0 : pad.zoom ? 34 : 22;
    const double highest = area.y + lane_height + tabs;
    // Below the rows are the controllers, and the members of a group that own nothing.
    const double room = area.bottom() - highest - 30;
    const double pitch = std::floor(std::min(band_height_max, (room + 8) / columns));
    const bool may_stack = rows == 1 && pitch >= band_height_least;

    // The clients get their full width only if the brokers still have room for five cards each.
    const bool is_crowded = area.width < 420 + groups * 216 + (may_stack ? 2 : columns) * 220;
    const double group_width = groups > 2 ? 132 : is_crowded ? 168 : 206;
    board.producers = {area.x, highest, is_crowded ? 140.0 : 208.0, area.bottom() - highest};
    const double groups_left = area.right() - groups * (group_width + 10) + 10;
    const double left = board.producers.right() + (is_crowded ? 120 : 150);
    const double right = groups_left - (is_crowded ? 56 : 72);
    board.is_stacked = may_stack && right - left >= band_width_least;

    const double row_height = std::min(row_height_max, (room - Board::header - 4) / rows);
    const double height =
        board.is_stacked ? pitch * columns - 8 : Board::header + row_height * rows + 4;
    const double top = std::round(highest + (room - height) / 2);
    board.groups = {groups_left, top, area.right() - groups_left, height};
    if (board.is_stacked) {
        stack_brokers(pad, board, {left, top, right - left, height}, pitch);
    } else {
        board.gutter = columns > 8 ? 4 : 18;
        const double width = std::floor(
            std::min(column_width_max, (right - left + board.gutter) / columns - board.gutter));
        const double all = columns * (width + board.gutter) - board.gutter;
        place_brokers(pad, board, {std::round(left + (right - left - all) / 2), top, width, height},
                      row_height);
    }
    board.labels = {board.columns.front().rect.x - 116, top, 116, height};
    return board;
}

void draw_board(Pad& pad, Rect area) {
    Board board = lay_out(pad, area);
    pad.has_bars = !board.has_cards;
    draw_topics(pad, board);
    draw_row_labels(pad, board);
    draw_producers(pad, board);
    draw_brokers(pad, board);
    draw_groups(pad, board);
    const Rect& last = board.columns.back().rect;
    const double left = pad.state.shows_all_controls ? board.labels.x + 8 : board.labels.right();
    draw_controllers(pad, {left, last.bottom() + 5, last.right() - left, 25});
    draw_parcels(pad, board);
    draw_row_states(pad, board);
}

double stack_board(Pad& pad, Rect area) {
    Board board = lay_out_upright(pad, area);
    draw_row_labels(pad, board);
    draw_producers(pad, board);
    draw_brokers(pad, board);
    // The groups repeat the rows, below the brokers.
    Board lower = board;
    const double height =
        (board.groups.height - Board::header - 4) / static_cast<double>(board.rows.size());
    for (double y = board.groups.y + Board::header; Row & row : lower.rows) {
        row.area = {row.area.x, y, row.area.width, height};
        y += height;
    }
    draw_groups(pad, lower);
    draw_short_labels(pad, lower);
    board.ports = std::move(lower.ports);
    board.row_ports = std::move(lower.row_ports);
    draw_topics(pad, board);
    const double y = board.steppers + (pad.state.shows_all_controls ? 40 : 0) +
                     (pad.sandbox.deployment().topics().size() > 1 ? 42 : 0);
    draw_controllers(pad, {area.x, y, area.width, 30});
    draw_parcels(pad, board);
    draw_row_states(pad, board);
    return y + 40;
}

}  // namespace brokerscope::sim::sandbox
