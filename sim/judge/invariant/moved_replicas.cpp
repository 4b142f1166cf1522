// The invariants when reassignments add and remove replicas. See invariants.h.

#include "sim/judge/invariant/broker_number.h"
#include "sim/judge/invariant/invariants.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

void Invariants::on(const trace::Event&, const trace::ReassignmentStarted& fact) {
    for (const std::int32_t id : fact.replicas.view())
        model(fact.partition).removed.erase(core::BrokerId{id});
}

void Invariants::on(const trace::Event&, const trace::ReassignmentEnded& fact) {
    PartitionModel& moved = model(fact.partition);
    const bool falls_short = std::cmp_less(fact.isr.count, moved.min_insync_replicas);
    for (const std::int32_t number : fact.removed.view()) {
        const core::BrokerId id{number};
        moved.removed.insert(id);
        moved.ever_removed.insert(id);
        if (moved.eligible.erase(id) > 0 && fact.canceled && falls_short) ++moved.canceled_copies;
    }
    // If only new replicas were in sync, canceling puts an old one into the ISR as it is.
    const auto was_in_sync = [&](std::int32_t id) {
        return moved.isr.contains(core::BrokerId{id});
    };
    if (fact.canceled && std::ranges::none_of(fact.isr.view(), was_in_sync))
        moved.is_led_uncleanly |= moved.unclean_elections || unclean_elections_;
    // The controller caps min.insync.replicas at the replicas of the topic's first partition
    // (ReplicationControlManager.getTopicEffectiveMinIsr).
    for (auto& [partition, other] : models_)
        if (partition == fact.partition ||
            (fact.partition.index == 0 && partition.topic == fact.partition.topic))
            other.min_insync_replicas =
                std::min<std::int32_t>(other.min_insync_replicas, fact.replicas.count);
}

bool Invariants::is_assigned(const PartitionModel& model, trace::Name node) const {
    return model.removed.empty() || !model.removed.contains(number_of_broker(names_.text(node)));
}

/// For a log that is gone. Returns false if no reassignment explains that.
bool Invariants::forget_if_removed(PartitionModel& model, trace::Name node) {
    if (!model.ever_removed.contains(number_of_broker(names_.text(node)))) return false;
    model.replicas.erase(node);
    return true;
}

}  // namespace brokerscope::sim
