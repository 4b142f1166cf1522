// Which records of a log are in view, and how large their cards are. See board.h.

#include "sim/picture/scene/moment.h"
#include "sim/picture/stage/board/board.h"

#include <cmath>
#include <ranges>

namespace brokerscope::sim::stage {
namespace {

/// What comes first stays in view longest.
enum class Claim : std::uint8_t { named, replica_end, harmed, recent };

bool holds(const Source& source, const ReplicaView& replica, const Harm& lost) {
    const LogBatch* batch =
        lost.kind == Harm::Kind::lost ? batch_at(replica, lost.offset) : nullptr;
    return batch != nullptr &&
           source.record_in(replica.partition, *batch, lost.offset) == lost.record;
}

class SlotChooser {
public:
    SlotChooser(const Source& source, const Row& row, std::size_t count)
        : source_(source), row_(row), count_(count) {
        if (row.main == nullptr) return;
        end_ = row.main->log_end;
        add_ghosts();
        add_named();
        if (!source.is_live) add_landmarks();
        // In a live run the last slot is empty: the next record goes there.
        const core::Offset last = source.is_live ? end_ : end_ - 1;
        for (core::Offset at = last; at.value >= 0 && std::cmp_less(last - at, count); at = at - 1)
            add(at, Claim::recent);
    }

    std::vector<Slot> slots() const {
        std::vector<std::pair<Order, Candidate>> all(candidates_.rbegin(), candidates_.rend());
        std::ranges::stable_sort(all, {}, [](const auto& one) { return one.second.claim; });
        all.resize(std::min(all.size(), count_));
        std::ranges::sort(all, {}, [](const auto& one) { return one.first; });
        std::vector<Slot> slots;
        core::Offset next{0};
        std::size_t next_ghost = 0;
        for (const auto& [order, candidate] : all) {
            slots.push_back(candidate.slot);
            slots.back().is_after_gap =
                order.first > next && (slots.size() > 1 || !source_.is_live);
            if (candidate.slot.ghost != nullptr &&
                std::exchange(next_ghost, order.second + 1) != order.second && slots.size() > 1)
                slots.back().is_after_gap = true;
            next = order.first + (candidate.slot.ghost == nullptr ? 1 : 0);
        }
        return slots;
    }

private:
    /// The offset before which it stands, and its place among the ghosts there.
    using Order = std::pair<core::Offset, std::size_t>;
    struct Candidate {
        Slot slot;
        Claim claim = Claim::recent;
    };

    void add(core::Offset offset, Claim claim) {
        if (offset.value < 0) return;
        Claim& own = candidates_.try_emplace({offset, SIZE_MAX}, Candidate{{offset}, claim})
                         .first->second.claim;
        own = std::min(own, claim);
    }

    /// A record that never arrived stands before the first one that was written after its loss.
    core::Offset place_of_unwritten(const Harm& harm) const {
        const ReplicaLog& log = row_.main->log;
        const auto batches = std::views::iota(std::size_t{0}, log.size());
        const auto after = std::ranges::partition_point(
            batches, [&](std::size_t i) { return log[i].written <= harm.time; });
        return after == batches.end() ? end_ : log[*after].base;
    }

    /// A run of lost records comes before the records that have taken its offsets.
    void add_ghosts() {
        auto left =
            static_cast<std::size_t>(std::ranges::count(row_.harms, Harm::Kind::lost, &Harm::kind));
        const Harm* before = nullptr;
        core::Offset anchor;
        for (std::size_t number = 0; const Harm* harm : row_.harms) {
            if (harm->kind != Harm::Kind::lost) continue;
            if (harm->offset.value < 0)
                anchor = place_of_unwritten(*harm);
            else if (before == nullptr || before->epoch != harm->epoch ||
                     before->offset + 1 != harm->offset)
                anchor = harm->offset;
            before = harm;
            const bool is_named = source_.emphasis.records.contains(harm->record);
            ++number;
            // The log can still hold a record that no consumer can read. That is marked in place.
            if ((left-- > count_ && !is_named) || holds(source_, *row_.main, *harm)) continue;
            candidates_[{std::min(anchor, end_), number - 1}] = {
                {harm->offset, harm},
                is_named                                    ? Claim::named
                : !source_.is_live && left < count_ * 2 / 3 ? Claim::harmed
                                                            : Claim::recent};
        }
    }

    void add_named() {
        for (const auto& [partition, offset] : source_.emphasis.offsets)
            if (partition == row_.partition && offset < end_) add(offset, Claim::named);
        if (source_.is_live || source_.emphasis.records.empty()) return;
        for (const Harm* harm : row_.harms)
            if (harm->kind == Harm::Kind::written_twice &&
                source_.emphasis.records.contains(harm->record))
                add(harm->offset, Claim::named);
        constexpr std::int64_t searched_max = 512;  // at each end of the log
        const core::Offset start = row_.main->log_start;
        for (core::Offset at = start; at < end_; ++at) {
            if (at - start == searched_max) at = std::max(at, end_ - searched_max);
            const LogBatch* batch = batch_at(*row_.main, at);
            const auto record =
                batch != nullptr ? source_.record_in(row_.partition, *batch, at) : std::nullopt;
            if (record && source_.emphasis.records.contains(*record)) add(at, Claim::named);
        }
    }

    /// How far each replica has come, and both ends of each duplicate or reordering.
    void add_landmarks() {
        for (const ReplicaView* replica : row_.replicas) {
            if (replica != row_.main && !source_.shows(Layer::replicas)) continue;
            // A former leader may be ahead, with records that were never acked.
            const core::Offset last = replica->log_end - 1;
            for (core::Offset at = last;
                 (at == last || at >= end_) && std::cmp_less(last - at, count_); at = at - 1)
                if (replica == row_.main || std::ranges::none_of(row_.harms, [&](const Harm* harm) {
                        return harm->offset == at && holds(source_, *replica, *harm);
                    }))
                    add(at, at == last ? Claim::replica_end : Claim::recent);
        }
        for (std::size_t left = count_ / 2; const Harm* harm : row_.harms | std::views::reverse) {
            if (!harm->is_in_log() || harm->is_loss()) continue;
            if (left-- == 0) break;
            add(harm->offset, Claim::harmed);
            add(harm->other_offset, Claim::harmed);
        }
    }

    const Source& source_;
    const Row& row_;
    std::size_t count_;
    core::Offset end_;
    std::map<Order, Candidate> candidates_;
};

/// The width that the newest records' labels and offsets need.
double label_width(const Pad& pad, const Board& board) {
    double width = text_width(fmt::to_string(board.longest_log), pad.quiet());
    for (const Row& row : board.rows) {
        if (!row.harms.empty()) width = std::max(width, pad.card_width(row.harms.back()->record));
        if (row.main == nullptr || row.main->log.empty()) continue;
        const LogBatch& last = row.main->log[row.main->log.size() - 1];
        if (const auto record = pad.source.record_in(row.partition, last, last.end() - 1))
            width = std::max(width, pad.card_width(*record));
    }
    return std::ceil(width);
}

Size card_size(const Pad& pad, const Board& board, Rect cell) {
    const bool has_details =
        pad.shows_keys() || pad.shows(Layer::sequences) || pad.shows(Layer::epochs);
    if (has_details && cell.height >= Pad::two_lines + 4)
        return {std::max(pad.shows(Layer::epochs) ? 48.0 : 40.0, label_width(pad, board)),
                Pad::two_lines};
    if (pad.source.is_live) {
        const Size size = cell.height < 44 || cell.width < 106                       ? Size{24, 26}
                          : board.form == Board::Form::stacked && cell.height >= 118 ? Size{40, 44}
                                                                                     : Size{32, 36};
        // In steps, so that the cards do not change with every label.
        return {std::max(size.width,
                         8 * static_cast<double>(static_cast<int>(label_width(pad, board) / 8))),
                size.height};
    }
    auto places = static_cast<double>(pad.source.places);
    for (const Row& row : board.rows)
        if (row.main != nullptr)
            places = std::max(
                places,
                static_cast<double>(row.main->log_end.value +
                                    std::ranges::count(row.harms, Harm::Kind::lost, &Harm::kind)));
    const double label = label_width(pad, board);
    // A problem's records stay in view anyway, so a few neighbors are enough.
    constexpr double few = Source::few_records;
    const bool has_few = pad.source.prefers_large_cards() && pad.source.has_few_records() &&
                         places <= few && !pad.shows(Layer::transactions) && cell.height >= 110 &&
                         cell.width >= 330;
    if ((pad.source.emphasis.has_problem || has_few) && cell.height >= 44 && cell.width >= 106) {
        const double height = std::clamp(
            std::floor(std::min(cell.height - 66, ((cell.width / few) - 5) * 1.1)), 36.0, 60.0);
        return {std::max(std::round(height * 0.9), label), height};
    }
    // A marker spells out what it decides.
    const Size large{pad.shows(Layer::transactions) && places * 57 <= cell.width ? 52.0 : 40.0,
                     Pad::two_lines};
    const Size usual{std::max(32.0, label), 36};
    const Size small{std::max(25.0, label - 4), cell.height < 36 ? 26.0 : 30.0};
    if (cell.height >= large.height + 63 && label <= large.width &&
        places * (large.width + 5) <= cell.width)
        return large;
    const bool is_helped = !pad.source.prefers_large_cards() &&
                           places * (usual.width + 5) > cell.width + 5 &&
                           places * (small.width + 3) <= cell.width * 1.25;
    return cell.height < 44 || cell.width < 106 || is_helped ? small : usual;
}

}  // namespace

void fill_slots(const Pad& pad, Board& board) {
    if (!board.has_cards || board.rows.empty()) return;
    const Rect cell = board.cell(board.columns.front(), board.rows.front());
    board.card = card_size(pad, board, cell);
    board.card_gap = pad.shows(Layer::batches) ? 10 : board.card.height < 36 ? 3 : 5;
    const auto count = static_cast<std::size_t>(std::max((cell.width + 5) / board.pitch(), 1.0));
    for (Row& row : board.rows) {
        row.places = count;
        row.slots = SlotChooser(pad.source, row, count).slots();
    }
}

std::optional<std::vector<Slot>> stopped_slots(const Source& source, const Row& row,
                                               const ReplicaView& replica) {
    if (&replica == row.main || !scene::is_down(source.view.node(replica.node)) ||
        row.slots.empty() ||
        (row.slots.front().offset.value <= 0 &&
         std::ranges::none_of(row.slots, &Slot::is_after_gap)))
        return std::nullopt;
    const Row own{.partition = row.partition, .replicas = {&replica}, .main = &replica};
    std::vector<Slot> slots = SlotChooser(source, own, row.places).slots();
    for (Slot& slot : slots)
        for (const Harm* harm : row.harms)
            if (harm->offset == slot.offset && holds(source, replica, *harm)) slot.ghost = harm;
    return slots;
}

}  // namespace brokerscope::sim::stage
