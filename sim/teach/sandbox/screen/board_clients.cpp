// The producers and the consumer groups. See board.h.

#include "sim/teach/sandbox/screen/board.h"
#include "sim/teach/sandbox/screen/controls.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>
#include <cmath>

namespace brokerscope::sim::sandbox {

namespace {

void draw_producer(Pad& pad, Rect rect, const Client& producer) {
    pad.node_card(rect, producer.node);
    const bool is_tall = rect.height >= 118;
    const double middle = rect.centre().x;
    if (is_tall) draw_icon(pad.sketch, Icon::producer, {middle, rect.y + 28}, 28, pad.theme.ink);
    const bool has_button = rect.height >= 58;
    const double name_y = has_button ? rect.bottom() - (is_tall ? 74 : 58) : rect.centre().y - 11;
    pad.sketch.text({rect.x, name_y, rect.width, 22}, pad.node(producer.node),
                    pad.bold(is_tall ? 17 : 15, Align::centre));
    const Rect place{rect.x + 12, rect.bottom() - (is_tall ? 42 : 36), rect.width - 24, 32};
    if (const std::string condition = pad.condition(producer.node); !condition.empty()) {
        pad.badge(middle + scene::text_width(condition, pad.bold(14)) / 2 + 8,
                  has_button ? place.centre().y : rect.bottom(), condition);
    } else if (has_button && !pad.state.tool) {
        pad.button(place, {"send:" + producer.node, pad.say("Send a record", "发送消息")});
    }
}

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
        for (const Client& consumer : group.consumers)
            if (std::ranges::count(owners_, &consumer) == 0) idle_.push_back(&consumer);
    }

    void draw(std::size_t place) {
        const bool is_chosen =
            pad_.topic.groups.size() > 1 && chosen_group(pad_.topic, pad_.state) == place;
        const bool is_rebalancing = state_ != nullptr && state_->state == GroupState::rebalancing;
        const std::string name = pad_.topic.groups.size() > 1
                                     ? pad_.say("Group {}", "消费者组 {}", group_.number)
                                     : pad_.say("Consumer group", "消费者组");
        Rect frame = rect_;
        if (!idle_.empty()) frame.height += 30;
        pad_.sketch.begin(scene::EntityKind::group, fmt::format("group:{}", place), frame, name,
                          is_rebalancing ? pad_.say("rebalancing", "再均衡中") : "");
        pad_.sketch.box(frame, 12, {pad_.theme.frame},
                        {is_chosen ? pad_.theme.ink : pad_.theme.edge, is_chosen ? 2 : 1.2});
        pad_.sketch.text({rect_.x, rect_.y, rect_.width, Board::header},
                         is_rebalancing ? pad_.say("Rebalancing…", "再均衡中…") : name,
                         pad_.bold(16, Align::centre));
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
        if (board_.has_cards && board_.has_captions()) {
            const Rect line = board_.caption_at(left, rect.width - 18, board_.rows[first]);
            const double lead = owner != nullptr && rect.width > 130 ? 22 : 0;
            if (lead > 0)
                draw_icon(pad_.sketch, Icon::consumer, {left + 8, line.centre().y}, 15,
                          pad_.theme.ink);
            pad_.sketch.text({left + lead, line.y, line.width - lead, line.height}, name,
                             owner != nullptr ? pad_.bold(15) : pad_.quiet());
        } else if (rect.height >= 15) {
            scene::TextStyle style = pad_.bold(14);
            if (!board_.has_cards && owner != nullptr) style.colour = pad_.theme.on_light;
            if (board_.has_cards) name = owner != nullptr ? fmt::format("C{}", owner->number) : "";
            pad_.sketch.text({left, rect.y, rect.width - 18, rect.height}, name, style);
        }
        const double indent = board_.has_captions() ? 0 : 32;
        for (std::size_t i = first; i < end; ++i) {
            const Row& row = board_.rows[i];
            if (owner != nullptr)
                board_.row_ports[{owner->node, row.partition.index}] = {
                    rect.x,
                    board_.has_cards ? board_.card_at(0, row, 0).centre().y : row.area.centre().y};
            if (board_.has_cards) draw_records(row, left + indent, rect.width - 13 - indent);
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
                        fmt::format("{}#{}", group_.name, i), cards[i].sign);
            for (std::size_t earlier = 0; earlier < i; ++earlier)
                if (cards[earlier].record == cards[i].record)
                    scene::draw_tie(pad_.sketch, {rect.centre().x, rect.y},
                                    {board_.card_at(left, row, earlier).centre().x, rect.y}, 6,
                                    pad_.theme);
        }
        if (board_.has_offsets() && !cards.empty())
            pad_.sketch.text(board_.footnote_at(left, width, row), pad_.say("processed", "已处理"),
                             pad_.quiet());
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
            for (const std::string& text : {pad_.node(consumer->node) + ": " + condition,
                                            fmt::format("C{}: {}", consumer->number, condition),
                                            fmt::format("C{}", consumer->number)})
                if (scene::text_width(text, style) < rect.width) {
                    pad_.sketch.text(rect, text, style);
                    break;
                }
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

/// `is_compact`: the key and the value share a row, and their buttons do not show them.
void draw_producer_controls(Pad& pad, Point at, double width, bool is_compact) {
    const ViewState& state = pad.state;
    const std::string key = state.key.empty() ? pad.say("No key…", "没有键…")
                                              : pad.say("Key: {}…", "键：{}…", state.key);
    const std::string value = state.value.empty() ? pad.say("Value…", "值…")
                                                  : pad.say("Value: {}…", "值：{}…", state.value);
    if (is_compact) {
        pad.button_row({at.x, at.y, width, 32},
                       {{.id = "key", .text = pad.say("Key…", "键…"), .name = key},
                        {.id = "value", .text = pad.say("Value…", "值…"), .name = value}});
    } else {
        pad.button({at.x, at.y, width, 32}, {"key", key});
        at.y += 38;
        pad.button({at.x, at.y, width, 32}, {"value", value});
    }
    const std::string name = pad.say("Producers", "生产者");
    pad.stepper({at.x, at.y + 38, width, 30}, "producers", name, name);
}

void draw_producers_in_a_row(Pad& pad, Board& board) {
    constexpr double controls = 140;
    const Rect& area = board.producers;
    const double pitch =
        std::min(206.0, (area.width - controls) / static_cast<double>(pad.topic.producers.size()));
    for (double x = area.x; const Client& producer : pad.topic.producers) {
        draw_producer(pad, {x, area.y, pitch - 6, area.height}, producer);
        board.ports[producer.node] = {x + (pitch - 6) / 2, area.bottom()};
        x += pitch;
    }
    draw_producer_controls(pad, {area.right() - controls, area.y}, controls, true);
}

}  // namespace

void draw_producers(Pad& pad, Board& board) {
    if (board.is_upright) return draw_producers_in_a_row(pad, board);
    const Rect& area = board.producers;
    const auto count = static_cast<double>(pad.topic.producers.size());
    const bool is_compact = area.height < 114 + count * 70;
    const double controls = is_compact ? 76 : 114;
    const double height = std::floor(std::min(128.0, (area.height - controls) / count - 6));
    const double all = count * (height + 6);
    double y = std::round(std::clamp(board.groups.centre().y + Board::header / 2 - all / 2, area.y,
                                     std::max(area.y, area.bottom() - all - controls)));
    for (const Client& producer : pad.topic.producers) {
        draw_producer(pad, {area.x, y, area.width, height}, producer);
        board.ports[producer.node] = {area.right(), y + height / 2};
        y += height + 6;
    }
    draw_producer_controls(pad, {area.x, y}, area.width, is_compact);
}

void draw_groups(Pad& pad, Board& board) {
    const auto count = static_cast<double>(pad.topic.groups.size());
    Rect rect = board.groups;
    rect.width = (rect.width + 10) / count - 10;
    for (std::size_t place = 0; const Group& group : pad.topic.groups) {
        GroupFrame(pad, board, group, rect).draw(place++);
        rect.x += rect.width + 10;
    }
    const std::string name = pad.say("Groups", "组");
    pad.stepper({board.area.right() - 130, board.steppers, 130, 30}, "groups", name, name);
}

}  // namespace brokerscope::sim::sandbox
