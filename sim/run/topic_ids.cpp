#include "sim/run/topic_ids.h"

#include "core/broker/broker.h"
#include "core/metadata/metadata_image.h"
#include "sim/run/process_of.h"

namespace brokerscope::sim {

std::string topic_with_id(const World& world, const scenario::Cluster& cluster,
                          const core::Uuid& id) {
    for (const scenario::Broker& node : cluster.brokers) {
        const auto* broker = process_of<core::Broker>(world, world.node(node.id));
        if (broker == nullptr) continue;
        if (const auto* topic = broker->image().find_topic(id)) return topic->name;
    }
    return {};
}

}  // namespace brokerscope::sim
