// Consumer groups whose members are level with the rows that they own. See board.h.

#include "sim/picture/stage/board/board.h"
#include "sim/picture/stage/rebalance.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>

#include <cmath>

namespace brokerscope::sim::stage {
namespace {

class GroupFrame {
public:
    GroupFrame(Pad& pad, Board& board, const Cast::Reader& reader, Rect rect)
        : pad_(pad),
          source_(pad.source),
          board_(board),
          reader_(reader),
          rect_(rect),
          state_(source_.group(reader)),
          rebalance_(pad.shows(Layer::causes) ? rebalance_of(source_, reader) : std::nullopt) {
        owners_.reserve(board.rows.size());
        for (const Row& row : board.rows) owners_.push_back(owner_of(row.partition));
    }

    void draw() {
        std::vector<std::string> idle = reader_.members;
        std::erase_if(idle, [&](const std::string& one) {
            // When the board is zoomed, a member may own a partition that is not on it.
            return std::ranges::count(owners_, one) > 0 ||
                   (source_.emphasis.zoom && state_ != nullptr && source_.node(one) != nullptr &&
                    std::ranges::count(state_->partitions, source_.name(one),
                                       &GroupPartitionView::held_by) > 0);
        });
        if (!reader_.title.empty())
            draw_group_frame(
                pad_, reader_,
                {rect_.x, rect_.y, rect_.width, rect_.height + (idle.empty() ? 0 : 30)},
                Board::header);
        else if (const scenario::Client* client = source_.scenario.client(reader_.name);
                 client != nullptr && pad_.shows(Layer::transactions))
            pad_.write({rect_.x, rect_.y, rect_.width, Board::header},
                       {scenario::reads_committed(*client) ? "read_committed" : "read_uncommitted"},
                       pad_.bold(16, Align::centre));
        for (std::size_t first = 0, end = 0; first < owners_.size(); first = end) {
            while (end < owners_.size() && owners_[end] == owners_[first]) ++end;
            if (owners_[first]) draw_rows(owners_[first].value_or(""), first, end);
        }
        draw_idle(idle);
    }

private:
    /// Empty: nobody has it. Nothing: the reader does not want it.
    std::optional<std::string> owner_of(trace::Partition partition) const {
        if (!source_.reads(reader_, partition)) return std::nullopt;
        if (reader_.title.empty()) return reader_.name;
        const GroupPartitionView* known =
            state_ != nullptr ? state_->partition(partition) : nullptr;
        for (const std::string& member : reader_.members) {
            const scenario::Client* client =
                source_.is_live ? nullptr : source_.scenario.client(member);
            // Only the coordinator tells what a real client owns.
            if (known != nullptr &&
                source_.text(client != nullptr && client->is_real() ? known->assigned
                                                                    : known->held_by) == member)
                return member;
            if (client != nullptr && client->consumer &&
                std::ranges::count(
                    client->consumer->assign,
                    core::TopicPartition{source_.text(partition.topic), partition.index}) > 0)
                return member;
        }
        return "";
    }

    Rect cell_of(std::size_t row) const {
        const double height =
            (rect_.height - Board::header - 4) / static_cast<double>(owners_.size());
        return {rect_.x + 16, rect_.y + Board::header + height * static_cast<double>(row),
                rect_.width - 28, height};
    }

    std::string brief(const std::string& name) const {
        return short_name(name) == name ? name : (source_.is_live ? "C" : "") + short_name(name);
    }

    /// Neighboring rows with the same owner are one card.
    void draw_rows(const std::string& owner, std::size_t first, std::size_t end) {
        const Rect top = cell_of(first);
        const Rect rect{rect_.x + 7, top.y, rect_.width - 14,
                        cell_of(end - 1).bottom() - top.y - (board_.has_cards ? 3 : 0)};
        const double indent = draw_owner(owner, rect, first);
        for (std::size_t i = first; i < end; ++i) {
            const trace::Partition partition = board_.rows[i].partition;
            Rect cell = cell_of(i);
            board_.row_ports[{owner, partition}] = {rect.x, board_.card_at(cell, 0).centre().y};
            if (board_.is_upright && rect_.x == board_.groups.x && cell.height >= 18)
                pad_.write({rect_.x - 38, cell.y, 38, cell.height},
                           {fmt::format("P{}", partition.index)}, pad_.bold(14, Align::centre));
            cell = {cell.x + indent, cell.y, cell.width - indent, cell.height};
            if (board_.has_cards)
                draw_records(owner, partition, cell);
            else
                draw_lag_bar(partition, cell, owner.empty() ? pad_.theme.ink : pad_.theme.on_light);
        }
    }

    /// A member's card moves to the rows that it gets. Returns the width that its name takes.
    double draw_owner(const std::string& owner, Rect rect, std::size_t first) {
        const bool is_first = !owner.empty() && board_.nodes.try_emplace(owner, rect).second;
        const auto moving = pad_.frame(
            rect, is_first ? sprite_id("node", owner) : sprite_id(reader_.name, owner, first));
        if (owner.empty()) {
            pad_.sketch.box(rect, 9, {}, {pad_.theme.edge, 1.2, scene::Dash::dashed});
        } else {
            pad_.node_card(rect, owner, is_first ? "" : fmt::format("#{}", first));
            if (!board_.has_cards) pad_.sketch.box(rect, 0, {pad_.member_style(owner).fill});
        }
        return draw_name(owner, rect, cell_of(first));
    }

    /// Returns the width that it takes from the cards.
    double draw_name(const std::string& owner, Rect rect, Rect top) {
        if (board_.has_captions(top)) {
            const Rect line = board_.caption_line(top);
            if (owner.empty())
                pad_.write(line, {pad_.say("No consumer"), pad_.say("None")}, pad_.quiet());
            else
                pad_.node_title(line, owner, Icon::consumer, true);
            return 0;
        }
        const double width = board_.has_cards ? (source_.is_live ? 30 : 62) : top.width / 2;
        TextStyle style = pad_.bold(14);
        if (!board_.has_cards) style.colour = pad_.theme.on_light;
        if (rect.height >= 15 && !owner.empty())
            pad_.write_name({top.x - 3, rect.y, width, rect.height}, {owner, brief(owner)}, style);
        return width;
    }

    /// In place of the line below its cards. False: the partition is not being handed over.
    bool draw_handover(trace::Partition partition, Rect cell) {
        using Stage = GroupRebalance::Handover::Stage;
        const GroupRebalance::Handover* one = rebalance_ ? rebalance_->of(partition) : nullptr;
        if (one == nullptr || one->stage == Stage::done) return false;
        const std::string state = one->stage == Stage::held
                                      ? pad_.say("moving")
                                      : pad_.say("paused {}", duration_text(one->pause));
        const auto towards = [&](const std::string& name) {
            return name.empty() ? state : fmt::format("{} → {}", state, name);
        };
        pad_.write({cell.x, board_.offset_line(cell).y, cell.width, 17},
                   {towards(one->to), towards(one->to.empty() ? "" : brief(one->to)), state},
                   pad_.bold(14));
        return true;
    }

    /// The next two that it has polled follow those that it has processed.
    void add_polled(Shelf& shelf, const std::string& owner, trace::Partition partition) const {
        if (source_.emphasis.is_at_rest || scene::is_down(source_.node(owner))) return;
        const auto* done = source_.history.handled.latest({reader_.name, partition}, source_.now());
        const auto all = source_.history.polled.of(source_.name(owner), source_.now());
        int room = 2;
        for (const auto& entry : all.subspan(all.empty() ? 0 : all.back().value.oldest)) {
            const History::Delivery& one = entry.value.delivery;
            if (entry.value.gone <= source_.now() || one.partition != partition ||
                (done != nullptr && done->event > entry.event && done->value.offset == one.offset))
                continue;
            shelf.cards.push_back({.record = one.record,
                                   .style = pad_.waiting_style(),
                                   .node = owner,
                                   .place = reader_.name,
                                   .state = pad_.say("polled, not processed")});
            if (--room == 0) break;
        }
    }

    void draw_records(const std::string& owner, trace::Partition partition, Rect cell) {
        const auto moving = pad_.frame(cell, sprite_id(reader_.name, source_.text(partition)));
        Shelf shelf = handled_shelf(pad_, reader_, {&partition, 1});
        const bool has_processed = !shelf.cards.empty();
        add_polled(shelf, owner, partition);
        const std::vector<Card> cards = cards_in_view(
            pad_, shelf,
            static_cast<std::size_t>(std::max((cell.width + 8) / board_.pitch(), 0.0)));
        // A record can wait in the consumer for long after its message has gone.
        if (!cards.empty()) {
            Rect door = board_.card_at(cell, 0);
            door.x -= door.width;
            const scene::SpriteScope unseen(
                pad_.sketch,
                {.id = sprite_id("door"),
                 .rect = door,
                 .offers = {pad_.record_at(cards.back().node, std::nullopt)}},
                true);
        }
        for (std::size_t i = 0; i < cards.size(); ++i) {
            const Rect rect = board_.card_at(cell, i);
            Card card = cards[i];
            card.place += fmt::format("#{}", i);
            pad_.card(rect, card);
            for (std::size_t earlier = 0; earlier < i; ++earlier)
                if (cards[earlier].record == card.record && card.sign)
                    pad_.tie(rect, board_.card_at(cell, earlier), card.serial);
        }
        if (!board_.has_offsets(cell) || draw_handover(partition, cell)) return;
        if (source_.is_live) shelf.title = has_processed ? pad_.say("processed") : "";
        const Rect line{cell.x, board_.offset_line(cell).y, cell.width, 17};
        // The score counts these as lost, and not as processed.
        if (std::ranges::any_of(cards, [](const Card& one) {
                return one.sign == HarmSign::lost && !one.entity.empty() && one.detail.empty();
            })) {
            pad_.write(line, {pad_.say("processed, then lost"), pad_.harm_word(HarmSign::lost)},
                       pad_.harmful());
            return;
        }
        // A few records are always in flight, and a number that keeps changing draws the eye.
        constexpr std::int64_t usual_lag = 5;
        const auto committed = source_.committed(reader_, partition);
        const std::int64_t lag = source_.lag(reader_, partition);
        if ((!committed && !source_.is_live) ||
            (!pad_.shows(Layer::watermarks) && lag <= usual_lag)) {
            pad_.write(line, {shelf.title}, pad_.quiet());
            return;
        }
        const std::string text = pad_.say("lag {}", lag);
        pad_.write(
            line,
            {committed && !reader_.is_share ? pad_.say("committed {}, {}", committed->value, text)
                                            : text,
             text},
            pad_.quiet());
    }

    /// At the right edge: a number if the row has room for one, and otherwise a bar.
    void draw_lag_bar(trace::Partition partition, Rect cell, Colour ink) {
        const std::int64_t lag = state_ != nullptr ? source_.lag(reader_, partition) : 0;
        if (lag == 0) return;
        if (cell.height >= 15 && cell.width >= 68) {
            pad_.write(cell, {pad_.say("lag {}", lag)},
                       {.size = 14, .align = Align::right, .colour = ink});
            return;
        }
        const double length =
            3 + 20 * static_cast<double>(lag) / static_cast<double>(board_.longest_log);
        pad_.sketch.box({cell.right() + 5 - length, cell.y, length, cell.height}, 0, {ink});
    }

    /// Members without a partition: starting, down, or one too many.
    void draw_idle(const std::vector<std::string>& idle) {
        const double width =
            (rect_.width - 11) / static_cast<double>(std::max<std::size_t>(idle.size(), 1));
        for (double x = rect_.x + 7; const std::string& member : idle) {
            const Rect rect{x, rect_.bottom() - 3, std::max(width - 3, 2.0), 26};
            const auto moving = pad_.frame(rect, sprite_id("node", member));
            pad_.node_card(rect, member);
            board_.nodes[member] = rect;
            std::string condition = source_.condition(member);
            if (condition.empty() && rebalance_) condition = rebalance_->role_of(member, source_);
            if (condition.empty() && state_ != nullptr &&
                std::ranges::count(state_->members, source_.name(member), &MemberView::client) == 0)
                condition = pad_.say("not joined");
            if (condition.empty()) condition = pad_.say("idle");
            const TextStyle style = pad_.quiet(14, Align::centre);
            pad_.write_name(
                rect,
                {first_that_fits({fmt::format("{}: {}", member, condition),
                                  fmt::format("{}: {}", brief(member), condition), brief(member)},
                                 style, rect.width)},
                style);
            x += width;
        }
    }

    Pad& pad_;
    const Source& source_;
    Board& board_;
    const Cast::Reader& reader_;
    Rect rect_;
    const GroupView* state_;
    std::optional<GroupRebalance> rebalance_;
    std::vector<std::optional<std::string>> owners_;  // by row
};

}  // namespace

void draw_level_groups(Pad& pad, Board& board) {
    const std::vector<Cast::Reader>& readers = pad.source.cast.readers;
    Rect rect = board.groups;
    rect.width = (rect.width + 10) / static_cast<double>(readers.size()) - 10;
    for (const Cast::Reader& reader : readers) {
        GroupFrame(pad, board, reader, rect).draw();
        rect.x += rect.width + 10;
    }
}

}  // namespace brokerscope::sim::stage
