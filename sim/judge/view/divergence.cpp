#include "sim/judge/view/divergence.h"

#include "sim/judge/view/record_at.h"

namespace brokerscope::sim {

std::optional<DivergentRecord> divergence_at(const ClusterView& view, const ReplicaView& replica,
                                             core::Offset offset, const TraceIndex& index) {
    const ReplicaView* leader = view.log_of(replica.partition);
    if (leader == nullptr || leader == &replica || leader->role != ReplicaRole::leader ||
        !replica.log.holds(offset) || !leader->log.holds(offset))
        return std::nullopt;
    const auto own = record_at(&replica, offset, index);
    const auto leaders = record_at(leader, offset, index);
    if (!own || !leaders || *own == *leaders) return std::nullopt;
    const NodeView* node = view.node(replica.node);
    const PartitionView* partition = view.partition(replica.partition);
    const bool is_in_sync = replica.role == ReplicaRole::follower && node != nullptr &&
                            partition != nullptr && partition->isr.contains(node->broker);
    return DivergentRecord{*own, *leaders, leader->node,
                           is_in_sync && offset < replica.hw && offset < leader->hw};
}

}  // namespace brokerscope::sim
