// What belongs to a partition as a whole: its name, its harm, and why it makes no progress. A click
// on it zooms in. See board.h.

#include "sim/teach/sandbox/screen/board.h"

#include <algorithm>
#include <cmath>

namespace brokerscope::sim::sandbox {

namespace {

constexpr double label_height = 18;
constexpr double sign_radius = 8;

std::string name_of(const Pad& pad, const Row& row) {
    return pad.say("Partition {}", "分区 {}", row.partition.index);
}

/// For a screen reader and the tooltip.
std::string description_of(const Pad& pad, const Row& row) {
    std::string text = row.state != nullptr ? pad.partition(*row.state) : "";
    if (row.blockage) text += " " + pad.blockage(*row.blockage, pad.topic.settings).sentence();
    if (!row.harms.empty()) text += pad.say(" Records were harmed.", "有消息受损。");
    return text;
}

/// Where the name goes. Signs are at its right end.
Rect label_of(const Board& board, const Row& row) {
    const Rect& labels = board.labels;
    if (board.is_stacked) return {labels.x, labels.y + 42, labels.width, label_height};
    if (!board.is_upright && board.has_captions(row))
        return board.caption_at(labels.x, labels.width, row);
    return {labels.x, row.area.centre().y - label_height / 2, labels.width, label_height};
}

void draw_name(Pad& pad, const Board& board, const Row& row) {
    Rect rect = label_of(board, row);
    pad.sketch.begin(scene::EntityKind::partition, fmt::format("partition:{}", row.partition.index),
                     rect, name_of(pad, row), description_of(pad, row));
    if (board.is_upright) {
        pad.sketch.text({rect.x - 11, rect.y, rect.width + 8, rect.height},
                        fmt::format("P{}", row.partition.index), pad.bold(14, Align::centre));
    } else {
        rect.width -= 12;
        pad.sketch.text(rect, name_of(pad, row),
                        board.has_cards ? pad.bold(15, Align::right) : pad.quiet(14, Align::right));
    }
    pad.sketch.end();
}

/// A loss outranks other harm, and harm outranks a blockage.
int urgency_of(const Row* row) {
    if (row->harms.empty()) return 0;
    return std::ranges::any_of(row->harms, &Harm::is_loss) ? 2 : 1;
}

void draw_sign(Pad& pad, const Row& row, Point at) {
    if (!pad.state.tool)
        pad.sketch.begin(scene::EntityKind::partition,
                         fmt::format("partition:{}#sign", row.partition.index),
                         Rect{at.x, at.y, 0, 0}.inset(-sign_radius), name_of(pad, row),
                         description_of(pad, row));
    if (row.harms.empty()) {
        pad.sketch.circle(at, sign_radius, {pad.theme.ink}, {pad.theme.panel, 1.2});
        draw_icon(pad.sketch, Icon::pause, at, 9, pad.theme.panel);
    } else {
        scene::draw_harm_sign(
            pad.sketch, at, sign_radius,
            urgency_of(&row) == 2 ? scene::HarmSign::lost : sign_of(*row.harms.back()), pad.theme);
    }
    pad.sketch.end();
}

/// Where rows are too thin for a sign each, the most urgent one has it.
void draw_signs(Pad& pad, const Board& board) {
    std::vector<const Row*> marked;
    for (const Row& row : board.rows)
        if (!row.harms.empty() || row.blockage) marked.push_back(&row);
    std::ranges::stable_sort(marked, std::greater(), urgency_of);
    std::vector<double> taken;
    for (const Row* row : marked) {
        const double y = label_of(board, *row).centre().y;
        if (std::ranges::any_of(
                taken, [&](double other) { return std::abs(other - y) < 2 * sign_radius; }))
            continue;
        taken.push_back(y);
        draw_sign(pad, *row, {board.labels.right(), y});
    }
}

void draw_blockage(Pad& pad, const Board& board, const Row& row, const Blockage& blockage) {
    if (!board.has_offsets(row)) return;  // its sign and the callout remain
    const BlockageText text = pad.blockage(blockage, pad.topic.settings);
    const double above = board.caption_at(0, 0, row).y - 13;
    double y = board.is_stacked ? board.labels.y - 18 : above;
    if (!board.is_stacked && above < row.area.y) {
        // It takes the place of the offsets, unless the label of the callout's harm is there.
        if (std::ranges::count(row.harms, pad.shown_harm()) > 0) return;
        y = board.footnote_at(0, 0, row).centre().y + 1;
    }
    pad.centered_badge({row.area.centre().x, y}, row.area.width,
                       {text.sentence(), text.reason, text.effect});
}

}  // namespace

void draw_row_labels(Pad& pad, const Board& board) {
    const Rect& labels = board.labels;
    const double width = labels.width - 12;
    if (!board.is_upright) {
        pad.sketch.text({labels.x, labels.y - 4, width, 18}, pad.say("Topic", "主题"),
                        pad.quiet(14, Align::right));
        pad.sketch.text({labels.x, labels.y + 13, width, 19}, pad.topic.name,
                        pad.bold(16, Align::right));
    }
    if (pad.zoom)
        pad.button({labels.x, labels.y - (board.is_upright ? 32 : 34), 110, 30},
                   {"zoom-out", pad.say("All partitions", "所有分区")});
    const auto every =
        static_cast<std::int32_t>(std::ceil(label_height / board.rows.front().area.height));
    for (const Row& row : board.rows) {
        if (row.partition.index % (every > 5 ? (every + 9) / 10 * 10 : every) != 0) continue;
        draw_name(pad, board, row);
        if (!board.has_cards || board.is_upright || board.is_stacked) continue;
        pad.sketch.line({labels.x + 12, row.area.y}, {labels.right(), row.area.y},
                        {pad.theme.hairline, 1});
        if (board.has_offsets(row))
            pad.sketch.text(board.footnote_at(labels.x, width, row), pad.say("offset", "偏移量"),
                            pad.quiet(14, Align::right));
    }
}

void draw_row_states(Pad& pad, const Board& board) {
    for (const Row& row : board.rows) {
        if (row.blockage) draw_blockage(pad, board, row, *row.blockage);
        if (board.has_cards) continue;
        if (!row.harms.empty()) pad.sketch.box(row.area, 0, {scene::faded(pad.theme.harm, 0.2)});
        if (pad.state.tool) continue;  // a click anywhere on a broker must hit that broker
        pad.sketch.begin(scene::EntityKind::partition, fmt::format("row:{}", row.partition.index),
                         row.area, name_of(pad, row), "");
        pad.sketch.end();
    }
    draw_signs(pad, board);
}

}  // namespace brokerscope::sim::sandbox
