#include "sim/picture/scene/ownership.h"

#include "sim/picture/scene/cards.h"
#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/membership.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/scenario/share_groups.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace brokerscope::sim::scene {

namespace {

class OwnershipFold {
public:
    void apply(const trace::Event& event) {
        event_ = &event;
        trace::visit_fact(*this, event.payload);
    }
    Ownership rows() && {
        Ownership rows;
        for (auto& [key, state] : states_)
            rows.push_back({key.first, key.second, std::move(state.tenures)});
        return rows;
    }

    void operator()(const trace::PartitionAcquired& fact) {
        State& state = states_[{fact.group, fact.partition}];
        if (state.holder == event_->node && state.is_open()) return;
        close(state);
        state.holder = event_->node;
        open(state);
    }
    void operator()(const trace::PartitionRevoked& fact) {
        const auto state = states_.find({fact.group, fact.partition});
        if (state != states_.end()) release(state->second);
    }
    void operator()(const trace::NodeCrashed&) { release_all(); }
    void operator()(const trace::NodeStopped&) { release_all(); }
    void operator()(const trace::PollOverdue&) { release_all(); }
    void operator()(const trace::NodePaused&) {
        for (auto& [key, state] : states_)
            if (state.holder == event_->node) close(state);
    }
    void operator()(const trace::NodeResumed&) {
        for (auto& [key, state] : states_)
            if (state.holder == event_->node && !state.is_open()) open(state);
    }
    template <class Fact>
    void operator()(const Fact&) {}

private:
    struct State {
        trace::Name holder;
        std::vector<Tenure> tenures;
        bool is_open() const { return !tenures.empty() && tenures.back().until == trace::no_event; }
    };
    void open(State& state) const {
        state.tenures.push_back({state.holder, event_->time, event_->time, event_->id});
    }
    void close(State& state) const {
        if (!state.is_open()) return;
        state.tenures.back().to = event_->time;
        state.tenures.back().until = event_->id;
    }
    void release(State& state) const {
        if (state.holder != event_->node) return;
        close(state);
        state.holder = {};
    }
    void release_all() {
        for (auto& [key, state] : states_) release(state);
    }

    const trace::Event* event_ = nullptr;
    std::map<std::pair<trace::Name, trace::Partition>, State> states_;
};

/// A row as far as the cursor has come.
struct OwnedSoFar {
    const OwnershipRow* row = nullptr;
    std::vector<Tenure> tenures;
    std::vector<std::pair<core::Instant, core::Instant>> pauses;
    core::Duration paused;
    trace::Name owner;  ///< now; empty: nobody
};

OwnedSoFar owned_so_far(const OwnershipRow& row, const Moment& moment) {
    const trace::EventId now = moment.view.last_event();
    OwnedSoFar seen{.row = &row};
    for (Tenure tenure : row.tenures) {
        if (tenure.since > now) break;
        if (tenure.until > now) {
            tenure.to = moment.time;
            seen.owner = tenure.member;
        }
        if (!seen.tenures.empty() && seen.tenures.back().to < tenure.from)
            seen.pauses.emplace_back(seen.tenures.back().to, tenure.from);
        seen.tenures.push_back(tenure);
    }
    if (!seen.tenures.empty() && seen.owner == trace::Name{})
        seen.pauses.emplace_back(seen.tenures.back().to, moment.time);
    for (const auto& [from, to] : seen.pauses) seen.paused = seen.paused + (to - from);
    return seen;
}

std::string pause_text(core::Duration span) {
    if (span.ns == 0) return "0 s";
    if (span.ns < 1'000'000'000) return fmt::format("{} ms", (span.ns + 999'999) / 1'000'000);
    return fmt::format("{:.1f} s", static_cast<double>(span.ns) / 1e9);
}

class OwnershipPainter {
public:
    OwnershipPainter(const Ownership& rows, const Moment& moment, const Look& look,
                     core::Instant beside)
        : moment_(moment), theme_(look.theme), easel_(look) {
        for (const OwnershipRow& row : rows)
            if (OwnedSoFar seen = owned_so_far(row, moment); !seen.tenures.empty()) {
                groups_.insert(row.group);
                rows_.push_back(std::move(seen));
            }
        unit_ = std::clamp(std::min(look.size.width / 40, look.size.height / 24), 9.0,
                           theme_.text * std::max(1.0, look.size.width / 1366));
        // The axis leaves room after the cursor for the names of new owners.
        const std::int64_t latest = std::max(moment.time, beside).ns / 10 * 11;
        for (int i = 0; tick_ * 7 < latest; ++i) tick_ = i % 3 == 1 ? tick_ * 5 / 2 : tick_ * 2;
        end_ = std::max<std::int64_t>((latest + tick_ - 1) / tick_, 1) * tick_;
    }

    DrawList paint() && {
        const Size size = easel_.look().size;
        card_ = Rect{0, 0, size.width, size.height}.inset(unit_ * 0.6);
        easel_.box(card_, unit_ * 0.8, {theme_.panel}, {theme_.hairline, 1});
        card_ = card_.inset(unit_ * 0.8);
        if (rows_.empty()) {
            easel_.text(card_,
                        scenario::has_share_consumers(moment_.scenario)
                            ? easel_.say("Share consumers lock records, and own no partitions.")
                            : easel_.say("No group member owns a partition yet."),
                        style(1, theme_.quiet, Align::centre));
            return std::move(easel_).finish();
        }
        double label = 0;
        for (const OwnedSoFar& row : rows_)
            label = std::max(label, text_width(name_of(row), style(0.9, {})) + unit_ * 0.7);
        label = std::min(label, card_.width * 0.3);
        const auto count = static_cast<double>(rows_.size());
        bars_ = {card_.x + label, card_.y + unit_ * 4.6, card_.width - label - unit_ * 4,
                 std::min(card_.height - unit_ * 9, count * unit_ * 3.4)};
        paint_head();
        if (bars_.width <= 0 || bars_.height <= 0) return std::move(easel_).finish();
        for (std::size_t i = 0; i < rows_.size(); ++i)
            paint_row(rows_[i], bars_.y + bars_.height * static_cast<double>(i) / count,
                      bars_.height / count);
        paint_axis();
        paint_members();
        return std::move(easel_).finish();
    }

private:
    TextStyle style(double size, Colour colour, Align align = Align::left,
                    bool bold = false) const {
        return {.size = unit_ * size, .bold = bold, .align = align, .colour = colour};
    }
    std::string text_of(trace::Name name) const {
        return std::string(moment_.view.names().text(name));
    }
    std::string name_of(const OwnedSoFar& row) const {
        const std::string partition = partition_text(row.row->partition, moment_.view.names());
        return groups_.size() > 1 ? text_of(row.row->group) + ": " + partition : partition;
    }

    double x_of(core::Instant time) const {
        return bars_.x + bars_.width * static_cast<double>(std::max<std::int64_t>(time.ns, 0)) /
                             static_cast<double>(end_);
    }
    Colour colour_of(std::string_view member) const {
        return member_card(theme_, membership_of(moment_, member).number).fill;
    }

    void paint_head() {
        core::Duration paused;
        std::size_t pauses = 0;
        std::size_t now = 0;
        std::int32_t rebalances = 0;
        for (const OwnedSoFar& row : rows_) {
            paused = paused + row.paused;
            pauses += row.pauses.size();
            now += row.owner == trace::Name{} ? 1 : 0;
        }
        std::size_t needless = 0;  // pauses after which the same member went on
        for (const OwnedSoFar& row : rows_)
            for (std::size_t i = 1; i < row.tenures.size(); ++i)
                needless += row.tenures[i].member == row.tenures[i - 1].member &&
                                    row.tenures[i].from > row.tenures[i - 1].to
                                ? 1
                                : 0;
        for (const GroupView& group : moment_.view.groups()) rebalances += group.rebalances;
        const Rect left{card_.x, card_.y, card_.width / 2, unit_ * 1.6};
        const Rect right{left.right(), left.y, left.width, left.height};
        easel_.text(left,
                    groups_.size() > 1 ? easel_.say("Consumer groups")
                                       : easel_.say("Consumer group {}", text_of(*groups_.begin())),
                    style(1.2, theme_.ink, Align::left, true));
        const Translatable counts = pauses == 0
                                        ? msg("rebalances: {}")
                                        : msg("rebalances: {} · pauses without a new owner: {}");
        easel_.text({left.x, left.bottom(), left.width * 1.2, unit_ * 1.3},
                    easel_.say(counts, rebalances, needless), style(0.9, theme_.quiet));
        const std::string total =
            easel_.say("pauses: {} ({} in total)", pauses, pause_text(paused));
        const EntityIndex mark = easel_.entity(EntityKind::mark, "mark:paused", right,
                                               easel_.say("time without a consumer"), total);
        easel_.text(right, total,
                    style(1.2, pauses > 0 ? theme_.violation : theme_.quiet, Align::right, true),
                    mark);
        easel_.text({right.x, right.bottom(), right.width, unit_ * 1.3},
                    easel_.say("{} of {} partitions paused now", now, rows_.size()),
                    style(0.9, now > 0 ? theme_.violation : theme_.quiet, Align::right), mark);
    }

    void paint_row(const OwnedSoFar& row, double y, double step) {
        const double height = step * 0.86;
        const bool has_text = height >= unit_ * 0.95;
        const std::string owner =
            row.owner == trace::Name{} ? easel_.say("no consumer") : text_of(row.owner);
        const EntityIndex entity =
            easel_.entity(EntityKind::mark,
                          fmt::format("mark:owner:{}@{}",
                                      partition_text(row.row->partition, moment_.view.names()),
                                      text_of(row.row->group)),
                          {card_.x, y, card_.width, height}, name_of(row),
                          easel_.say("{}; pauses: {} ({} in total)", owner, row.pauses.size(),
                                     pause_text(row.paused)));
        for (const Tenure& tenure : row.tenures) {
            const Rect bar{x_of(tenure.from), y, x_of(tenure.to) - x_of(tenure.from), height};
            const std::string member = text_of(tenure.member);
            easel_.box(bar, std::min(3.0, bar.width / 2), {colour_of(member)}, {}, entity);
            const TextStyle letters = style(0.85, theme_.on_light, Align::centre, true);
            for (const std::string& name : {member, member.substr(member.rfind('-') + 1)})
                if (has_text && text_width(name, letters) <= bar.width - 8) {
                    easel_.text(bar, name, letters, entity);
                    break;
                }
        }
        // A pause of a few milliseconds must still be visible.
        constexpr double narrowest = 4;
        for (const auto& [from, to] : row.pauses) {
            const double width = std::max(x_of(to) - x_of(from), narrowest);
            easel_.box({x_of(to) - width, y, width, height}, 0,
                       {theme_.harm_tint, Hatch::diagonal, theme_.harm}, {theme_.harm, 1}, entity);
        }
        if (!has_text) return;
        if (row.owner != trace::Name{}) paint_new_owner(row.tenures.back(), y + height / 2, entity);
        easel_.text({card_.x, y, bars_.x - card_.x, height}, name_of(row), style(0.9, theme_.quiet),
                    entity);
        easel_.text(
            {bars_.right(), y, card_.right() - bars_.right(), height}, pause_text(row.paused),
            style(0.9, row.pauses.empty() ? theme_.quiet : theme_.violation, Align::right), entity);
    }

    /// A bar that has only just begun gets its name on a tag after the cursor.
    void paint_new_owner(const Tenure& tenure, double y, EntityIndex entity) {
        const std::string member = text_of(tenure.member);
        const TextStyle letters = style(0.85, theme_.on_light, Align::centre, true);
        const double x = x_of(tenure.to);
        if (x - x_of(tenure.from) >= unit_ * 1.2) return;
        for (const std::string& name : {member, member.substr(member.rfind('-') + 1)}) {
            const Rect tag{x + 7, y - unit_ * 0.55, text_width(name, letters) + unit_, unit_ * 1.1};
            if (tag.right() > bars_.right()) continue;
            easel_.box(tag, tag.height / 2, {colour_of(member)}, {}, entity);
            return easel_.text(tag, name, letters, entity);
        }
    }

    void paint_axis() {
        for (std::int64_t at = 0; at <= end_; at += tick_) {
            const double x = x_of(core::Instant{at});
            easel_.line({x, bars_.bottom()}, {x, bars_.bottom() + unit_ * 0.3}, {theme_.edge, 1});
            easel_.text({x - unit_ * 2, bars_.bottom() + unit_ * 0.4, unit_ * 4, unit_ * 1.2},
                        fmt::format("{:g} s", static_cast<double>(at) / 1e9),
                        style(0.85, theme_.quiet, Align::centre));
        }
        const double x = x_of(moment_.time) + 2;
        const Rect pill{x - unit_ * 2, bars_.y - unit_ * 1.55, unit_ * 4, unit_ * 1.3};
        easel_.line({x, pill.bottom()}, {x, bars_.bottom()}, {theme_.attention, 4});
        easel_.line({x, pill.bottom()}, {x, bars_.bottom()}, {theme_.on_light, 1.2});
        easel_.box(pill, pill.height / 2, {theme_.attention}, {});
        easel_.text(pill, fmt::format("{:.1f} s", static_cast<double>(moment_.time.ns) / 1e9),
                    style(0.85, theme_.on_light, Align::centre, true));
    }

    /// Each in its color, with what it is doing now.
    void paint_members() {
        std::vector<std::pair<std::string, const NodeView*>> members;
        for (const scenario::Client& client : moment_.scenario.clients) {
            const trace::Name* name = moment_.view.names().find(client.id);
            const NodeView* node = name == nullptr ? nullptr : moment_.view.node(*name);
            if (client.consumer && !client.consumer->group().empty() && node != nullptr &&
                node->state != ProcessState::unknown)
                members.emplace_back(client.id, node);
        }
        const double step =
            std::min(card_.width / static_cast<double>(std::max<std::size_t>(members.size(), 1)),
                     unit_ * 15);
        Rect chip{card_.x, bars_.bottom() + unit_ * 2.3, step * 0.96, unit_ * 2};
        for (const auto& [name, node] : members) {
            const auto owned = std::ranges::count(rows_, node->name, &OwnedSoFar::owner);
            const bool down = is_down(node);
            const std::string state = down ? easel_.say("down")
                                      : node->state == ProcessState::paused
                                          ? easel_.say("paused")
                                          : easel_.say("owns {}", owned);
            const EntityIndex entity =
                easel_.entity(EntityKind::node, "node:" + name, chip, name, state);
            easel_.box(chip, unit_ * 0.4, {down ? theme_.frame : colour_of(name)},
                       down ? Pen{theme_.edge, 1.2, Dash::dashed} : Pen{}, entity);
            const TextStyle letters =
                style(0.9, down ? theme_.ink : theme_.on_light, Align::centre, true);
            for (const std::string& text :
                 {fmt::format("{}: {}", name, state), name, name.substr(name.rfind('-') + 1)})
                if (text_width(text, letters) <= chip.width) {
                    easel_.text(chip, text, letters, entity);
                    break;
                }
            chip.x += step;
        }
    }

    const Moment& moment_;
    const Theme& theme_;
    Easel easel_;
    std::vector<OwnedSoFar> rows_;
    std::set<trace::Name> groups_;
    double unit_ = 16;                // the size of ordinary text
    std::int64_t tick_ = 10'000'000;  // nanoseconds: 1, 2 or 5 times a power of ten
    std::int64_t end_ = 0;
    Rect card_;
    Rect bars_;
};

}  // namespace

Ownership ownership_of(TraceReader& reader) {
    OwnershipFold fold;
    for (std::size_t place = 0; place < reader.size(); ++place) fold.apply(reader.at(place));
    return std::move(fold).rows();
}

DrawList ownership_chart(const Ownership& rows, const Moment& moment, const Look& look,
                         core::Instant beside) {
    return OwnershipPainter(rows, moment, look, beside).paint();
}

}  // namespace brokerscope::sim::scene
