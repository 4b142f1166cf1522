#include "sim/picture/stage/replica_cell.h"

#include "sim/picture/scene/record_label.h"
#include "sim/picture/stage/exposure.h"

namespace brokerscope::sim::stage {

ReplicaCell::ReplicaCell(Pad& pad, const Board& board, const Column& column, const Row& row,
                         const ReplicaView& replica)
    : pad_(pad),
      source_(pad.source),
      board_(board),
      column_(column),
      row_(row),
      replica_(replica),
      node_(*source_.view.node(replica.node)),
      own_slots_(stopped_slots(source_, row, replica)),
      slots_(own_slots_ ? *own_slots_ : row.slots),
      name_(source_.text(replica.node)),
      id_(source_.text(row.partition) + "@" + name_),
      cell_(board.cell(column, row)),
      captions_(board.caption_line(cell_)),
      offsets_(board.offset_line(cell_)),
      marks_(board.mark_lines(cell_)) {}

void ReplicaCell::draw() {
    const auto moving = pad_.frame_part(cell_, sprite_id(source_.text(row_.partition)));
    if (!board_.has_cards) return draw_bar();
    if (const Rect first = card_at(0); !source_.is_live) {
        // In a topic's box, the broker's name is the only sign of it.
        const double top = board_.form == Board::Form::topic ? cell_.y : first.y;
        pad_.begin(EntityKind::replica, "replica:" + id_,
                   {cell_.x, top, cell_.width, first.bottom() - top},
                   source_.text(row_.partition) + " @ " + name_,
                   pad_.say("{}, log end offset {}, high watermark {}", role(1000),
                            replica_.log_end.value, replica_.hw.value));
        pad_.sketch.end();
    }
    draw_role();
    if (pad_.shows(Layer::transactions)) draw_transactions();
    if (pad_.shows(Layer::batches)) draw_batches();
    if (pad_.shows(Layer::disks)) draw_synced();
    for (std::size_t i = 0; i < slots_.size(); ++i) draw_slot(i);
    draw_lag();
    for (LabelLine& line : marks_) draw_notes(line);
    // Without a line of its own, a note takes the place of offsets only where nobody asks for them.
    if (source_.is_live) draw_notes(offsets_);
    if (source_.emphasis.has_problem) draw_notes(captions_);  // clear of the signs on the cards
    draw_offsets();
    draw_notes(offsets_);
    draw_notes(captions_);
    if (pad_.shows(Layer::watermarks) && pad_.shows(Layer::leaders)) draw_high_watermark();
    if (is_main()) draw_last_stable_offset();
    if (is_main()) draw_readers();
}

ReplicaCell::Standing ReplicaCell::standing() const {
    if (node_.state != ProcessState::up || replica_.offline) return Standing::down;
    if (is_elected()) return Standing::leader;
    return is_in_isr() ? Standing::in_sync : Standing::out_of_sync;
}

std::string ReplicaCell::role(double width) const {
    const auto either = [&](std::string full, std::string brief) {
        return text_width(full, pad_.quiet()) <= width ? std::move(full) : std::move(brief);
    };
    if (replica_.offline) return pad_.say("offline");
    if (standing() == Standing::leader)
        return pad_.shows(Layer::epochs)
                   ? either(pad_.say("Leader, epoch {}", row_.state->epoch.value), "Leader")
                   : "Leader";
    if (is_elected()) return either(pad_.say("Leader, for now"), "Leader");
    if (replica_.role == ReplicaRole::leader)
        return either(pad_.say("Deposed leader"), pad_.say("Deposed"));
    if (is_in_isr()) return either(pad_.say("Follower, in the ISR"), "Follower");
    return either(pad_.say("Out of the ISR"), pad_.say("Not in ISR"));
}

/// Its length is that of the log, so a follower that lags has a shorter bar than its leader.
void ReplicaCell::draw_bar() {
    const double gap = row_.area.height > 6 ? 1 : 0;
    const double inset = std::min(Board::padding, column_.rect.width / 8);
    const double height = std::min(row_.area.height - 2 * gap, 36.0);
    Rect bar{column_.rect.x + inset, row_.area.centre().y - height / 2,
             column_.rect.width - 2 * inset, height};
    const bool has_crown = bar.height >= 12 && bar.width >= 20;
    const double number_width = row_.area.height >= 15 && bar.width >= 90 ? 44 : 0;
    // An empty log keeps some length, which shows its role.
    const double least = has_crown ? 18 : bar.width / 4;
    bar.width = least + (bar.width - least - number_width) *
                            static_cast<double>(replica_.log_end.value) /
                            static_cast<double>(board_.longest_log);
    const scene::Theme& theme = pad_.theme;
    const Standing own = standing();
    pad_.sketch.box(bar, 0,
                    {own == Standing::leader    ? theme.leader
                     : own == Standing::in_sync ? theme.in_sync
                                                : theme.offline});
    if (has_crown && own == Standing::leader)
        pad_.crown({bar.x + 3, bar.centre().y - 4.5, 12, 9}, theme.on_dark,
                   source_.text(row_.partition));
    if (number_width > 0)
        pad_.write({bar.right() + 5, row_.area.y, number_width, row_.area.height},
                   {fmt::to_string(replica_.log_end.value)}, pad_.quiet());
}

void ReplicaCell::draw_role() {
    Rect rect = board_.caption_line(cell_);
    const bool is_topic = board_.form == Board::Form::topic;
    if (board_.has_side_titles()) {
        rect = {column_.rect.x + Board::padding, column_.rect.centre().y,
                cell_.x - column_.rect.x - Board::padding - 8, 18};
    } else if (board_.form == Board::Form::stacked) {
        const double end =
            pad_.node_title({rect.x, rect.y, 110, 18}, name_, Icon::none, false) + 10;
        rect = {end, rect.y, rect.right() - end - (pad_.shows(Layer::watermarks) ? 56 : 0), 18};
    }
    // Without a line for words, the crown alone tells the leader.
    if (rect.height <= 0 && !is_topic && is_elected() && pad_.shows(Layer::leaders))
        pad_.crown({card_at(0).x - 12, card_at(0).y + 2, 10, 8},
                   standing() == Standing::leader ? pad_.accented().colour : pad_.theme.link,
                   source_.text(row_.partition));
    if (rect.height <= 0 || (is_topic && pad_.shows(Layer::transactions))) return;
    if (!pad_.shows(Layer::leaders)) {
        if (!board_.has_side_titles()) captions_.claim(cell_.x, rect.x - cell_.x, 0);
        return;
    }
    const bool leads = standing() == Standing::leader;
    // A leader that is down keeps a gray crown until another is elected.
    if (is_elected()) {
        pad_.crown({rect.x, rect.y + 3, 15, 11}, leads ? pad_.accented().colour : pad_.theme.link,
                   source_.text(row_.partition));
        rect = {rect.x + 20, rect.y, rect.width - 20, rect.height};
    }
    const double width = pad_.write(rect, {is_topic ? name_ : role(rect.width - 4)},
                                    leads ? pad_.accented() : pad_.quiet());
    if (!board_.has_side_titles()) captions_.claim(cell_.x, rect.x + width - cell_.x, 0);
}

const LogBatch* ReplicaCell::batch_in(const Slot& slot) const {
    const LogBatch* batch =
        slot.offset < replica_.log_start ? nullptr : batch_at(replica_, slot.offset);
    if (batch == nullptr || !replica_.log.holds(slot.offset)) return nullptr;
    const auto is_its_ghost = [&](const Slot& one) {
        return one.ghost != nullptr && one.offset == slot.offset &&
               one.ghost->record == source_.record_in(row_.partition, *batch, slot.offset);
    };
    return (slot.ghost != nullptr ? is_its_ghost(slot) : std::ranges::none_of(slots_, is_its_ghost))
               ? batch
               : nullptr;
}

void ReplicaCell::draw_slot(std::size_t place) {
    const Slot& slot = slots_[place];
    const Rect card = card_at(place);
    const scene::Theme& theme = pad_.theme;
    if (const double x = card.x - board_.card_gap / 2;
        slot.is_after_gap && (is_main() || batch_in(slot) != nullptr))
        pad_.sketch.line({x, card.y - 4}, {x, card.bottom() + 4},
                         {theme.ink, 1.8, scene::Dash::dotted});
    if (const LogBatch* batch = batch_in(slot)) {
        if (const auto record = batch->control
                                    ? std::nullopt
                                    : source_.record_in(row_.partition, *batch, slot.offset))
            return draw_record(*record, *batch, place);
        const auto moving = pad_.token_part(card, sprite_id("other", slot.offset.value));
        if (batch->control) return draw_marker(*batch, card);
        scene::draw_card(pad_.sketch, card, "?", scene::idle_card(theme));
    } else if (slot.ghost != nullptr && is_main()) {
        draw_ghost(*slot.ghost, place);
    } else {
        draw_absence(place);
    }
}

/// Where the replica has had a record.
void ReplicaCell::draw_absence(std::size_t place) {
    const Slot& slot = slots_[place];
    const bool was_cut = slot.ghost != nullptr &&
                         std::ranges::any_of(replica_.log.last_cut(), [&](const LogBatch& batch) {
                             return batch.epoch == slot.ghost->epoch && batch.base <= slot.offset &&
                                    slot.offset < batch.end();
                         });
    if (slot.ghost != nullptr
            ? !was_cut
            : slot.offset >= replica_.log_start && replica_.log.holds(slot.offset))
        return;
    const std::string why = was_cut                            ? pad_.say("truncated")
                            : slot.offset < replica_.log_start ? pad_.say("deleted")
                                                               : pad_.say("compacted");
    const Rect card = card_at(place);
    if (is_main() || was_cut) note(place, why, pad_.quiet());
    const auto moving = pad_.token_part(card, sprite_id("absent", slot.offset.value));
    if (!source_.is_live)
        pad_.begin(EntityKind::mark, fmt::format("mark:deleted:{}#{}", id_, slot.offset.value),
                   card, pad_.say("offset {}", slot.offset.value), why);
    scene::draw_card(
        pad_.sketch, card, "",
        {scene::transparent, {pad_.theme.link, 1.2, scene::Dash::dotted}, pad_.theme.quiet});
    scene::draw_deleted(pad_.sketch, card, pad_.theme, 1.2);
    pad_.sketch.end();
}

void ReplicaCell::draw_ghost(const Harm& lost, std::size_t place) {
    pad_.card(card_at(place),
              {.record = lost.record,
               .style = scene::ghost_card(pad_.theme),
               .node = name_,
               .entity = fmt::format("mark:lost:{}/{}:{}", source_.text(lost.record.client),
                                     lost.record.number.value, id_),
               .place = fmt::format("{}#{}", name_, place),
               .state = pad_.say("lost, partition {}", row_.partition.index),
               .sign = HarmSign::lost,
               .serial = lost.offset.value});
    note(place, lost.offset.value < 0 ? pad_.say("never written") : pad_.say("acked, but lost"),
         pad_.harmful());
}

/// The leader has acked it, and a follower could be elected that neither has it nor is about to
/// get it.
bool ReplicaCell::is_at_risk(const Slot& slot) const {
    const auto topic = std::ranges::find(source_.cast.topics, source_.text(row_.partition.topic),
                                         &Cast::Topic::name);
    if (!source_.is_live || topic->waits_for_all || !is_elected() || row_.state->isr.count < 2 ||
        (!source_.emphasis.shows_risk && standing() != Standing::down))
        return false;
    return first_unreplicated(source_, replica_).value_or(replica_.log_end) <= slot.offset;
}

std::string ReplicaCell::detail_of(RecordId record, const LogBatch& batch,
                                   core::Offset offset) const {
    if (pad_.shows(Layer::epochs)) return fmt::format("epoch {}", batch.epoch.value);
    if (pad_.shows(Layer::sequences)) {
        const auto first =
            source_.history.sequences.find({row_.partition, batch.base, batch.epoch});
        if (first != source_.history.sequences.end())
            return fmt::format("seq {}", first->second.value + (offset - batch.base));
    }
    if (const auto input = source_.input_of(record);
        input && source_.label(*input) != source_.label(record))
        return pad_.say("for {}", source_.label(*input));
    return {};
}

void ReplicaCell::draw_record(RecordId record, const LogBatch& batch, std::size_t place) {
    const Slot& slot = slots_[place];
    const Rect rect = card_at(place);
    const scene::Theme& theme = pad_.theme;
    const Standing own = standing();
    Card card{.record = record,
              .style = own == Standing::leader    ? scene::leader_card(theme)
                       : own == Standing::in_sync ? scene::follower_card(theme)
                                                  : scene::idle_card(theme),
              .node = name_,
              .entity = fmt::format("record:{}#{}", id_, slot.offset.value),
              .place = fmt::format("{}#{}", name_, place),
              .state = pad_.say("partition {}, offset {}, on {}", row_.partition.index,
                                slot.offset.value, name_),
              .detail = detail_of(record, batch, slot.offset),
              .serial = slot.offset.value};
    if (slot.ghost != nullptr || is_at_risk(slot)) {
        card.is_ringed = slot.ghost == nullptr && !source_.emphasis.has_subject;
        note(place, source_.is_live ? pad_.say("not replicated") : pad_.say("not on the leader"),
             pad_.bold(14));
    }
    const auto harm = std::ranges::find_if(row_.harms, [&](const Harm* one) {
        return one->is_in_log() && one->offset == slot.offset && one->record == record;
    });
    if (harm != row_.harms.end() && slot.ghost == nullptr && is_main()) {
        card.sign = sign_of(**harm);
        card.state = pad_.say("{}, {}", pad_.harm_word(sign_of(**harm)), card.state);
        for (std::size_t i = 0;
             i < place && (*harm)->is_duplicate() && !pad_.shows(Layer::transactions); ++i)
            if (slots_[i].ghost == nullptr && slots_[i].offset == (*harm)->other_offset)
                pad_.tie(rect, card_at(i), card.serial);
    }
    draw_oddities(card, batch, place);
    pad_.card(rect, card);
    if (!replica_.log.is_damaged(slot.offset)) return;
    const auto moving = pad_.token_part(rect, sprite_id("crack", card.serial));
    scene::draw_crack(pad_.sketch, rect, theme, 1.2);
}

void ReplicaCell::draw_oddities(Card& card, const LogBatch& batch, std::size_t place) {
    const Slot& slot = slots_[place];
    const auto mark = [&](const std::string& words, bool is_harm) {
        card.state += pad_.say(", {}", words);
        note(place, words, is_harm ? pad_.harmful() : pad_.bold(14));
        if (is_harm) card.style = pad_.harmed_style();
    };
    if (const LogTransaction* own = replica_.log.transaction_of(batch);
        own != nullptr && !own->is_committed) {
        card.state += own->marker ? pad_.say(", aborted") : pad_.say(", in an open transaction");
        card.style = own->marker ? scene::idle_card(pad_.theme) : pad_.waiting_style();
    }
    if (replica_.log.is_damaged(slot.offset)) mark(pad_.say("corrupted on disk"), false);
    const History& history = source_.history;
    if (const auto stray = history.strays.find({row_.partition, batch.base, batch.epoch});
        stray != history.strays.end())
        mark(pad_.say("sent to {}", source_.text(stray->second)), true);
    if (is_main()) {
        if (source_.is_tombstone(card.record)) note(place, pad_.say("tombstone"), pad_.bold(14));
        if (history.deduplicated.value_or(row_.partition, source_.now(), core::Offset{-1}) ==
            slot.offset)
            mark(pad_.say("deduplicated"), false);
    } else if (const LogBatch* other = batch_at(*row_.main, slot.offset);
               other != nullptr && row_.main->role == ReplicaRole::leader &&
               source_.record_in(row_.partition, *other, slot.offset) != card.record) {
        // Below both high watermarks, no truncation is to come.
        const bool stays =
            standing() == Standing::in_sync && slot.offset < std::min(replica_.hw, row_.main->hw);
        if (stays) notes_.clear();
        if (stays || slot.ghost == nullptr) mark(pad_.say("differs from the leader"), stays);
    }
}

void ReplicaCell::note(std::size_t place, std::string text, const TextStyle& style) {
    if (std::ranges::count(notes_, text, &Note::text) == 0)
        notes_.push_back({card_at(place).centre().x, std::move(text), style});
}

void ReplicaCell::draw_notes(LabelLine& line) {
    std::erase_if(notes_, [&](const Note& one) {
        const double width = text_width(one.text, one.style) + 1;
        const auto rect = line.claim(one.x - width / 2, width, width / 2);
        if (!rect) return false;
        const auto moving = pad_.token_part(*rect, sprite_id(one.text));
        pad_.sketch.text(*rect, one.text, one.style);
        return true;
    });
}

void ReplicaCell::draw_offsets() {
    if ((!is_main() && !own_slots_) || !board_.has_offsets(cell_)) return;
    if (!source_.is_live)
        pad_.begin(EntityKind::mark, "mark:offsets:" + id_, board_.offset_line(cell_),
                   pad_.say("offsets"),
                   pad_.say("log start offset {}, log end offset {}", replica_.log_start.value,
                            replica_.log_end.value));
    for (std::size_t i = 0; i < slots_.size(); ++i) {
        const Slot& slot = slots_[i];
        if (slot.ghost != nullptr || slot.offset >= replica_.log_end) continue;
        const std::string number = fmt::to_string(slot.offset.value);
        const double width = text_width(number, pad_.quiet()) + 0.5;
        const auto rect = offsets_.claim(card_at(i).centre().x - width / 2, width, 3);
        if (!rect) continue;
        const auto moving = pad_.token_part(*rect, sprite_id("offset", slot.offset.value));
        pad_.sketch.text(*rect, number, pad_.quiet());
    }
    pad_.sketch.end();
}

/// A replica that is so far behind that none of its records is in view is not empty.
void ReplicaCell::draw_lag() {
    if (is_main() || replica_.log_end <= replica_.log_start ||
        std::ranges::any_of(slots_, [&](const Slot& slot) { return batch_in(slot) != nullptr; }))
        return;
    const std::int64_t last = replica_.log_end.value - 1;
    pad_.write(
        {cell_.x, card_at(0).y, cell_.width, board_.card.height},
        {pad_.say("has offsets up to {}", last), pad_.say(msg("an offset", "up to {}"), last)},
        pad_.quiet());
}

}  // namespace brokerscope::sim::stage
