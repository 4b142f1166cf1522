// The brokers, with a replica in each row. See board.h.

#include "sim/teach/sandbox/screen/board.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

constexpr double padding = 12;

enum class Standing : std::uint8_t { leader, in_sync, out_of_sync, down };

class ReplicaCell {
public:
    ReplicaCell(Pad& pad, const Board& board, const Column& column, const Row& row,
                const ReplicaView& replica)
        : pad_(pad),
          board_(board),
          column_(column),
          row_(row),
          replica_(replica),
          left_(column.rect.x + padding),
          width_(column.rect.width - 2 * padding) {}

    void draw_bar() const {
        const double gap = row_.area.height > 6 ? 1 : 0;
        const double inset = std::min(padding, column_.rect.width / 8);
        const Rect bar{column_.rect.x + inset, row_.area.y + gap, column_.rect.width - 2 * inset,
                       row_.area.height - 2 * gap};
        const scene::Theme& theme = pad_.theme;
        const Standing own = standing();
        pad_.sketch.box(bar, 0,
                        {own == Standing::leader    ? theme.leader
                         : own == Standing::in_sync ? theme.follower
                                                    : theme.offline});
        if (own != Standing::leader) return;
        if (bar.height >= 14)
            scene::draw_crown(pad_.sketch, {bar.centre().x - 6, bar.centre().y - 4.5, 12, 9},
                              theme.on_dark);
        if (std::ranges::any_of(row_.harms, &Harm::is_in_log))
            scene::draw_harm_sign(pad_.sketch, {bar.right(), bar.centre().y}, 7,
                                  sign_of(*row_.harms.back()), theme);
    }

    void draw_cards() {
        if (board_.has_captions()) draw_caption();
        for (std::size_t i = 0; i < row_.slots.size(); ++i) draw_slot(i);
        draw_lag();
        if (!board_.has_offsets() || note_.empty()) return;
        const double width = std::min(scene::text_width(note_, note_style_) + 1, width_);
        const double x = std::min(note_x_, left_ + width_ - width);
        const Rect rect = board_.footnote_at(x, width, row_);
        pad_.sketch.box(
            {x - 20 < left_ ? x : x - 4, rect.y + 1, width + 4, rect.height}, 0,
            {pad_.condition(column_.node).empty() ? pad_.theme.panel : pad_.theme.frame});
        pad_.sketch.text(rect, note_, note_style_);
    }

private:
    bool is_elected() const {
        return row_.state != nullptr && row_.state->leader == column_.state->broker;
    }
    bool is_in_isr() const {
        return row_.state != nullptr && row_.state->isr.contains(column_.state->broker);
    }
    Standing standing() const {
        if (column_.state->state != ProcessState::up) return Standing::down;
        if (is_elected()) return Standing::leader;
        return is_in_isr() ? Standing::in_sync : Standing::out_of_sync;
    }

    void draw_caption() const {
        Rect rect = board_.caption_at(left_, width_, row_);
        const Standing own = standing();
        scene::TextStyle style = pad_.quiet();
        std::string text = pad_.say("Out of the ISR", "不在 ISR 中");
        if (own == Standing::leader) {
            style = pad_.bold(14);
            style.colour = pad_.theme.name == "dark" ? pad_.theme.in_sync : pad_.theme.leader;
            scene::draw_crown(pad_.sketch, {rect.x, rect.y + 3, 15, 11}, style.colour);
            rect = {rect.x + 21, rect.y, rect.width - 21, rect.height};
            text = "Leader";
        } else if (is_elected()) {
            text = pad_.say("Leader, for now", "暂时还是 Leader");
        } else if (replica_.role == ReplicaRole::leader) {
            text = pad_.say("Deposed leader", "已被取代的 Leader");
        } else if (is_in_isr()) {
            text =
                width_ < 135 ? "Follower" : pad_.say("Follower, in the ISR", "Follower，在 ISR 中");
        } else if (row_.state != nullptr && row_.state->leader == core::no_broker) {
            text = pad_.say("No leader", "没有 Leader");
        }
        pad_.sketch.text(rect, text, style);
    }

    /// The record that this replica has for the slot.
    std::optional<RecordId> record_in(const Slot& slot) const {
        const LogBatch* batch = slot.offset.value < 0 ? nullptr : batch_at(replica_, slot.offset);
        if (batch == nullptr) return std::nullopt;
        const auto is_its_ghost = [&](const Harm* harm) {
            return harm->kind == Harm::Kind::lost && harm->offset == slot.offset &&
                   harm->epoch == batch->epoch;
        };
        if (slot.ghost != nullptr ? !is_its_ghost(slot.ghost)
                                  : std::ranges::any_of(row_.harms, is_its_ghost))
            return std::nullopt;
        return pad_.run.ledger().record_in(row_.partition, *batch, slot.offset);
    }

    /// The leader has acked it, and no other broker has it or is about to get it.
    bool is_at_risk(const Slot& slot) const {
        if (pad_.topic.settings.acks == Acks::all || !is_elected() || row_.replicas.size() < 2 ||
            (pad_.state.is_playing && !pad_.state.tool && standing() != Standing::down))
            return false;
        return std::ranges::none_of(row_.replicas,
                                    [&](const ReplicaView* other) {
                                        return other != &replica_ && other->log_end > slot.offset;
                                    }) &&
               std::ranges::none_of(pad_.run.parcels(), [&](const Parcel& parcel) {
                   return parcel.kind == Parcel::Kind::replicate && !parcel.dropped &&
                          parcel.partition == row_.partition &&
                          parcel.offset + parcel.count > slot.offset;
               });
    }

    void note(const Rect& card, std::string text, const scene::TextStyle& style) {
        if (!note_.empty()) return;
        note_ = std::move(text);
        note_style_ = style;
        note_x_ = card.x;
    }

    void draw_slot(std::size_t place) {
        const Slot& slot = row_.slots[place];
        const Rect card = board_.card_at(left_, row_, place);
        const scene::Theme& theme = pad_.theme;
        const std::string where = fmt::format("{}#{}", column_.node, place);
        const Standing own = standing();
        const auto record = record_in(slot);
        if (slot.is_after_gap)
            pad_.sketch.line({card.x - 2.5, card.y - 3}, {card.x - 2.5, card.bottom() + 3},
                             {theme.edge, 1.5, scene::Dash::dotted});
        if (slot.ghost != nullptr && !record &&
            (is_elected() || (row_.state != nullptr && row_.state->leader == core::no_broker))) {
            pad_.record(card, slot.ghost->record, scene::ghost_card(theme), where,
                        scene::HarmSign::lost);
            if (is_elected())
                note(card, pad_.say("acked, but lost", "已确认，但丢失"), pad_.harmful());
        }
        if (!record) return;
        if (slot.ghost != nullptr || is_at_risk(slot)) {
            if (slot.ghost == nullptr) scene::draw_attention(pad_.sketch, card, theme);
            note(card, pad_.say("not replicated", "未复制"), pad_.bold(14));
        }
        const auto harm = std::ranges::find_if(row_.harms, [&](const Harm* one) {
            return one->is_in_log() && one->offset == slot.offset && one->record == *record;
        });
        const bool is_marked = harm != row_.harms.end() && slot.ghost == nullptr && is_elected();
        pad_.record(card, *record,
                    own == Standing::leader    ? scene::leader_card(theme)
                    : own == Standing::in_sync ? scene::follower_card(theme)
                                               : scene::idle_card(theme),
                    where, is_marked ? std::optional(sign_of(**harm)) : std::nullopt);
        if (is_marked && (*harm)->is_duplicate()) tie(card, (*harm)->other_offset);
        if (board_.has_offsets() && is_elected())
            pad_.sketch.text(board_.footnote_at(card.x - 2, card.width + 4, row_),
                             fmt::to_string(slot.offset.value), pad_.quiet(14, Align::centre));
    }

    /// A replica that is so far behind that none of its records is in view is not empty.
    void draw_lag() const {
        const auto is_held = [&](const Slot& slot) { return record_in(slot).has_value(); };
        if (is_elected() || replica_.log_end.value == 0 || std::ranges::any_of(row_.slots, is_held))
            return;
        const Rect card = board_.card_at(left_, row_, 0);
        const std::int64_t last = replica_.log_end.value - 1;
        pad_.sketch.text({left_, card.y, width_, card.height},
                         width_ < 150
                             ? pad_.say("up to {}", "只到 {}", last)
                             : pad_.say("has offsets up to {}", "只有到 {} 的偏移量", last),
                         pad_.quiet());
    }

    void tie(const Rect& duplicate, core::Offset original) const {
        for (std::size_t i = 0; i < row_.slots.size(); ++i)
            if (row_.slots[i].ghost == nullptr && row_.slots[i].offset == original)
                scene::draw_tie(pad_.sketch, {duplicate.centre().x, duplicate.y},
                                {board_.card_at(left_, row_, i).centre().x, duplicate.y}, 7,
                                pad_.theme);
    }

    Pad& pad_;
    const Board& board_;
    const Column& column_;
    const Row& row_;
    const ReplicaView& replica_;
    double left_;
    double width_;
    std::string note_;  // below the cards, in place of their offsets
    scene::TextStyle note_style_;
    double note_x_ = 0;
};

void draw_header(Pad& pad, const Column& column) {
    const Rect& rect = column.rect;
    const double middle = rect.y + Board::header / 2;
    const std::string condition = pad.condition(column.node);
    if (rect.width < 100) {
        pad.sketch.text({rect.x, rect.y, rect.width, Board::header},
                        fmt::to_string(number_of(column.node)), pad.bold(15, Align::centre));
        return;
    }
    // A narrow broker has its condition on its top edge.
    const bool is_wide = rect.width >= 196;
    const double taken = is_wide ? pad.badge(rect.right() - 8, middle, condition) : 0;
    if (!is_wide) pad.badge(rect.right() - 8, rect.y - 2, condition);
    draw_icon(pad.sketch, Icon::broker, {rect.x + padding + 8, middle}, 17, pad.theme.ink);
    pad.sketch.text(
        {rect.x + padding + 23, rect.y, rect.width - padding - 31 - taken, Board::header},
        pad.node(column.node), pad.bold(rect.width < 130 ? 14 : 17));
}

void draw_without_replicas(Pad& pad, const Column& column) {
    const Rect& rect = column.rect;
    if (rect.width < 130) return;
    const scene::TextStyle style = pad.quiet(14, Align::centre);
    const auto lines =
        scene::wrap(pad.say("No replicas here. Kafka does not move existing partitions.",
                            "这里没有副本。Kafka 不会自动迁移已有的分区。"),
                    style, rect.width - 2 * padding, 4);
    double y = rect.centre().y + Board::header / 2 - 10 * static_cast<double>(lines.size());
    for (const std::string& line : lines) {
        pad.sketch.text({rect.x, y, rect.width, 20}, line, style);
        y += 20;
    }
}

}  // namespace

void draw_brokers(Pad& pad, const Board& board) {
    for (const Column& column : board.columns) {
        pad.node_card(column.rect, column.node);
        draw_header(pad, column);
        bool has_replicas = false;
        for (const Row& row : board.rows) {
            if (column.state == nullptr) break;
            const auto replica =
                std::ranges::find(row.replicas, column.state->name, &ReplicaView::node);
            if (replica == row.replicas.end()) continue;
            has_replicas = true;
            ReplicaCell cell(pad, board, column, row, **replica);
            if (board.has_cards)
                cell.draw_cards();
            else
                cell.draw_bar();
        }
        for (const Row& row : board.rows)
            if (board.has_cards && (has_replicas || &row == &board.rows.front()))
                pad.sketch.line({column.rect.x + padding, row.area.y},
                                {column.rect.right() - padding, row.area.y},
                                {pad.theme.hairline, 1});
        if (!has_replicas && board.rows.front().state != nullptr)
            draw_without_replicas(pad, column);
    }
    const Rect& first = board.columns.front().rect;
    if (first.width < 100 || !board.has_cards)
        pad.sketch.text({first.x, first.bottom() + 6, board.rows.front().area.width, 20},
                        pad.say("Columns are brokers. Dark: leader. Light: follower in the ISR. "
                                "Gray: out of the ISR or down.",
                                "每列是一个 Broker。深色：Leader；浅色：ISR 中的 "
                                "Follower；灰色：不在 ISR 中或已停止。"),
                        pad.quiet());
}

}  // namespace brokerscope::sim::sandbox
