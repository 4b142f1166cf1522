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
          row_(column.part_of(row)),
          replica_(replica),
          left_(board.cards_left(column)),
          width_(column.rect.right() - padding - left_) {}

    /// Its length is that of the log, so a follower that lags has a shorter bar than its leader.
    void draw_bar() const {
        const double gap = row_.area.height > 6 ? 1 : 0;
        const double inset = std::min(padding, column_.rect.width / 8);
        const double height = std::min(row_.area.height - 2 * gap, 36.0);
        Rect bar{column_.rect.x + inset, row_.area.centre().y - height / 2,
                 column_.rect.width - 2 * inset, height};
        const bool has_crown = bar.height >= 12 && bar.width >= 20;
        const double number_width = row_.area.height >= 15 && bar.width >= 90 ? 44 : 0;
        // An empty log keeps a stub, which shows its role.
        const double stub = has_crown ? 18 : bar.width / 4;
        bar.width = stub + (bar.width - stub - number_width) *
                               static_cast<double>(replica_.log_end.value) /
                               static_cast<double>(board_.longest_log);
        const scene::Theme& theme = pad_.theme;
        const Standing own = standing();
        pad_.sketch.box(bar, 0,
                        {own == Standing::leader    ? theme.leader
                         : own == Standing::in_sync ? theme.in_sync
                                                    : theme.offline});
        if (has_crown && own == Standing::leader)
            scene::draw_crown(pad_.sketch, {bar.x + 3, bar.centre().y - 4.5, 12, 9}, theme.on_dark);
        if (number_width > 0)
            pad_.sketch.text({bar.right() + 5, row_.area.y, number_width, row_.area.height},
                             fmt::to_string(replica_.log_end.value), pad_.quiet());
    }

    void draw_cards() {
        if (board_.is_stacked)
            draw_caption({column_.rect.x + padding, column_.rect.centre().y,
                          left_ - column_.rect.x - padding, 18});
        else if (board_.has_captions(row_))
            draw_caption(board_.caption_at(left_, width_, row_));
        for (std::size_t i = 0; i < row_.slots.size(); ++i) draw_slot(i);
        draw_lag();
        if (pad_.shows_watermarks() && standing() == Standing::leader)
            draw_watermarks(pad_, board_, column_, row_, replica_);
        if (!board_.has_offsets(row_) || note_.empty()) return;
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

    void draw_caption(Rect rect) const {
        const Standing own = standing();
        scene::TextStyle style = pad_.quiet();
        std::string text =
            pad_.say(rect.width < 100 ? "Not in ISR" : "Out of the ISR", "不在 ISR 中");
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
            text = rect.width < 135 ? "Follower"
                                    : pad_.say("Follower, in the ISR", "Follower，在 ISR 中");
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

    /// The leader has acked it, and a follower could be elected that neither has it nor is about to
    /// get it.
    bool is_at_risk(const Slot& slot) const {
        if (pad_.topic.settings.acks == Acks::all || !is_elected() || row_.state->isr.count < 2 ||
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

    std::string location(const Slot& slot) const {
        std::string partition = pad_.partitions({row_.partition.index});
        if (slot.ghost != nullptr) return partition;
        return pad_.say("{}, offset {}, on {}", "{}，偏移量 {}，在 {} 上", partition,
                        slot.offset.value, pad_.node(column_.node));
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
            pad_.record(card, slot.ghost->record, scene::ghost_card(theme), where, location(slot),
                        scene::HarmSign::lost);
            if (is_elected())
                note(card, pad_.say("acked, but lost", "已确认，但丢失"), pad_.harmful());
        }
        if (!record) return;
        if (slot.ghost != nullptr || is_at_risk(slot)) {
            // The picture has one subject, unless the user is aiming at the next.
            const bool has_subject = pad_.state.subject.index() != 0 && !pad_.state.tool;
            if (slot.ghost == nullptr && !has_subject)
                scene::draw_attention(pad_.sketch, card, theme);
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
                    where, location(slot),
                    is_marked ? std::optional(sign_of(**harm)) : std::nullopt);
        if (is_marked && (*harm)->is_duplicate()) tie(card, (*harm)->other_offset);
        if (board_.has_offsets(row_) && is_elected())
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
    Rect rect = column.rect;
    if (column.band) rect.y = rect.centre().y - 10 - Board::header / 2;
    const double middle = rect.y + Board::header / 2;
    const std::string condition = pad.condition(column.node);
    if (rect.width < 100) {
        pad.sketch.text({rect.x, rect.y, rect.width, Board::header},
                        fmt::to_string(number_of(column.node)), pad.bold(15, Align::centre));
        return;
    }
    // A narrow or stacked broker has its condition on its top edge.
    const bool is_wide = rect.width >= 196 && !column.band;
    const double taken = is_wide ? pad.badge(rect.right() - 8, middle, condition) : 0;
    if (!is_wide) pad.badge(rect.right() - 8, column.rect.y + (column.band ? 5 : -2), condition);
    draw_icon(pad.sketch, Icon::broker, {rect.x + padding + 8, middle}, 17, pad.theme.ink);
    pad.sketch.text(
        {rect.x + padding + 23, rect.y, rect.width - padding - 31 - taken, Board::header},
        pad.node(column.node), pad.bold(rect.width < 130 ? 14 : 17));
}

void draw_without_replicas(Pad& pad, const Board& board, const Column& column) {
    const double left = board.cards_left(column) - padding;
    const double top = column.rect.y + (column.band ? 0 : Board::header);
    const Rect rect{left, top, column.rect.right() - left, column.rect.bottom() - top};
    if (rect.width < 130) return;
    const scene::TextStyle style = pad.quiet(14, Align::centre);
    const auto lines =
        scene::wrap(pad.say("No replicas here. Kafka does not move existing partitions.",
                            "这里没有副本。Kafka 不会自动迁移已有的分区。"),
                    style, rect.width - 2 * padding, 5);
    double y = rect.centre().y - 10 * static_cast<double>(lines.size());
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
            if (board.has_cards && !board.is_stacked &&
                (has_replicas || &row == &board.rows.front()))
                pad.sketch.line({column.rect.x + padding, row.area.y},
                                {column.rect.right() - padding, row.area.y},
                                {pad.theme.hairline, 1});
        if (!has_replicas && board.rows.front().state != nullptr)
            draw_without_replicas(pad, board, column);
    }
}

}  // namespace brokerscope::sim::sandbox
