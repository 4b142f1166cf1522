// The layer `locks`: a share group's partitions record by record, its members, and their results.
#include "sim/picture/stage/board/boxes.h"
#include "sim/picture/stage/close_ups/close_ups.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::stage {

namespace {

class LocksPicture {
    using State = SharedRecords::State;
    static constexpr double gap = 10;
    static constexpr double row_height = 172;
    static constexpr double member_height = 76;
    static constexpr double result_height = 44;
    static constexpr double slot_width = 104;
    static constexpr Size card{40, 34};

public:
    LocksPicture(Pad& pad, const Cast::Reader& reader)
        : pad_(pad), source_(pad.source), reader_(reader), partitions_(source_.partitions()) {
        std::erase_if(partitions_,
                      [&](trace::Partition one) { return !source_.reads(reader, one); });
        if (const auto zoom = source_.emphasis.zoom; zoom && source_.reads(reader, *zoom))
            partitions_ = {*zoom};
    }

    void draw(Rect area) {
        constexpr double foot = member_height + gap + result_height;
        const auto room =
            static_cast<std::size_t>(std::max(1.0, (area.height - foot) / row_height));
        const std::size_t rows = std::min(partitions_.size(), room);
        double y =
            area.y + std::max(0.0, area.height - foot - static_cast<double>(rows) * row_height) / 2;
        for (std::size_t i = 0; i < rows; ++i, y += row_height)
            draw_partition(partitions_[i], {area.x, y, area.width, row_height - gap},
                           i + 1 == rows ? partitions_.size() - rows : 0);
        draw_members({area.x, y, area.width, member_height});
        draw_results({area.x, y + member_height + gap, area.width, result_height});
    }

private:
    void draw_partition(trace::Partition partition, Rect row, std::size_t hidden) {
        static const SharePartitionView unread;
        const GroupView* group = source_.group(reader_);
        const GroupPartitionView* known = group != nullptr ? group->partition(partition) : nullptr;
        const SharePartitionView& share = known != nullptr ? known->share : unread;
        std::string title = source_.text(partition);
        if (share.start.is_known())
            title += pad_.say(": start offset {}", share.start.offset.value);
        if (hidden > 0) title += pad_.say(" ({} more not shown)", hidden);
        pad_.begin(EntityKind::mark, "mark:locks:" + source_.text(partition), row, reader_.title,
                   title);
        pad_.sketch.box(row, 10, {pad_.theme.frame}, {pad_.theme.link, 1});
        pad_.write({row.x + gap, row.y + 4, row.width - 2 * gap, 22},
                   {pad_.say("{}, {}", reader_.title, title), title}, pad_.bold(15));
        pad_.sketch.end();
        const ReplicaView* log = source_.view.log_of(partition);
        if (log == nullptr) return;
        const auto places = static_cast<std::int64_t>((row.width - gap) / slot_width);
        // The oldest unfinished record stays in view.
        const core::Offset first =
            std::max(log->log_start, std::min(share.start.offset - 1, log->hw - places));
        for (core::Offset offset = first; offset < std::min(log->hw, first + places); ++offset) {
            const Rect slot{row.x + gap + static_cast<double>(offset - first) * slot_width,
                            row.y + 28, slot_width - gap, 0};
            pad_.write({slot.x, slot.y, slot.width, 17},
                       {pad_.say("offset {}", offset.value), fmt::to_string(offset.value)},
                       pad_.quiet(14, Align::centre));
            draw_record(*log, share, offset, slot);
        }
    }

    std::string state_of(const SharedRecords& one, const SharePartitionView& share,
                         core::Offset offset) const {
        if (one.state == State::accepted) return pad_.say("accepted");
        if (one.state == State::archived)
            return one.why == trace::ShareCause::rejected ? pad_.say("rejected")
                                                          : pad_.say("archived");
        if (offset < share.start.offset) return pad_.say("before start");
        if (one.state == State::locked)
            return pad_.say("{} s left", one.seconds_left(source_.time));
        if (one.deliveries == 0) return pad_.say("available");
        return one.why == trace::ShareCause::expired ? pad_.say("lock expired")
                                                     : pad_.say("released");
    }

    void draw_record(const ReplicaView& log, const SharePartitionView& share, core::Offset offset,
                     Rect slot) {
        const LogBatch* batch = batch_at(log, offset);
        const auto record = batch != nullptr && !batch->control
                                ? source_.record_in(log.partition, *batch, offset)
                                : std::nullopt;
        if (!record) return;
        const SharedRecords one = share.at(offset) != nullptr ? *share.at(offset) : SharedRecords{};
        const bool is_locked = one.state == State::locked;
        const std::string holder = source_.text(one.client), broker = source_.text(log.node),
                          state = state_of(one, share, offset);
        const std::string count = pad_.say("delivery {}/{}", one.deliveries, share.delivery_limit);
        const scene::CardStyle style = is_locked                      ? pad_.member_style(holder)
                                       : one.state == State::archived ? pad_.harmed_style()
                                       : one.state == State::accepted ? scene::idle_card(pad_.theme)
                                                                      : pad_.waiting_style();
        const double width = std::clamp(pad_.card_width(*record), card.width, slot.width);
        pad_.card(
            {slot.centre().x - width / 2, slot.y + 20, width, card.height},
            {.record = *record,
             .style = style,
             .node = broker,
             .entity =
                 fmt::format("record:{}@{}#{}", source_.text(log.partition), broker, offset.value),
             .place = fmt::format("{}#{}", broker, offset.value),
             .state = is_locked ? pad_.say("locked by {}, {}, {}", holder, state, count) : state});
        const auto line = [&](double y) {
            return Rect{slot.x - 4, slot.y + y, slot.width + 8, 19};
        };
        if (is_locked) {
            pad_.write(line(59), {holder, short_name(holder)}, pad_.bold(14, Align::centre));
            const double left =
                std::clamp(static_cast<double>((one.expires - source_.time).ns) /
                               static_cast<double>((one.expires - one.locked_at).ns),
                           0.0, 1.0);
            pad_.sketch.box({slot.x + 8, slot.y + 81, slot.width - 16, 6}, 3, {pad_.theme.panel},
                            {pad_.theme.link, 1});
            pad_.sketch.box({slot.x + 8, slot.y + 81, (slot.width - 16) * left, 6}, 3,
                            {pad_.theme.consumer});
        }
        pad_.write(line(is_locked ? 89 : 59), {state},
                   one.state == State::archived ? pad_.harmful(14, Align::centre)
                                                : pad_.plain(14, Align::centre));
        if (one.deliveries > 0)
            pad_.write(
                line(109), {count},
                one.deliveries > 1 ? pad_.bold(14, Align::centre) : pad_.quiet(14, Align::centre));
    }

    /// What a member works on, whether or not it still has the lock.
    Shelf work_of(const std::string& member) const {
        Shelf shelf{.is_queue = true};
        for (const ConsumedView& read : source_.view.consumed()) {
            const ReplicaView* log = source_.view.log_of(read.partition);
            if (read.node != source_.name(member) || log == nullptr) continue;
            for (const core::Offset offset : read.in_work)
                if (const LogBatch* batch = batch_at(*log, offset))
                    if (const auto record = source_.record_in(read.partition, *batch, offset))
                        shelf.cards.push_back(
                            {*record, pad_.member_style(member), member,
                             fmt::format("record:{}@{}#{}", source_.text(read.partition), member,
                                         offset.value),
                             member, pad_.say("being processed")});
        }
        shelf.title = shelf.cards.empty() ? "" : pad_.say("Processing");
        return shelf;
    }

    void draw_members(Rect line) {
        const std::size_t count =
            std::min(reader_.members.size(), static_cast<std::size_t>(line.width / 160));
        for (std::size_t i = 0; i < count; ++i) {
            const std::string& member = reader_.members[i];
            const double pitch = (line.width + gap) / static_cast<double>(count);
            const Rect box{line.x + static_cast<double>(i) * pitch, line.y, pitch - gap,
                           line.height};
            pad_.node_card(box, member);
            pad_.node_title({box.x + gap, box.y + 4, box.width - 2 * gap, 26}, member,
                            Icon::consumer, true);
            draw_cards(work_of(member),
                       {box.x + gap, box.y + 34, box.width - 2 * gap, card.height});
        }
    }

    void draw_results(Rect line) {
        draw_cards(handled_shelf(pad_, reader_, partitions_),
                   {line.x + gap, line.y + 5, line.width - 2 * gap, card.height});
    }

    void draw_cards(const Shelf& shelf, Rect line) {
        if (shelf.title.empty()) return;
        const double indent =
            std::min(text_width(shelf.title, pad_.quiet()) + gap, line.width * 0.65);
        pad_.write({line.x, line.y, indent, line.height}, {shelf.title}, pad_.quiet());
        constexpr double pitch = card.width + 6;
        double x = line.x + indent;
        for (const Card& one :
             cards_in_view(pad_, shelf, static_cast<std::size_t>((line.width - indent) / pitch))) {
            pad_.card({x, line.y, card.width, card.height}, one);
            x += pitch;
        }
    }

    Pad& pad_;
    const Source& source_;
    const Cast::Reader& reader_;
    std::vector<trace::Partition> partitions_;
};

}  // namespace

void draw_locks(Pad& pad, Rect area) {
    const auto reader = std::ranges::max_element(
        pad.source.cast.readers, {},
        [](const Cast::Reader& one) { return std::pair(one.is_share, one.is_chosen); });
    ASSERT(reader != pad.source.cast.readers.end() && reader->is_share);
    LocksPicture(pad, *reader).draw(area);
}

}  // namespace brokerscope::sim::stage
