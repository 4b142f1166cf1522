#include "core/broker/handlers/metadata_queries.h"

#include "core/broker/handlers/authorized_operations.h"
#include "core/metadata/identifiers.h"

#include <set>
#include <utility>

namespace brokerscope::core {

namespace {

/// Topics by name and by id appeared in different versions; before 13 only one of them is asked.
constexpr std::int16_t first_version_with_ids = 12;

bool is_alive(const MetadataImage& image, BrokerId broker) {
    return live_endpoint(image, broker) != nullptr;
}

MetadataResponse::MetadataResponsePartition describe_partition(
    const MetadataImage& image, std::int32_t index, const PartitionRegistration& registration) {
    MetadataResponse::MetadataResponsePartition partition{
        .partition_index = index,
        .leader_id = registration.leader.value,
        .leader_epoch = registration.leader_epoch.value};
    for (const BrokerId replica : registration.replicas) {
        partition.replica_nodes.push_back(replica.value);
        if (!is_alive(image, replica) || !image.is_online(registration, replica))
            partition.offline_replicas.push_back(replica.value);
    }
    for (const BrokerId member : registration.isr) partition.isr_nodes.push_back(member.value);
    if (!registration.has_leader() || !is_alive(image, registration.leader)) {
        partition.error_code = ErrorCode::leader_not_available;
        partition.leader_id = no_broker.value;
    }
    return partition;
}

MetadataResponse::MetadataResponseTopic describe_known(const MetadataImage& image,
                                                       const TopicImage& topic) {
    MetadataResponse::MetadataResponseTopic described{
        .name = topic.name, .topic_id = topic.id, .is_internal = is_internal_topic(topic.name)};
    described.partitions.reserve(topic.partitions.size());
    for (std::size_t i = 0; i < topic.partitions.size(); ++i)
        described.partitions.push_back(
            describe_partition(image, static_cast<std::int32_t>(i), topic.partitions[i]));
    return described;
}

/// Version 0 lists only live replicas (KRaftMetadataCache.getPartitionMetadata).
void omit_dead_replicas(const MetadataImage& image,
                        MetadataResponse::MetadataResponsePartition& partition) {
    const auto is_dead = [&](std::int32_t broker) { return !is_alive(image, BrokerId{broker}); };
    std::erase_if(partition.isr_nodes, is_dead);
    if (std::erase_if(partition.replica_nodes, is_dead) > 0 &&
        partition.error_code == ErrorCode::none)
        partition.error_code = ErrorCode::replica_not_available;
}

/// Kafka's Admin leaves an empty name beside an id.
bool is_by_id(const MetadataRequest::MetadataRequestTopic& asked) {
    return !asked.topic_id.is_zero() || !asked.name;
}

/// Versions 10 and 11 have a place for ids, and no answer to them
/// (KafkaApis.handleTopicMetadataRequest).
MetadataResponse refuse_ids(const std::vector<MetadataRequest::MetadataRequestTopic>& topics) {
    MetadataResponse response;
    for (const auto& asked : topics)
        response.topics.push_back({.error_code = ErrorCode::invalid_request,
                                   .name = asked.name.value_or(""),
                                   .topic_id = asked.topic_id});
    return response;
}

}  // namespace

MetadataResponse::MetadataResponseTopic describe_topic(
    const MetadataImage& image, const MetadataRequest::MetadataRequestTopic& asked) {
    if (is_by_id(asked)) {
        if (const TopicImage* topic = image.find_topic(asked.topic_id))
            return describe_known(image, *topic);
        return {.error_code = ErrorCode::unknown_topic_id, .topic_id = asked.topic_id};
    }
    if (const TopicImage* topic = image.find_topic(*asked.name))
        return describe_known(image, *topic);
    return {.error_code = is_legal_topic_name(*asked.name) ? ErrorCode::unknown_topic_or_partition
                                                           : ErrorCode::invalid_topic,
            .name = asked.name};
}

const Endpoint* live_endpoint(const MetadataImage& image, BrokerId broker,
                              std::string_view listener) {
    const BrokerRegistration* registration = image.find_broker(broker);
    if (registration == nullptr || registration->fenced) return nullptr;
    return registration->endpoint(listener);
}

MetadataResponse describe_cluster(const MetadataImage& image, const MetadataRequest& request,
                                  const RequestId& id, BrokerId self,
                                  const std::string& cluster_id) {
    if (id.version < first_version_with_ids && request.topics &&
        std::ranges::any_of(*request.topics, is_by_id))
        return refuse_ids(*request.topics);
    MetadataResponse response{.cluster_id = cluster_id};
    for (const auto& [broker, registration] : image.brokers()) {
        const Endpoint* endpoint = live_endpoint(image, broker, id.listener);
        if (endpoint == nullptr) continue;
        response.brokers.push_back({.node_id = broker.value,
                                    .host = endpoint->host,
                                    .port = endpoint->port,
                                    .rack = registration.rack});
    }
    if (is_alive(image, self))
        response.controller_id = self.value;
    else if (!response.brokers.empty())
        response.controller_id = response.brokers.front().node_id;

    if (request.include_cluster_authorized_operations)
        response.cluster_authorized_operations = all_of_cluster;

    if (!request.topics || (id.version == 0 && request.topics->empty())) {
        for (const auto& [name, topic] : image.topic_ids())
            response.topics.push_back(describe_known(image, *image.find_topic(topic)));
    } else {
        std::set<std::pair<Uuid, std::optional<std::string>>> seen;
        for (const auto& asked : *request.topics)
            if (seen.emplace(asked.topic_id, asked.name).second)
                response.topics.push_back(describe_topic(image, asked));
    }
    if (id.version == 0)
        for (auto& topic : response.topics)
            for (auto& partition : topic.partitions) omit_dead_replicas(image, partition);
    if (request.include_topic_authorized_operations)
        for (auto& topic : response.topics)
            if (topic.name) topic.topic_authorized_operations = all_of_topic;
    return response;
}

const PartitionRegistration* find_partition(const MetadataImage& image,
                                            const TopicPartition& partition) {
    const TopicImage* topic = image.find_topic(partition.topic);
    const auto index = static_cast<std::size_t>(partition.partition);
    return topic != nullptr && index < topic->partitions.size() ? &topic->partitions[index]
                                                                : nullptr;
}

}  // namespace brokerscope::core
