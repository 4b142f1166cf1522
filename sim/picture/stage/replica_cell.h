#pragma once
// One replica's log on the board: its cards, and the lines of labels above and below them.

#include "sim/picture/stage/board/board.h"

namespace brokerscope::sim::stage {

class ReplicaCell {
public:
    ReplicaCell(Pad& pad, const Board& board, const Column& column, const Row& row,
                const ReplicaView& replica);

    void draw();

private:
    enum class Standing : std::uint8_t { leader, in_sync, out_of_sync, down };
    /// A few words below a card.
    struct Note {
        double x = 0;
        std::string text;
        TextStyle style;
    };

    bool is_elected() const { return row_.state != nullptr && row_.state->leader == node_.broker; }
    bool is_in_isr() const {
        return row_.state != nullptr && row_.state->isr.contains(node_.broker);
    }
    bool is_main() const { return &replica_ == row_.main; }
    Standing standing() const;
    /// In the longest form that fits.
    std::string role(double width) const;
    Rect card_at(std::size_t place) const { return board_.card_at(cell_, place); }
    /// Null if the replica has nothing for this slot.
    const LogBatch* batch_in(const Slot& slot) const;

    void draw_bar();
    void draw_role();
    void draw_slot(std::size_t place);
    void draw_absence(std::size_t place);
    void draw_ghost(const Harm& lost, std::size_t place);
    void draw_record(RecordId record, const LogBatch& batch, std::size_t place);
    void draw_oddities(Card& card, const LogBatch& batch, std::size_t place);
    std::string detail_of(RecordId record, const LogBatch& batch, core::Offset offset) const;
    bool is_at_risk(const Slot& slot) const;
    void note(std::size_t place, std::string text, const TextStyle& style);
    void draw_notes(LabelLine& line);
    void draw_offsets();
    void draw_lag();

    // The layers, in replica_layers.cpp.
    /// The gap before the card of this offset. Nothing: it is out of view.
    std::optional<double> before(core::Offset offset) const;
    /// The first of `texts` that has room on `line`, as near as possible to `x`.
    void label(LabelLine& line, double x, std::initializer_list<std::string> texts,
               const TextStyle& style);
    void flag(core::Offset offset, std::initializer_list<std::string> texts, Colour fill,
              Colour edge);
    void draw_batches();
    void draw_transactions();
    void draw_marker(const LogBatch& batch, Rect card);
    void draw_high_watermark();
    void draw_last_stable_offset();
    void draw_readers();
    void draw_synced();

    Pad& pad_;
    const Source& source_;
    const Board& board_;
    const Column& column_;
    const Row& row_;
    const ReplicaView& replica_;
    const NodeView& node_;
    std::optional<std::vector<Slot>> own_slots_;
    const std::vector<Slot>& slots_;
    std::string name_;  // of its broker
    std::string id_;    // `orders/0@broker-1`
    Rect cell_;
    LabelLine captions_, offsets_;
    std::vector<LabelLine> marks_;
    std::vector<Note> notes_;
};

}  // namespace brokerscope::sim::stage
