#pragma once
// The parts of a broker that its share groups use. All of them outlive their users.

#include "core/broker/broker.h"
#include "core/broker/handlers/coordinator_finder.h"
#include "core/broker/handlers/metadata_queries.h"
#include "core/broker/replicas/replica_manager.h"
#include "core/broker/request.h"
#include "core/group/group_coordinator.h"

namespace brokerscope::core {

/// KafkaApis.isMemberIdValid
inline constexpr std::size_t share_member_id_max = 36;

struct ShareContext {
    Env& env;
    const BrokerOptions& options;
    const MetadataImage& image;
    ReplicaManager& replicas;
    GroupCoordinator& groups;
    CoordinatorFinder& finder;
    NetworkClient& client;  ///< for requests to other brokers
    Responder& responder;

    const ShareConfig& config() const { return options.config.group.share; }
    ShareSettings settings_of(std::string_view group) const {
        return config().of_group(image.group_config(group));
    }
    /// Null if the cluster has no such partition.
    const PartitionRegistration* find(const Uuid& topic_id, std::int32_t partition) const {
        const TopicImage* topic = image.find_topic(topic_id);
        return topic == nullptr ? nullptr : find_partition(image, {topic->name, partition});
    }
};

}  // namespace brokerscope::core
