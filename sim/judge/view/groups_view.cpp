#include "sim/judge/view/groups_view.h"

#include <algorithm>

namespace brokerscope::sim {

std::string_view name_of(GroupState state) {
    constexpr std::string_view names[] = {"empty", "rebalancing", "stable"};
    return names[static_cast<std::size_t>(state)];
}

const GroupPartitionView* GroupView::partition(trace::Partition id) const {
    const auto at = std::ranges::find(partitions, id, &GroupPartitionView::partition);
    return at == partitions.end() ? nullptr : &*at;
}

const GroupView* GroupsView::group(trace::Name name) const {
    const auto at = std::ranges::find(groups_, name, &GroupView::group);
    return at == groups_.end() ? nullptr : &*at;
}

/// What each kind of event changes here.
struct GroupsFold {
    GroupsView& view;
    const trace::Event& event;

    GroupView& group(trace::Name name) {
        const auto at = std::ranges::find(view.groups_, name, &GroupView::group);
        if (at != view.groups_.end()) return *at;
        GroupView made;
        made.group = name;
        return view.groups_.emplace_back(std::move(made));
    }
    /// As its coordinator tells of it.
    GroupView& told(trace::Name name) {
        GroupView& known = group(name);
        known.coordinator = event.node;
        return known;
    }
    static GroupPartitionView& partition(GroupView& group, trace::Partition id) {
        const auto at =
            std::ranges::lower_bound(group.partitions, id, {}, &GroupPartitionView::partition);
        if (at != group.partitions.end() && at->partition == id) return *at;
        GroupPartitionView made;
        made.partition = id;
        return *group.partitions.insert(at, made);
    }
    ServiceView& service(trace::Name node) {
        const auto at = std::ranges::find(view.services_, node, &ServiceView::node);
        if (at != view.services_.end()) return *at;
        return view.services_.emplace_back(ServiceView{.node = node});
    }
    TableView& table(trace::Name name) {
        for (TableView& known : view.tables_)
            if (known.node == event.node && known.table == name) return known;
        return view.tables_.emplace_back(TableView{.node = event.node, .table = name});
    }

    void operator()(const trace::MemberJoined& fact) {
        told(fact.group).members.push_back({fact.member, fact.client, fact.instance, event.time});
    }
    void operator()(const trace::MemberLeft& fact) {
        GroupView& left = told(fact.group);
        std::erase_if(left.members,
                      [&](const MemberView& member) { return member.member == fact.member; });
        if (left.members.empty()) left.state = GroupState::empty;
    }
    void operator()(const trace::GroupRebalancing& fact) {
        told(fact.group).state = GroupState::rebalancing;
    }
    void operator()(const trace::GroupRebalanced& fact) {
        GroupView& stable = told(fact.group);
        stable.state = fact.members > 0 ? GroupState::stable : GroupState::empty;
        stable.generation = fact.generation;
        stable.protocol = fact.protocol;
        ++stable.rebalances;
        for (GroupPartitionView& shared : stable.partitions) shared.assigned = {};
    }
    void operator()(const trace::PartitionAssigned& fact) {
        partition(told(fact.group), fact.partition).assigned = fact.client;
    }
    void operator()(const trace::OffsetsCommitted& fact) {
        GroupPartitionView& stored = partition(told(fact.group), fact.partition);
        stored.committed = fact.offset;
        stored.committed_at = event.time;
    }
    void operator()(const trace::OffsetsExpired& fact) {
        partition(told(fact.group), fact.partition).committed.reset();
    }
    void operator()(const trace::CommitRejected& fact) { ++told(fact.group).rejected; }
    void operator()(const trace::PartitionAcquired& fact) {
        GroupPartitionView& taken = partition(group(fact.group), fact.partition);
        taken.held_by = event.node;
        // A static member that was started again has its partitions back without a new generation.
        if (taken.assigned == trace::Name{}) taken.assigned = event.node;
    }
    void operator()(const trace::PartitionRevoked& fact) {
        trace::Name& holder = partition(group(fact.group), fact.partition).held_by;
        if (holder == event.node) holder = {};
    }
    void operator()(const trace::CallMade& fact) {
        view.calls_.push_back({event.node, fact.service});
        ++service(fact.service).open;
    }
    void operator()(const trace::CallAnswered& fact) {
        const auto call =
            std::ranges::find(view.calls_, GroupsView::Call{event.node, fact.service});
        if (call == view.calls_.end()) return;
        view.calls_.erase(call);
        --service(fact.service).open;
    }
    void operator()(const trace::CallRefused&) { ++service(event.node).refused; }
    void operator()(const trace::ServiceEffect&) { ++service(event.node).done; }
    void operator()(const trace::RowWritten& fact) { ++table(fact.table).written; }
    void operator()(const trace::RowUndone& fact) { ++table(fact.table).undone; }
    /// The coordinator may count the one before it as a member still: the new process has nothing.
    void operator()(const trace::NodeStarted&) {
        for (GroupView& known : view.groups_)
            for (GroupPartitionView& shared : known.partitions)
                if (shared.assigned == event.node) shared.assigned = {};
    }
    void operator()(const trace::NodeCrashed&) { forget_process(); }
    void operator()(const trace::NodeStopped&) { forget_process(); }
    /// Nobody waits for the answers to its calls, and what waited in it is gone.
    void forget_process() {
        std::erase_if(view.calls_, [&](const GroupsView::Call& call) {
            const bool is_over = call.caller == event.node || call.service == event.node;
            if (is_over) --service(call.service).open;
            return is_over;
        });
        for (GroupView& known : view.groups_)
            for (GroupPartitionView& shared : known.partitions) {
                if (shared.held_by == event.node) shared.held_by = {};
                shared.share.apply(event);
            }
    }
    template <class Fact>
    void operator()(const Fact& fact) {
        if constexpr (Fact::kind_name.starts_with("share.")) {
            GroupPartitionView& known = partition(group(fact.group), fact.partition);
            known.share.apply(event);
            if (known.share.start.is_known()) known.committed = known.share.start.offset;
        } else if constexpr (std::is_same_v<Fact, trace::TopicDeleted>) {
            for (GroupView& known : view.groups_)
                std::erase_if(known.partitions, [&](const GroupPartitionView& one) {
                    return one.partition.topic == fact.topic && one.share.start.is_known();
                });
        }
    }
};

void GroupsView::apply(const trace::Event& event) {
    trace::visit_fact(GroupsFold{*this, event}, event.payload);
}

}  // namespace brokerscope::sim
