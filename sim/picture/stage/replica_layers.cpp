// The layers of a replica's log. Watermarks and committed offsets are drawn between two cards,
// because each is the offset after the last record that it covers. See replica_cell.h.

#include "sim/picture/stage/replica_cell.h"

namespace brokerscope::sim::stage {

std::optional<double> ReplicaCell::before(core::Offset offset) const {
    const auto gap = [&](std::size_t place) {
        return card_at(place).x - (board_.pitch() - board_.card.width) / 2;
    };
    const std::vector<Slot>& slots = slots_;
    for (std::size_t i = 0; i < slots.size(); ++i)
        if (slots[i].offset + 1 == offset && batch_in(slots[i]) != nullptr) return gap(i + 1);
    for (std::size_t i = 0; i < slots.size(); ++i)
        if (slots[i].ghost == nullptr && slots[i].offset == offset) return gap(i);
    if (!slots.empty() && slots.back().ghost == nullptr && slots.back().offset + 1 == offset)
        return gap(slots.size());  // the last record has been deleted
    return slots.empty() && offset.value == 0 ? std::optional(gap(0)) : std::nullopt;
}

void ReplicaCell::label(LabelLine& line, double x, std::initializer_list<std::string> texts,
                        const TextStyle& style) {
    for (const std::string& text : texts) {
        const double width = text_width(text, style) + 1;
        if (const auto rect = line.claim(x - width / 2, width, cell_.width + width)) {
            const auto moving = pad_.frame_part(*rect, sprite_id(without_numbers(*texts.begin())));
            pad_.sketch.text(*rect, text, style);
            return;
        }
    }
}

void ReplicaCell::flag(core::Offset offset, std::initializer_list<std::string> texts, Colour fill,
                       Colour edge) {
    const auto x = before(offset);
    const double y = card_at(0).bottom() + 2;
    const auto moving =
        pad_.frame_part({x.value_or(cell_.x), y, 1, 1}, sprite_id(without_numbers(*texts.begin())));
    if (x) pad_.sketch.polygon({{*x, y}, {*x + 4.5, y + 9}, {*x - 4.5, y + 9}}, {edge});
    if (marks_.empty() && !board_.is_level)
        return label(captions_, x.value_or(cell_.x), texts, pad_.plain());
    // A line on which it stands below its offset comes first.
    for (const double reach : {0.0, cell_.width})
        for (LabelLine& line : marks_)
            for (const std::string& text : texts) {
                const double width = pad_.pill_width(text);
                // A long label must leave room for the next one.
                if (width > cell_.width / 2 && &text != std::prev(texts.end())) continue;
                const auto pill =
                    line.claim(x.value_or(cell_.x) - width / 2, width, reach + width / 2 + 4);
                if (!pill) continue;
                if (x) pad_.sketch.line({*x, y + 8}, {*x, y + 18}, {edge, 1.6});
                const auto own = pad_.frame_part(*pill, sprite_id("pill"));
                return pad_.pill(*pill, text, fill, {edge, 1.2});
            }
}

void ReplicaCell::draw_high_watermark() {
    // A follower's own is one fetch behind, which shows only where the replicas line up.
    const bool leads = standing() == Standing::leader;
    if (standing() == Standing::down || (!leads && board_.form != Board::Form::stacked)) return;
    const auto x = before(replica_.hw);
    const Rect card = card_at(0);
    const TextStyle style = leads ? pad_.bold(14) : pad_.quiet();
    const std::string words = pad_.say("High watermark {}", replica_.hw.value);
    if (x && !source_.is_live)
        pad_.begin(EntityKind::mark, "mark:hw:" + id_, {*x - 2, card.y - 6, 4, card.height + 8},
                   words, pad_.say("consumers can read the records before it"));
    if (const double top = card.y - 6; x) {
        const auto moving = pad_.frame_part({*x, top, 1, 1}, sprite_id("high watermark"));
        pad_.sketch.line({*x, top}, {*x, card.bottom() + 2}, {style.colour, leads ? 2 : 1.2});
        pad_.sketch.polygon({{*x, top - 1}, {*x, top + 6}, {*x - 8, top + 2.5}}, {style.colour});
    }
    const std::string brief = fmt::format("HW {}", replica_.hw.value);
    label(captions_, x.value_or(cell_.x), {leads ? words : brief, brief}, style);
    pad_.sketch.end();
}

void ReplicaCell::draw_last_stable_offset() {
    const core::Offset stable = replica_.log.last_stable_offset(replica_.hw);
    if (!pad_.shows(Layer::transactions) || stable >= replica_.hw) return;
    if (const auto x = before(stable)) {
        const Rect bar{*x - 2, card_at(0).y - 3, 4, board_.card.height + 6};
        const auto moving = pad_.token_part(bar, sprite_id("last stable offset"));
        pad_.sketch.box(bar, 2, {pad_.theme.attention}, {pad_.theme.ink, 1});
    }
    flag(stable,
         {pad_.say("Last stable offset {}", stable.value), fmt::format("LSO {}", stable.value)},
         pad_.theme.attention_tint, pad_.theme.ink);
}

void ReplicaCell::draw_readers() {
    std::vector<const Cast::Reader*> readers;
    const bool has_choice = std::ranges::any_of(source_.cast.readers, &Cast::Reader::is_chosen);
    for (const Cast::Reader& reader : source_.cast.readers)
        if (reader.is_chosen == has_choice && !reader.members.empty() &&
            source_.reads(reader, row_.partition))
            readers.push_back(&reader);
    for (const Cast::Reader* reader : readers) {
        const std::string who = readers.size() > 1 ? reader->name + ": " : "";
        if (reader->is_share) {
            if (const auto start = source_.committed(*reader, row_.partition);
                start && pad_.shows(Layer::watermarks))
                flag(*start, {who + pad_.say("Start offset {}", start->value)}, pad_.theme.panel,
                     pad_.theme.good);
            continue;
        }
        if (const auto offset = source_.committed(*reader, row_.partition);
            offset && pad_.shows(Layer::watermarks))
            flag(*offset,
                 {who + pad_.say("Committed offset {}", offset->value),
                  who + pad_.say("Committed {}", offset->value)},
                 pad_.member_style(reader->members.front()).fill, pad_.theme.good);
        if (pad_.shows(Layer::watermarks) && !marks_.empty() && !board_.is_level &&
            reader->members.size() > 1 && !source_.committed(*reader, row_.partition))
            label(marks_.back(), cell_.x, {who + pad_.say("No offset committed")}, pad_.quiet());
        for (const ConsumedView& read : source_.view.consumed())
            if (const core::Offset position = read.position.value_or(core::Offset{-1});
                pad_.shows(Layer::positions) && read.partition == row_.partition &&
                position.value >= 0 &&
                std::ranges::count(reader->members, source_.text(read.node)) > 0)
                flag(position, {who + pad_.say("Position {}", position.value)}, pad_.theme.panel,
                     pad_.theme.consumer);
    }
    if (pad_.shows(Layer::positions) && pad_.shows(Layer::leaders))
        label(captions_, before(replica_.log_end).value_or(cell_.right()) + 60,
              {pad_.say("Log end offset {}", replica_.log_end.value),
               fmt::format("LEO {}", replica_.log_end.value)},
              pad_.plain());
}

void ReplicaCell::draw_batches() {
    for (std::size_t first = 0, end = 0; first < slots_.size(); first = end) {
        const LogBatch* batch = batch_in(slots_[first]);
        while (end < slots_.size() && batch_in(slots_[end]) == batch) ++end;
        if (batch == nullptr || batch->control) continue;
        const Rect left = card_at(first);
        const Rect frame{left.x - 3, left.y - 4, card_at(end - 1).right() - left.x + 6,
                         left.height + 7};
        const auto moving = pad_.frame_part(frame, sprite_id("batch", batch->base.value));
        pad_.sketch.box(frame, 4, {pad_.theme.out_of_sync});
        if (is_main()) note(first, pad_.say("batch of {}", batch->count), pad_.bold(14));
    }
}

void ReplicaCell::draw_transactions() {
    const auto owner = [&](std::size_t place) {
        const LogBatch* batch = batch_in(slots_[place]);
        return batch != nullptr ? replica_.log.transaction_of(*batch) : nullptr;
    };
    const scene::Theme& theme = pad_.theme;
    for (std::size_t first = 0, end = 0; first < slots_.size(); first = end) {
        const LogTransaction* own = owner(first);
        while (end < slots_.size() && owner(end) == own) ++end;
        if (own == nullptr) continue;
        const Rect left = card_at(first);
        Rect band{left.x - 1.5, left.y - 3, card_at(end - 1).right() - left.x + 3, left.height + 6};
        const std::string word = own->is_committed ? pad_.say("committed")
                                 : own->marker     ? pad_.say("aborted")
                                                   : pad_.say("open");
        const double width = std::min(text_width(word, pad_.plain()) + 1, band.width);
        const auto title = text_width(word, pad_.plain(12)) <= width
                               ? captions_.claim(band.centre().x - width / 2, width, 3)
                               : std::nullopt;
        if (title) band = {band.x, title->y - 1, band.width, band.bottom() - title->y + 1};
        const auto moving = pad_.frame_part(band, sprite_id("transaction", own->first.value));
        if (own->marker)
            pad_.sketch.box(band, 6,
                            {scene::faded(own->is_committed ? theme.good : theme.edge, 0.18)});
        else
            pad_.sketch.box(band, 6, {}, {theme.in_sync, 1.4, scene::Dash::dashed});
        if (title) pad_.write(*title, {word}, pad_.plain(14, Align::centre));
    }
}

void ReplicaCell::draw_marker(const LogBatch& batch, Rect card) {
    const LogTransaction* own = replica_.log.transaction_of(batch);
    const bool commits = own != nullptr && own->is_committed;
    const Colour color = commits ? pad_.theme.good : pad_.theme.quiet;
    const std::string word = commits ? pad_.say("commit") : pad_.say("abort");
    pad_.begin(EntityKind::record, fmt::format("record:{}#{}", id_, batch.base.value), card,
               pad_.say("{} marker @ {}", word, name_), pad_.say("offset {}", batch.base.value));
    pad_.sketch.box(card, 6, {pad_.theme.panel}, {color, 1.5});
    const bool has_word = card.width >= 44 && card.height >= Pad::two_lines;
    scene::draw_icon(pad_.sketch, commits ? Icon::tick : Icon::close,
                     {card.centre().x, card.centre().y - (has_word ? 8 : 0)}, 16, color);
    if (has_word)
        pad_.write({card.x + 2, card.centre().y + 1, card.width - 4, 16}, {word},
                   pad_.plain(13, Align::centre));
    pad_.sketch.end();
}

void ReplicaCell::draw_synced() {
    for (std::size_t i = 0; i < slots_.size(); ++i) {
        if (batch_in(slots_[i]) == nullptr) continue;
        const Rect card = card_at(i);
        const bool is_synced = slots_[i].offset < replica_.synced;
        pad_.sketch.line({card.x - 2, card.bottom() + 3}, {card.right() + 2, card.bottom() + 3},
                         is_synced ? scene::Pen{pad_.theme.ink, 3.5}
                                   : scene::Pen{pad_.theme.edge, 2, scene::Dash::dotted});
        note(i, is_synced ? pad_.say("on disk") : pad_.say("not fsynced"),
             is_synced ? pad_.bold(14) : pad_.quiet());
    }
}

}  // namespace brokerscope::sim::stage
