#include "sim/judge/view/share_view.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

struct ShareFold {
    using State = SharedRecords::State;
    /// More than a stage has room for.
    static constexpr std::int64_t finished_kept = 64;

    SharePartitionView& view;
    const core::trace::Event& event;

    /// Applies `edit` to the event's offsets.
    void change(const auto& fact, const auto& edit) const {
        std::vector<SharedRecords>& all = view.records;
        const core::Offset end = fact.offset + fact.count;
        auto at = std::ranges::upper_bound(all, fact.offset, {}, &SharedRecords::end);
        const auto split = [&](core::Offset edge) {
            at = all.insert(at, *at);
            at->end = std::next(at)->first = edge;
        };
        if (at != all.end() && at->first < fact.offset) {
            split(fact.offset);
            ++at;
        }
        for (core::Offset first = fact.offset; first < end; first = (at++)->end) {
            if (at == all.end() || first < at->first)
                at = all.insert(at, {first, at == all.end() ? end : std::min(end, at->first)});
            if (at->end > end) split(end);
            edit(*at);
        }
    }
    void lock(const auto& fact) const {
        change(fact, [&](SharedRecords& one) {
            one = {
                one.first,   one.end, State::locked, one.deliveries,
                fact.client, {},      event.time,    event.time + core::milliseconds(fact.lock_ms)};
        });
    }
    void end_delivery(const auto& fact, State state) const {
        change(fact, [&](SharedRecords& one) {
            one = {one.first, one.end, state, fact.deliveries, fact.client, fact.why};
        });
    }
    void drop_locks() const {
        for (SharedRecords& one : view.records)
            if (one.state == State::locked)
                one = {one.first,      one.end,    State::available,
                       one.deliveries, one.client, core::trace::ShareCause::closed};
    }

    void operator()(const core::trace::ShareAcquired& fact) const {
        view.delivery_limit = fact.limit;
        lock(fact);
        change(fact, [&](SharedRecords& one) { one.deliveries = fact.deliveries; });
    }
    void operator()(const core::trace::ShareRenewed& fact) const { lock(fact); }
    void operator()(const core::trace::ShareAccepted& fact) const {
        change(fact, [](SharedRecords& one) { one.state = State::accepted; });
    }
    void operator()(const core::trace::ShareReleased& fact) const {
        end_delivery(fact, State::available);
    }
    void operator()(const core::trace::ShareArchived& fact) const {
        end_delivery(fact, State::archived);
    }
    void operator()(const core::trace::ShareAdvanced& fact) const {
        view.start.advance(event.node, fact);
        std::erase_if(view.records, [&](const SharedRecords& one) {
            return one.end + finished_kept < fact.start_offset;
        });
    }
    void operator()(const core::trace::ShareLoaded&) const { drop_locks(); }
    void operator()(const core::trace::ShareUnloaded&) const { drop_locks(); }
    void operator()(const core::trace::NodeCrashed&) const { drop_locks(); }
    void operator()(const core::trace::NodeStopped&) const { drop_locks(); }
    void operator()(const auto&) const {}
};

}  // namespace

const SharedRecords* SharePartitionView::at(core::Offset offset) const {
    const auto found = std::ranges::upper_bound(records, offset, {}, &SharedRecords::end);
    return found != records.end() && found->first <= offset ? &*found : nullptr;
}

void SharePartitionView::apply(const core::trace::Event& event) {
    if (const auto* loaded = std::get_if<core::trace::ShareLoaded>(&event.payload))
        start.load(event.node, *loaded);
    if (event.node == start.leader) core::trace::visit_fact(ShareFold{*this, event}, event.payload);
}

}  // namespace brokerscope::sim
