#include "sim/picture/stage/blockage.h"

#include "core/protocol/coordinator_partition.h"
#include "sim/judge/view/coordinators.h"

#include <algorithm>
#include <tuple>

namespace brokerscope::sim::stage {

BlockageFinder::BlockageFinder(const Source& source) : source_(source), view_(source.view) {
    for (const NodeView& node : view_.nodes())
        if (node.broker != core::no_broker) {
            brokers_.push_back(&node);
            if (is_unavailable(source_.text(node.name))) unavailable_.push_back(&node);
        }
    std::vector<std::string> down;
    for (const std::string& controller : source.cast.controllers)
        if (is_unavailable(controller)) down.push_back(controller);
    if (!down.empty() && 2 * down.size() >= source.cast.controllers.size())
        no_controller_ = Blockage{Cause::no_controller, down.front()};
}

std::optional<Blockage> BlockageFinder::of(trace::Partition partition,
                                           const Cast::Topic& topic) const {
    const PartitionView* state = view_.partition(partition);
    if (state == nullptr) return no_controller_;
    const auto leader = std::ranges::find(brokers_, state->leader, &NodeView::broker);
    if (leader == brokers_.end())
        return no_controller_.value_or(Blockage{Cause::no_leader, missing_replica(partition)});
    if (std::ranges::count(unavailable_, *leader) > 0)
        return no_controller_.value_or(
            Blockage{Cause::leader_unavailable, source_.text((*leader)->name)});
    const ReplicaView* log = view_.replica(partition, (*leader)->name);
    if (log == nullptr || log->role != ReplicaRole::leader) return no_controller_;

    const bool is_uncommitted = log->hw < log->log_end;
    if (auto blockage = small_isr(*state, topic, is_uncommitted)) return blockage;
    if (!is_uncommitted) return stale_producer(partition);
    for (const NodeView* broker : brokers_) {
        if (broker == *leader || !state->isr.contains(broker->broker)) continue;
        if (std::ranges::count(unavailable_, broker) > 0)
            return no_controller_.value_or(
                Blockage{Cause::follower_unavailable, source_.text(broker->name)});
        // A broker that has restarted follows only after it has registered.
        const ReplicaView* follower = view_.replica(partition, broker->name);
        if (no_controller_ && (follower == nullptr || follower->role == ReplicaRole::none))
            return no_controller_;
    }
    return std::nullopt;
}

/// A new setting takes a while to reach the broker, so its effect must show too.
std::optional<Blockage> BlockageFinder::small_isr(const PartitionView& state,
                                                  const Cast::Topic& topic,
                                                  bool is_uncommitted) const {
    const int in_sync = state.isr.count;
    if (in_sync >= topic.min_in_sync) return std::nullopt;
    const auto error = source_.history.produce_errors.value_or(state.partition, source_.now(),
                                                               core::ErrorCode::none);
    const bool rejects = error == core::ErrorCode::not_enough_replicas ||
                         error == core::ErrorCode::not_enough_replicas_after_append;
    const bool holds = is_uncommitted && source_.scenario.cluster.fixes.has(core::Fix::kafka_15583);
    if (!rejects && !holds) return std::nullopt;
    return Blockage{rejects || topic.waits_for_all ? Cause::rejects_writes : Cause::holds_watermark,
                    missing_replica(state.partition), in_sync, topic.min_in_sync};
}

std::optional<Blockage> BlockageFinder::of(const Cast::Reader& group) const {
    if (std::ranges::all_of(group.members,
                            [&](const std::string& one) { return is_unavailable(one); }))
        return Blockage{Cause::no_consumers, group.members.empty() ? "" : group.members.front()};
    // A coordinator can serve only while it can write to the group's offsets partition.
    if (const PartitionView* offsets =
            coordinator_partition(view_, core::offsets_topic, group.name))
        if (const auto blocked = of(offsets->partition, {}))
            return Blockage{Cause::no_coordinator, blocked->node};
    const GroupView* state = source_.group(group);
    if (state == nullptr) return std::nullopt;
    for (const MemberView& member : state->members) {
        const NodeView* node = view_.node(member.client);
        // After a clean stop, its LeaveGroup request is in flight.
        if (node != nullptr && node->state != ProcessState::stopped &&
            is_unavailable(source_.text(node->name)))
            return Blockage{Cause::member_unavailable, source_.text(node->name)};
    }
    return std::nullopt;
}

/// A node that has yet to start is not missed.
bool BlockageFinder::is_unavailable(const std::string& name) const {
    const NodeView* node = source_.node(name);
    return node != nullptr && (node->state != ProcessState::up || source_.is_isolated(name));
}

std::optional<Blockage> BlockageFinder::stale_producer(trace::Partition partition) const {
    if (unavailable_.empty()) return std::nullopt;
    for (const ProducerView& producer : view_.producers()) {
        if (std::ranges::count(producer.batches, partition, &ProducerBatchView::partition) == 0)
            continue;
        const auto former =
            std::ranges::find(unavailable_,
                              source_.history.believed_leaders.value_or(
                                  {producer.node, partition}, source_.now(), core::no_broker),
                              &NodeView::broker);
        if (former != unavailable_.end())
            return Blockage{Cause::stale_metadata, source_.text((*former)->name)};
    }
    return std::nullopt;
}

/// The unavailable broker with the most recent log; empty: none.
std::string BlockageFinder::missing_replica(trace::Partition partition) const {
    const ReplicaView* best = nullptr;
    for (const NodeView* broker : unavailable_) {
        const ReplicaView* own = view_.replica(partition, broker->name);
        if (own != nullptr && (best == nullptr || std::tuple(own->epoch, own->log_end) >
                                                      std::tuple(best->epoch, best->log_end)))
            best = own;
    }
    return best != nullptr ? std::string(view_.names().text(best->node)) : "";
}

}  // namespace brokerscope::sim::stage
