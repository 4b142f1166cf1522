// The consumer groups. See board.h.

#include "sim/teach/sandbox/screen/board.h"
#include "sim/teach/sandbox/screen/controls.h"

#include <algorithm>
#include <set>

namespace brokerscope::sim::sandbox {

namespace {

/// A card in a consumer's row.
struct Handled {
    RecordId record;
    std::optional<scene::HarmSign> sign;
    std::size_t member = 0;
};

class GroupFrame {
public:
    GroupFrame(Pad& pad, Board& board, const Group& group, Rect rect)
        : pad_(pad), board_(board), group_(group), rect_(rect) {
        const ClusterView& view = pad.run.view();
        const trace::Name* name = view.names().find(group.name);
        state_ = name != nullptr ? view.group(*name) : nullptr;
        owners_.reserve(board.rows.size());
        for (const Row& row : board.rows) {
            const GroupPartitionView* known =
                state_ != nullptr ? state_->partition(row.partition) : nullptr;
            const auto owner = std::ranges::find(
                group.consumers, known != nullptr ? view.names().text(known->held_by) : "",
                &Client::node);
            owners_.push_back(owner == group.consumers.end() ? nullptr : &*owner);
        }
        // When the board is zoomed, a member may own a partition that is not on it.
        std::set<std::string_view> busy;
        if (state_ != nullptr)
            for (const GroupPartitionView& one : state_->partitions)
                busy.insert(view.names().text(one.held_by));
        for (const Client& consumer : group.consumers)
            if (!busy.contains(consumer.node)) idle_.push_back(&consumer);
    }

    void draw(std::size_t place) {
        const bool is_chosen =
            pad_.topic.groups.size() > 1 && chosen_group(pad_.topic, pad_.state) == place;
        const bool is_rebalancing = state_ != nullptr && state_->state == GroupState::rebalancing;
        const std::string name = pad_.topic.groups.size() > 1
                                     ? pad_.say("Group {}", "消费者组 {}", group_.number)
                                     : pad_.say("Consumer group", "消费者组");
        const std::optional<Blockage>& blockage = pad_.blockages.groups[place];
        const BlockageText blocked =
            blockage ? pad_.blockage(*blockage, pad_.topic.settings) : BlockageText{};
        Rect frame = rect_;
        if (!idle_.empty()) frame.height += 30;
        pad_.sketch.begin(
            scene::EntityKind::group, fmt::format("group:{}", place), frame, name,
            is_rebalancing && !blockage ? pad_.say("rebalancing", "再均衡中") : blocked.sentence());
        pad_.sketch.box(frame, 12, {pad_.theme.frame},
                        {is_chosen ? pad_.theme.ink : pad_.theme.edge, is_chosen ? 2 : 1.2});
        pad_.sketch.text({rect_.x, rect_.y, rect_.width, Board::header},
                         is_rebalancing ? pad_.say("Rebalancing…", "再均衡中…") : name,
                         pad_.bold(16, Align::centre));
        pad_.centered_badge({rect_.centre().x, rect_.y - 1}, rect_.width,
                            {blocked.sentence(), blocked.effect});
        pad_.sketch.end();
        for (std::size_t first = 0, end = 0; first < owners_.size(); first = end) {
            while (end < owners_.size() && owners_[end] == owners_[first]) ++end;
            draw_rows(first, end);
        }
        draw_idle();
    }

private:
    std::size_t member_of(std::string_view node) const {
        return static_cast<std::size_t>(std::max(number_of(node) - 1, 0));
    }

    /// Neighboring rows with the same owner are one card.
    void draw_rows(std::size_t first, std::size_t end) {
        const Client* owner = owners_[first];
        const double top = board_.rows[first].area.y;
        const double gap = board_.has_cards ? 4 : 0;
        const Rect rect{rect_.x + 7, top, rect_.width - 14,
                        board_.rows[end - 1].area.bottom() - top - gap};
        std::string name = pad_.say("No consumer", "没有消费者");
        if (owner == nullptr) {
            pad_.sketch.box(rect, 9, {}, {pad_.theme.edge, 1.2, scene::Dash::dashed});
        } else {
            name = pad_.node(owner->node);
            const bool is_first =
                board_.ports.try_emplace(owner->node, rect.x, rect.centre().y).second;
            pad_.node_card(rect, owner->node, is_first ? "" : fmt::format("#{}", first));
            if (!board_.has_cards)
                pad_.sketch.box(rect, 0,
                                {scene::member_card(pad_.theme, member_of(owner->node)).fill});
        }
        const double left = rect.x + 9;
        const bool has_captions = board_.has_captions(board_.rows[first]);
        if (has_captions) {
            const Rect line = board_.caption_at(left, rect.width - 18, board_.rows[first]);
            const double lead = owner != nullptr && rect.width > 130 ? 22 : 0;
            if (lead > 0)
                draw_icon(pad_.sketch, Icon::consumer, {left + 8, line.centre().y}, 15,
                          pad_.theme.ink);
            name = first_that_fits({name, owner != nullptr ? fmt::format("C{}", owner->number)
                                                           : pad_.say("None", "无")},
                                   pad_.bold(15), line.width - lead);
            pad_.sketch.text({left + lead, line.y, line.width - lead, line.height}, name,
                             owner != nullptr ? pad_.bold(15) : pad_.quiet());
        } else if (rect.height >= 15) {
            scene::TextStyle style = pad_.bold(14);
            if (!board_.has_cards && owner != nullptr) style.colour = pad_.theme.on_light;
            if (board_.has_cards) name = owner != nullptr ? fmt::format("C{}", owner->number) : "";
            pad_.sketch.text({left, rect.y, rect.width - 18, rect.height}, name, style);
        }
        const double indent = has_captions ? 0 : 32;
        for (std::size_t i = first; i < end; ++i) {
            const Row& row = board_.rows[i];
            if (owner != nullptr)
                board_.row_ports[{owner->node, row.partition.index}] = {
                    rect.x,
                    board_.has_cards ? board_.card_at(0, row, 0).centre().y : row.area.centre().y};
            if (board_.has_cards)
                draw_records(row, left + indent, rect.width - 13 - indent);
            else
                draw_lag_bar(row, rect, owner != nullptr ? pad_.theme.on_light : pad_.theme.ink);
        }
        if (owner != nullptr && rect.height >= 22)
            pad_.badge(rect.right() - 4, rect.bottom() - 13, pad_.condition(owner->node));
    }

    /// The latest effects, with the skipped records among them.
    std::vector<Handled> handled_in(const Row& row, std::size_t count) const {
        const trace::NameTable& names = pad_.run.view().names();
        const auto effects = pad_.run.ledger().effects(group_.name, row.partition);
        const auto is_ours = [&](const Harm* harm) {
            return !harm->is_in_log() &&
                   pad_.run.ledger().reader_of(names.text(harm->node)) == group_.name;
        };
        std::vector<Handled> cards;
        const auto add_skipped = [&](core::Offset from, core::Offset to) {
            for (const Harm* harm : row.harms)
                if (harm->is_loss() && is_ours(harm) && from <= harm->offset && harm->offset < to)
                    cards.push_back({harm->record, scene::HarmSign::lost});
        };
        core::Offset next{0};
        for (std::size_t i = effects.size() - std::min(effects.size(), count); i < effects.size();
             ++i) {
            const RecordLedger::Effect& effect = effects[i];
            add_skipped(next, effect.offset);
            next = std::max(next, effect.offset + 1);
            Handled& card =
                cards.emplace_back(effect.record, std::nullopt, member_of(names.text(effect.node)));
            for (const Harm* harm : row.harms)
                if (harm->since == effect.event) card.sign = sign_of(*harm);
        }
        add_skipped(next, core::Offset{INT64_MAX});
        cards.erase(cards.begin(),
                    cards.end() - static_cast<std::ptrdiff_t>(std::min(cards.size(), count)));
        const Harm* shown = pad_.shown_harm();
        if (shown != nullptr && shown->partition == row.partition && is_ours(shown) &&
            !cards.empty() && std::ranges::none_of(cards, [&](const Handled& one) {
                return one.sign && one.record == shown->record;
            }))
            cards.front() = {shown->record, sign_of(*shown), member_of(names.text(shown->node))};
        return cards;
    }

    void draw_records(const Row& row, double left, double width) {
        const std::vector<Handled> cards =
            handled_in(row, static_cast<std::size_t>(width / board_.pitch()));
        for (std::size_t i = 0; i < cards.size(); ++i) {
            const Rect rect = board_.card_at(left, row, i);
            pad_.record(rect, cards[i].record,
                        cards[i].sign == scene::HarmSign::lost
                            ? scene::ghost_card(pad_.theme)
                            : scene::member_card(pad_.theme, cards[i].member),
                        fmt::format("{}#{}", group_.name, i),
                        pad_.say("from partition {}", "来自分区 {}", row.partition.index),
                        cards[i].sign);
            for (std::size_t earlier = 0; earlier < i; ++earlier)
                if (cards[earlier].record == cards[i].record)
                    scene::draw_tie(pad_.sketch, {rect.centre().x, rect.y},
                                    {board_.card_at(left, row, earlier).centre().x, rect.y}, 6,
                                    pad_.theme);
        }
        if (!board_.has_offsets(row)) return;
        std::string text = cards.empty() ? "" : pad_.say("processed", "已处理");
        // A few records are always in flight, and a number that keeps changing draws the eye.
        constexpr std::int64_t usual_lag = 5;
        if (const std::int64_t lag = lag_of(row); pad_.shows_watermarks() || lag > usual_lag) {
            text = pad_.say("lag {}", "积压 {}", lag);
            if (const auto committed = pad_.run.committed(group_.name, row.partition))
                text = first_that_fits(
                    {pad_.say("committed {}, {}", "已提交 {}，{}", committed->value, text), text},
                    pad_.quiet(), width);
        }
        pad_.sketch.text(board_.footnote_at(left, width, row), text, pad_.quiet());
    }

    /// From the committed offset to the high watermark, as kafka-consumer-groups reports it.
    std::int64_t lag_of(const Row& row) const {
        const core::Offset committed =
            pad_.run.committed(group_.name, row.partition).value_or(core::Offset{0});
        const ReplicaView* log = pad_.run.view().log_of(row.partition);
        return log != nullptr ? std::max<std::int64_t>(log->hw - committed, 0) : 0;
    }

    /// At the right edge of `card`: a number if the row has room for one, and otherwise a bar.
    void draw_lag_bar(const Row& row, Rect card, Colour ink) {
        const std::int64_t lag = lag_of(row);
        if (lag == 0) return;
        if (row.area.height >= 15 && card.width >= 150) {
            pad_.sketch.text({card.x, row.area.y, card.width - 6, row.area.height},
                             pad_.say("lag {}", "积压 {}", lag),
                             {.size = 14, .align = Align::right, .colour = ink});
            return;
        }
        const double length =
            3 + 20 * static_cast<double>(lag) / static_cast<double>(board_.longest_log);
        pad_.sketch.box({card.right() - length, row.area.y, length, row.area.height}, 0, {ink});
    }

    /// Members without a partition: starting, down, or one too many.
    void draw_idle() {
        const double width =
            (rect_.width - 11) / static_cast<double>(std::max<std::size_t>(idle_.size(), 1));
        for (double x = rect_.x + 7; const Client* consumer : idle_) {
            const Rect rect{x, rect_.bottom() - 3, std::max(width - 3, 2.0), 26};
            pad_.node_card(rect, consumer->node);
            board_.ports[consumer->node] = {rect.x, rect.centre().y};
            std::string condition = pad_.condition(consumer->node);
            if (condition.empty()) condition = pad_.say("idle", "空闲");
            const scene::TextStyle style = pad_.quiet(14, Align::centre);
            pad_.sketch.text(rect,
                             first_that_fits({pad_.node(consumer->node) + ": " + condition,
                                              fmt::format("C{}: {}", consumer->number, condition),
                                              fmt::format("C{}", consumer->number)},
                                             style, rect.width),
                             style);
            x += width;
        }
    }

    Pad& pad_;
    Board& board_;
    const Group& group_;
    Rect rect_;
    const GroupView* state_ = nullptr;
    std::vector<const Client*> owners_;  // by row; null: none
    std::vector<const Client*> idle_;
};

}  // namespace

void draw_groups(Pad& pad, Board& board) {
    const auto count = static_cast<double>(pad.topic.groups.size());
    Rect rect = board.groups;
    rect.width = (rect.width + 10) / count - 10;
    for (std::size_t place = 0; const Group& group : pad.topic.groups) {
        GroupFrame(pad, board, group, rect).draw(place++);
        rect.x += rect.width + 10;
    }
    if (!pad.state.shows_all_controls) return;
    const std::string name = pad.say("Groups", "组");
    pad.stepper({board.area.right() - 130, board.steppers, 130, 30}, "groups", name, name);
}

}  // namespace brokerscope::sim::sandbox
