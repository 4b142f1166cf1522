// What belongs to a partition as a whole: its name, its harm, and why it makes no progress. A click
// on it zooms in. See board.h.

#include "sim/picture/stage/board/board.h"

#include <cmath>

namespace brokerscope::sim::stage {
namespace {

constexpr double label_height = 18;
constexpr double sign_radius = 8;

/// `suffix` tells it from the row's other entities.
void begin_row(Pad& pad, const Board& board, const Row& row, Rect bounds, std::string_view suffix) {
    const Source& source = pad.source;
    std::string text =
        row.state != nullptr ? source.describe(*row.state) : pad.say("Not created yet.");
    if (row.blockage) text += " " + text_of(*row.blockage, source).sentence();
    if (!row.harms.empty()) text += pad.say(" Records were harmed.");
    // A recording's partition is also something to select and to act on.
    std::string id = source.is_live || (!suffix.empty() && board.form != Board::Form::stacked)
                         ? source.zoom_entity(row.partition)
                         : "";
    if (id.empty() && !suffix.empty()) return;
    id = id.empty() ? "partition:" + source.text(row.partition) : id + std::string(suffix);
    if (source.is_live && suffix == "#row") id = fmt::format("row:{}", row.partition.index);
    pad.begin(id.starts_with("button:") ? EntityKind::button : EntityKind::partition, id, bounds,
              source.text(row.partition), text);
}

bool is_label_above(const Board& board) {
    return board.labels.width == 0 || (board.form == Board::Form::stacked && board.is_narrow);
}

/// Where the name goes. Signs are at its right end.
Rect label_of(const Pad& pad, const Board& board, const Row& row) {
    const Rect& labels = board.labels;
    if (is_label_above(board))
        return {board.logs.x + 4, board.logs.y - 29,
                std::min(text_width(pad.source.text(row.partition), pad.bold(15)), 120.0) + 15,
                label_height};
    if (board.form == Board::Form::stacked)
        return {labels.x, labels.y + (pad.source.is_live ? 42 : 6), labels.width, label_height};
    if (!board.is_upright && board.has_captions(row.area))
        return {labels.x, board.caption_line(row.area).y, labels.width, label_height};
    return {labels.x, row.area.centre().y - label_height / 2, labels.width, label_height};
}

void draw_name(Pad& pad, const Board& board, const Row& row) {
    Rect rect = label_of(pad, board, row);
    const std::string name = pad.source.text(row.partition);
    const auto moving = pad.frame(rect, sprite_id("row", name));
    begin_row(pad, board, row, rect, "");
    if (rect.width < 40) {
        pad.write_name({rect.x - 11, rect.y, rect.width + 8, rect.height},
                       {fmt::format("P{}", row.partition.index)}, pad.bold(14, Align::centre));
    } else {
        rect.width -= 11;
        TextStyle style =
            board.has_cards ? pad.bold(15, Align::right) : pad.quiet(14, Align::right);
        if (pad.source.emphasis.ringed.contains("partition:" + name)) {
            const double width = std::min(text_width(name, style), rect.width);
            scene::draw_attention(
                pad.sketch, {rect.right() - width, rect.y + 2, width, rect.height - 4}, pad.theme);
            style.colour = pad.theme.on_light;
        }
        // A long topic gives up its end, and not the partition's number.
        const std::string number = fmt::format("/{}", row.partition.index);
        const std::string cut = scene::fit(pad.source.text(row.partition.topic), pad.bold(12),
                                           rect.width - text_width(number, pad.bold(12))) +
                                number;
        pad.write_name(rect, {text_width(name, pad.bold(12)) <= rect.width ? name : cut}, style);
    }
    pad.sketch.end();
}

/// A loss outranks other harm, and harm outranks a blockage.
int urgency_of(const Row* row) {
    if (row->harms.empty()) return 0;
    return std::ranges::any_of(row->harms, &Harm::is_loss) ? 2 : 1;
}

void draw_sign(Pad& pad, const Board& board, const Row& row, Point at) {
    if (!pad.source.emphasis.is_aiming)
        begin_row(pad, board, row, Rect{at.x, at.y, 0, 0}.inset(-sign_radius), "#sign");
    if (row.harms.empty()) {
        pad.sketch.circle(at, sign_radius, {pad.theme.ink}, {pad.theme.panel, 1.2});
        scene::draw_icon(pad.sketch, Icon::pause, at, 9, pad.theme.panel);
    } else {
        scene::draw_harm_sign(pad.sketch, at, sign_radius,
                              urgency_of(&row) == 2 ? HarmSign::lost : sign_of(*row.harms.back()),
                              pad.theme);
    }
    pad.sketch.end();
}

/// Where rows are too thin for a sign each, the most urgent one has it.
void draw_signs(Pad& pad, const Board& board) {
    std::vector<const Row*> marked;
    for (const Row& row : board.rows)
        // What a consumer has done is marked on its own cards, if there are any. The log is intact.
        if (row.blockage || std::ranges::any_of(row.harms, [&](const Harm* harm) {
                return harm->is_in_log() || !board.has_cards || board.is_level;
            }))
            marked.push_back(&row);
    std::ranges::stable_sort(marked, std::greater(), urgency_of);
    std::vector<double> taken;
    for (const Row* row : marked) {
        const Rect label = label_of(pad, board, *row);
        const double y = label.centre().y;
        if (std::ranges::any_of(
                taken, [&](double other) { return std::abs(other - y) < 2 * sign_radius; }))
            continue;
        taken.push_back(y);
        draw_sign(pad, board, *row, {label.right() - (is_label_above(board) ? -3 : 2), y});
    }
}

/// Where it has no free line, its sign and its tooltip remain.
void draw_blockage(Pad& pad, const Board& board, const Row& row, const Blockage& blockage) {
    const BlockageText text = text_of(blockage, pad.source);
    Rect room = row.area;
    double y = board.caption_line(row.area).y - 12;
    if (board.form == Board::Form::stacked) {
        y = board.logs.y - 23;
        room.width = std::min(room.width, 460.0);
        if (const double left = label_of(pad, board, row).right() + 14; is_label_above(board))
            room = {left, y, room.right() + 30 - left, 0};
    } else if (!board.has_offsets(row.area) || y < row.area.y - 2) {
        return;
    }
    const auto moving = pad.frame(row.area, sprite_id("blockage", pad.source.text(row.partition)));
    pad.centered_badge({room.centre().x, y}, room.width,
                       {text.sentence(), text.reason, text.effect});
}

}  // namespace

void draw_row_labels(Pad& pad, const Board& board) {
    if (board.rows.empty()) return;
    const Rect& labels = board.labels;
    const double width = labels.width - 11;
    // No lesson has introduced the sandbox's rows.
    if (pad.source.is_live && !board.is_narrow && board.form != Board::Form::topic)
        pad.sketch.text({labels.x, labels.y + 10, width, 19}, pad.say("Partition"),
                        pad.quiet(14, Align::right));
    const auto every = static_cast<std::size_t>(
        std::ceil(label_height / std::max(board.rows.front().area.height, 0.01)));
    for (std::size_t i = 0; i < board.rows.size(); i += every > 5 ? (every + 9) / 10 * 10 : every) {
        const Row& row = board.rows[i];
        draw_name(pad, board, row);
        if (!board.has_cards || board.is_upright || is_label_above(board) ||
            board.form == Board::Form::stacked)
            continue;
        if (board.form == Board::Form::grid)
            pad.sketch.line({labels.x + 12, row.area.y}, {labels.right(), row.area.y},
                            {pad.theme.hairline, 1});
        if (board.has_offsets(row.area))
            pad.write({labels.x, board.offset_line(row.area).y, width, 17}, {pad.say("offset")},
                      pad.quiet(14, Align::right));
    }
}

void draw_row_states(Pad& pad, const Board& board) {
    for (const Row& row : board.rows) {
        if (row.blockage) draw_blockage(pad, board, row, *row.blockage);
        if (board.has_cards) continue;
        if (!row.harms.empty()) pad.sketch.box(row.area, 0, {scene::faded(pad.theme.harm, 0.2)});
        if (pad.source.emphasis.is_aiming) continue;
        begin_row(pad, board, row, row.area, "#row");
        pad.sketch.end();
    }
    draw_signs(pad, board);
}

}  // namespace brokerscope::sim::stage
