#include "core/broker/replicas/replica_selector.h"

#include <tuple>

namespace brokerscope::core {

BrokerId select_follower(const Partition& partition, const MetadataImage& image,
                         std::string_view rack, Offset offset) {
    const auto is_in_rack = [&](BrokerId id) {
        const BrokerRegistration* broker = image.find_broker(id);
        return broker != nullptr && !broker->fenced && broker->rack == rack;
    };
    if (!partition.is_leader() || is_in_rack(partition.leader())) return no_broker;
    const auto rank = [](const FollowerProgress& follower) {
        return std::tuple(follower.log_end_offset, follower.last_caught_up, follower.id);
    };
    const FollowerProgress* best = nullptr;
    for (const FollowerProgress& follower : partition.followers()) {
        const bool has_offset =
            follower.log_start_offset <= offset && offset <= follower.log_end_offset;
        if (has_offset && partition.isr().contains(follower.id) && is_in_rack(follower.id) &&
            (best == nullptr || rank(follower) > rank(*best)))
            best = &follower;
    }
    return best != nullptr ? best->id : no_broker;
}

}  // namespace brokerscope::core
