#include "sim/picture/stage/board/board.h"

#include "sim/picture/stage/exposure.h"
#include "sim/picture/stage/routes.h"

#include <cmath>

namespace brokerscope::sim::stage {
namespace {

void add_rows(const Source& source, Board& board) {
    const BlockageFinder blockages(source);
    std::map<trace::Partition, std::size_t> places;
    for (const Cast::Topic& topic : source.cast.topics)
        for (int index = 0; index < topic.partitions; ++index) {
            const trace::Partition partition{source.name(topic.name), index};
            if (source.emphasis.zoom.value_or(partition) != partition) continue;
            places[partition] = board.rows.size();
            board.rows.push_back(
                {.partition = partition, .state = source.view.partition(partition)});
            if (source.shows(Layer::causes))
                board.rows.back().blockage = blockages.of(partition, topic);
        }
    for (const ReplicaView& replica : source.view.replicas()) {
        const auto place = places.find(replica.partition);
        if (place == places.end()) continue;
        Row& row = board.rows[place->second];
        const auto rank = [&](const ReplicaView& one) {
            return std::tuple(
                row.state != nullptr && source.view.node(one.node)->broker == row.state->leader,
                one.epoch, one.log_end);
        };
        row.replicas.push_back(&replica);
        if (row.main == nullptr || rank(replica) > rank(*row.main)) row.main = &replica;
        board.longest_log = std::max(board.longest_log, replica.log_end.value);
    }
    for (const Harm* harm : source.harms)
        if (const auto place = places.find(harm->partition); place != places.end())
            board.rows[place->second].harms.push_back(harm);
}

void add_columns(const Source& source, Board& board) {
    constexpr std::size_t stacked_max = 5;
    if (!source.shows(Layer::replicas) || source.cast.brokers.empty()) {
        board.form = Board::Form::topic;
        board.columns.emplace_back();
        return;
    }
    const bool only_replicas =
        ((source.emphasis.zoom && board.rows.size() == 1) ||
         (source.emphasis.has_problem && source.emphasis.is_at_rest && !board.rows.empty())) &&
        !std::ranges::contains(board.rows, nullptr, &Row::main);
    for (const std::string& broker : source.cast.brokers)
        if (!only_replicas || source.emphasis.subjects.contains(broker) ||
            std::ranges::any_of(board.rows, [&](const Row& row) {
                return std::ranges::contains(row.replicas, source.name(broker), &ReplicaView::node);
            }))
            board.columns.push_back({.node = broker, .state = source.node(broker)});
    if (board.rows.size() == 1 && board.columns.size() <= stacked_max)
        board.form = Board::Form::stacked;
}

/// Along the top edge of each consumer, for tooltips, screen readers and scripts.
void add_positions(Pad& pad, const Board& board) {
    std::map<std::string, Rect, std::less<>> rest = board.nodes;
    for (const ConsumedView& read : pad.source.view.consumed()) {
        const auto card = rest.find(pad.source.text(read.node));
        if (!read.position || card == rest.end() || card->second.width < 24) continue;
        Rect& rect = card->second;
        const std::string partition = pad.source.text(read.partition);
        pad.begin(EntityKind::mark, fmt::format("mark:position:{}@{}", partition, card->first),
                  {rect.x, rect.y, 24, 6}, pad.say("position of {} in {}", card->first, partition),
                  pad.say("reads offset {} next", read.position.value_or(core::Offset{0}).value));
        pad.sketch.end();
        rect = {rect.x + 24, rect.y, rect.width - 24, rect.height};
    }
}

/// They are no entities, because a click anywhere on a node must hit that node.
void draw_exposures(Pad& pad, Tool tool) {
    for (const Exposure& one : exposures(pad.source, tool)) {
        const auto node =
            std::ranges::find(pad.list.entities, "node:" + one.node, &scene::Entity::id);
        if (node == pad.list.entities.end()) continue;
        const Rect card = node->bounds;
        const std::string text = one.text(pad.source);
        node->description += pad.say(", {}", text);
        const auto moving = pad.frame(card, sprite_id("exposure", one.node));
        pad.sketch.box(card, std::min(12.0, std::min(card.width, card.height) / 4), {},
                       {pad.theme.harm, 3});
        const double width = pad.pill_width(text);
        if (const auto place =
                pad.free_place({card.centre().x - width / 2, card.y - 14, width, 22}, 80))
            pad.pill(*place, text, pad.theme.harm_tint, {pad.theme.harm, 1.5});
    }
}

}  // namespace

Rect Board::cell(const Column& column, const Row& row) const {
    const Rect& rect = column.rect;
    if (form != Form::stacked) {
        const double inset = rect.width < 130 ? 6 : padding;
        return {rect.x + inset, row.area.y, rect.width - 2 * inset, row.area.height};
    }
    if (!has_side_titles()) return {rect.x + 9, rect.y + 6, rect.width - 18, rect.height - 6};
    const double title = logs.width >= 520 ? 156 : 104;
    return {rect.x + title, rect.y + 4, rect.width - title - padding, rect.height - 4};
}

Rect Board::card_at(Rect cell, std::size_t place) const {
    const double shift = has_offsets(cell)    ? 2 - marks_in(cell) * mark_pitch / 2
                         : has_captions(cell) ? 10
                                              : 0;
    return {cell.x + static_cast<double>(place) * pitch(),
            std::round(cell.centre().y - card.height / 2 + shift), card.width, card.height};
}

Rect Board::caption_line(Rect cell) const {
    return {cell.x, card_at(cell, 0).y - 23, cell.width, has_captions(cell) ? 18.0 : 0};
}

Rect Board::offset_line(Rect cell) const {
    return {cell.x - 3, card_at(cell, 0).bottom() + 3, cell.width + 6,
            has_offsets(cell) ? 17.0 : 0};
}

std::vector<LabelLine> Board::mark_lines(Rect cell) const {
    std::vector<LabelLine> lines;
    lines.reserve(static_cast<std::size_t>(marks_in(cell)));
    for (int i = 0; i < marks_in(cell); ++i)
        lines.emplace_back(
            Rect{cell.x - 4, card_at(cell, 0).bottom() + 20 + i * mark_pitch, cell.width + 8, 19});
    return lines;
}

const Row* Board::row(trace::Partition partition) const {
    const auto found = std::ranges::find(rows, partition, &Row::partition);
    return found == rows.end() ? nullptr : &*found;
}

const Column* Board::column(std::string_view node) const {
    const auto found = std::ranges::find(columns, node, &Column::node);
    return found == columns.end() ? nullptr : &*found;
}

Board fill_board(const Pad& pad, const Reserved& reserved) {
    const Source& source = pad.source;
    Board board;
    add_rows(source, board);
    add_columns(source, board);
    const auto count = [&](Layer layer) { return pad.shows(layer) ? 1 : 0; };
    const auto readers = static_cast<int>(source.is_live ? 1 : source.cast.readers.size());
    const int labels = readers * (count(Layer::watermarks) + count(Layer::positions)) +
                       count(Layer::disks) + count(Layer::transactions) + count(Layer::batches);
    board.marks_wanted = std::clamp(labels, source.is_live ? 0 : 1,
                                    board.rows.size() * board.columns.size() == 1 ? 6 : 1);
    board.is_level = std::ranges::none_of(source.cast.readers, &Cast::Reader::is_share) &&
                     !pad.shows(Layer::effects) && !pad.shows(Layer::consumer_code) &&
                     !board.rows.empty() && !source.cast.readers.empty() &&
                     source.cast.services.empty() &&
                     (source.is_live || source.cast.readers.size() <= 2);
    board.producers = producer_boxes(pad, reserved.in_producer);
    if (!board.is_level) board.consumers = consumer_boxes(pad);
    return board;
}

void draw_board(Pad& pad, Board& board) {
    std::vector<std::string> small = pad.source.cast.controllers;
    if (board.form == Board::Form::topic)
        small.insert(small.begin(), pad.source.cast.brokers.begin(), pad.source.cast.brokers.end());
    draw_row_labels(pad, board);
    draw_boxes(pad, board.producers);
    draw_brokers(pad, board);
    draw_transaction_coordinators(pad, board.coordinators);
    if (board.is_level) draw_level_groups(pad, board);
    draw_boxes(pad, board.consumers);
    board.nodes.merge(draw_chips(pad, board.foot, small));
    for (const auto* boxes : {&board.producers, &board.consumers})
        for (const Box& box : *boxes)
            if (!box.node.empty()) board.nodes.try_emplace(box.node, box.rect);
    const Router router = router_of(pad.source, board);
    if (!pad.source.is_live) add_positions(pad, board);
    const auto first = std::ssize(pad.list.items);
    draw_row_states(pad, board);
    if (const std::optional<Tool> tool = pad.source.emphasis.tool) draw_exposures(pad, *tool);
    draw_parcels(pad, router, board.area, board.has_cards);
    // Links come last, so that each can be selected next to its messages, but they lie below those.
    const auto links = std::ssize(pad.list.items);
    draw_links(pad, router);
    std::rotate(pad.list.items.begin() + first, pad.list.items.begin() + links,
                pad.list.items.end());
}

}  // namespace brokerscope::sim::stage
