#include "sim/teach/sandbox/model/blockage.h"

#include "core/protocol/coordinator_partition.h"

#include <algorithm>
#include <tuple>

namespace brokerscope::sim::sandbox {

namespace {

class BlockageFinder {
    using Cause = Blockage::Cause;

public:
    BlockageFinder(const Playthrough& run, const Deployment& deployment)
        : run_(run), view_(run.view()) {
        for (const NodeView& node : view_.nodes())
            if (node.broker != core::no_broker) {
                brokers_.push_back(&node);
                if (is_unavailable(name_of(node))) unavailable_.push_back(&node);
            }
        std::vector<std::string> down;
        for (int number = 1; number <= deployment.controllers(); ++number)
            if (is_unavailable(controller_name(number))) down.push_back(controller_name(number));
        if (2 * std::ssize(down) >= deployment.controllers())
            no_controller_ = Blockage{Cause::no_controller, down.front()};
    }

    std::optional<Blockage> of(trace::Partition partition, const Settings& settings) const {
        const PartitionView* state = view_.partition(partition);
        if (state == nullptr) return no_controller_;
        const auto leader = std::ranges::find(brokers_, state->leader, &NodeView::broker);
        if (leader == brokers_.end())
            return no_controller_.value_or(Blockage{Cause::no_leader, missing_replica(partition)});
        if (std::ranges::count(unavailable_, *leader) > 0)
            return no_controller_.value_or(Blockage{Cause::leader_unavailable, name_of(**leader)});
        const ReplicaView* log = view_.replica(partition, (*leader)->name);
        if (log == nullptr || log->role != ReplicaRole::leader) return no_controller_;

        // A new setting takes a while to reach the broker, so its effect must show too.
        const bool is_uncommitted = log->hw < log->log_end;
        const bool is_rejected = run_.produce_error(partition) != core::ErrorCode::none;
        if (const int in_sync = state->isr.count;
            in_sync < settings.min_insync_replicas && (is_uncommitted || is_rejected))
            return Blockage{
                settings.acks == Acks::all ? Cause::rejects_writes : Cause::holds_watermark,
                missing_replica(partition), in_sync};
        if (!is_uncommitted) return stale_producer(partition);
        for (const NodeView* broker : brokers_) {
            if (broker == *leader || !state->isr.contains(broker->broker)) continue;
            if (std::ranges::count(unavailable_, broker) > 0)
                return no_controller_.value_or(
                    Blockage{Cause::follower_unavailable, name_of(*broker)});
            // A broker that has restarted follows only after it has registered.
            const ReplicaView* follower = view_.replica(partition, broker->name);
            if (no_controller_ && (follower == nullptr || follower->role == ReplicaRole::none))
                return no_controller_;
        }
        return std::nullopt;
    }

    std::optional<Blockage> of(const Group& group) const {
        if (std::ranges::all_of(group.consumers,
                                [&](const Client& one) { return is_unavailable(one.node); }))
            return Blockage{Cause::no_consumers,
                            group.consumers.empty() ? "" : group.consumers.front().node};
        // A coordinator can serve only while it can write to the group's offsets partition.
        if (const trace::Name* offsets = view_.names().find(core::offsets_topic)) {
            const auto blocked =
                of({*offsets, core::coordinator_partition(group.name, offsets_partitions)},
                   Settings{});
            if (blocked) return Blockage{Cause::no_coordinator, blocked->node};
        }
        const trace::Name* name = view_.names().find(group.name);
        const GroupView* state = name != nullptr ? view_.group(*name) : nullptr;
        if (state == nullptr) return std::nullopt;
        for (const MemberView& member : state->members) {
            const NodeView* node = view_.node(member.client);
            // After a clean stop, its LeaveGroup request is in flight.
            if (node != nullptr && node->state != ProcessState::stopped &&
                is_unavailable(name_of(*node)))
                return Blockage{Cause::member_unavailable, name_of(*node)};
        }
        return std::nullopt;
    }

private:
    std::string name_of(const NodeView& node) const {
        return std::string(view_.names().text(node.name));
    }

    /// A node that has yet to start is not missed, and one with a single cut link may still serve.
    bool is_unavailable(const std::string& name) const {
        const NodeView* node = run_.node(name);
        if (node == nullptr || node->state == ProcessState::unknown) return false;
        const Firing* cut = run_.cut_of(name);
        return node->state != ProcessState::up || (cut != nullptr && cut->action == "isolate");
    }

    std::optional<Blockage> stale_producer(trace::Partition partition) const {
        if (unavailable_.empty()) return std::nullopt;
        for (const ProducerView& producer : view_.producers()) {
            if (std::ranges::count(producer.batches, partition, &ProducerBatchView::partition) == 0)
                continue;
            const auto former = std::ranges::find(
                unavailable_, run_.believed_leader(producer.node, partition), &NodeView::broker);
            if (former != unavailable_.end())
                return Blockage{Cause::stale_metadata, name_of(**former)};
        }
        return std::nullopt;
    }

    /// The unavailable broker with the most recent log; empty: none.
    std::string missing_replica(trace::Partition partition) const {
        const ReplicaView* best = nullptr;
        for (const NodeView* broker : unavailable_) {
            const ReplicaView* own = view_.replica(partition, broker->name);
            if (own != nullptr && (best == nullptr || std::tuple(own->epoch, own->log_end) >
                                                          std::tuple(best->epoch, best->log_end)))
                best = own;
        }
        return best != nullptr ? std::string(view_.names().text(best->node)) : "";
    }

    const Playthrough& run_;
    const ClusterView& view_;
    std::vector<const NodeView*> brokers_;
    std::vector<const NodeView*> unavailable_;  // among the brokers
    std::optional<Blockage> no_controller_;
};

}  // namespace

Blockages blockages_of(const Playthrough& run, const Deployment& deployment, const Topic& topic) {
    const BlockageFinder finder(run, deployment);
    const trace::Name* name = run.view().names().find(topic.name);
    Blockages all;
    for (int index = 0; index < topic.settings.partitions; ++index)
        all.partitions.push_back(
            finder.of({name != nullptr ? *name : trace::Name{}, index}, topic.settings));
    for (const Group& group : topic.groups) all.groups.push_back(finder.of(group));
    return all;
}

}  // namespace brokerscope::sim::sandbox
