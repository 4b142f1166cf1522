// The layer with each leader's high watermark, and the chosen group's committed offset. Both are
// drawn between two cards, because each is the offset after the last record that it covers.
// See board.h.

#include "sim/teach/sandbox/screen/board.h"
#include "sim/teach/sandbox/screen/controls.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

class Watermarks {
public:
    Watermarks(Pad& pad, const Board& board, const Column& column, const Row& row)
        : pad_(pad),
          board_(board),
          row_(row),
          left_(board.cards_left(column)),
          right_(column.rect.right() - 6),
          card_(board.card_at(left_, row, 0)) {}

    void draw_high_watermark(core::Offset offset) {
        const auto x = before(offset);
        const double top = card_.y - 7;
        if (x) {
            pad_.sketch.line({*x, top}, {*x, card_.bottom() + 2}, {pad_.theme.ink, 2});
            pad_.sketch.polygon({{*x, top - 1}, {*x, top + 7}, {*x - 9, top + 3}},
                                {pad_.theme.ink});
        }
        if (!board_.has_captions(row_)) return;
        constexpr double role_width = 76;  // the crown and "Leader"
        const double from = board_.is_stacked ? left_ : left_ + role_width;
        const std::string text =
            first_that_fits({pad_.say("High watermark {}", "高水位 {}", offset.value),
                             fmt::format("HW {}", offset.value)},
                            pad_.bold(14), right_ - from - 2);
        const double width = scene::text_width(text, pad_.bold(14)) + 1;
        pad_.sketch.text(board_.caption_at(placed(x, from, width), width, row_), text,
                         pad_.bold(14));
    }

    void draw_committed(core::Offset offset) {
        const auto x = before(offset);
        const double y = card_.bottom() + 3;
        const Colour color = pad_.theme.good;
        if (x) pad_.sketch.polygon({{*x, y}, {*x + 5, y + 9}, {*x - 5, y + 9}}, {color});
        // In a low row, the consumer's card gives the number.
        if (y + 37 > row_.area.bottom()) return;
        scene::TextStyle style = pad_.bold(14, Align::centre);
        style.colour = pad_.theme.on_light;
        const std::string text =
            first_that_fits({pad_.say("Committed offset {}", "已提交偏移量 {}", offset.value),
                             pad_.say("Committed {}", "已提交 {}", offset.value)},
                            style, right_ - left_ - 16);
        if (text.empty()) return;
        const double width = scene::text_width(text, style) + 16;
        const Rect pill{placed(x, left_ - 6, width), y + 18, width, 19};
        if (x) pad_.sketch.line({*x, y + 8}, {*x, pill.centre().y}, {color, 2});
        pad_.sketch.box(pill, 9.5, {pad_.theme.members.front()}, {color, 1.2});
        pad_.sketch.text(pill, text, style);
    }

private:
    /// The gap before the slot of this offset. Nothing: it is out of view.
    std::optional<double> before(core::Offset offset) const {
        for (std::size_t i = 0; i < row_.slots.size(); ++i)
            if (row_.slots[i].ghost == nullptr && row_.slots[i].offset == offset)
                return board_.card_at(left_, row_, i).x - 2.5;
        return std::nullopt;
    }
    double placed(std::optional<double> x, double from, double width) const {
        return std::max(from, std::min(x.value_or(from) - width / 2, right_ - width));
    }

    Pad& pad_;
    const Board& board_;
    const Row& row_;
    double left_;
    double right_;
    Rect card_;
};

}  // namespace

void draw_watermarks(Pad& pad, const Board& board, const Column& column, const Row& row,
                     const ReplicaView& leader) {
    Watermarks marks(pad, board, column, row);
    marks.draw_high_watermark(leader.hw);
    const Group& group = pad.topic.groups[chosen_group(pad.topic, pad.state)];
    if (const auto committed = pad.run.committed(group.name, row.partition))
        marks.draw_committed(*committed);
}

}  // namespace brokerscope::sim::sandbox
