#pragma once
// What this broker tells others about the cluster, read from its metadata image.

#include "core/base/error_code.h"
#include "core/broker/listeners.h"
#include "core/broker/request.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/partitions/metadata.h"

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::core {

/// Where `broker` serves by `listener`; null if it is fenced, unknown or has none of this name.
const Endpoint* live_endpoint(const MetadataImage& image, BrokerId broker,
                              std::string_view listener = client_listener);

/// Null if the cluster has no such partition.
const PartitionRegistration* find_partition(const MetadataImage& image,
                                            const TopicPartition& partition);

/// What Metadata says of one topic. Errors: UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID,
/// INVALID_TOPIC.
MetadataResponse::MetadataResponseTopic describe_topic(
    const MetadataImage& image, const MetadataRequest::MetadataRequestTopic& asked);

/// Answers Metadata (KRaftMetadataCache.scala). `self` is told as the controller's address for
/// administration: any broker passes it on.
MetadataResponse describe_cluster(const MetadataImage& image, const MetadataRequest& request,
                                  const RequestId& id, BrokerId self,
                                  const std::string& cluster_id);

/// If `partition`, a part of Produce's or Fetch's `response`, refuses because the client believes
/// in an old leader: adds who leads now, and where it is (KIP-951).
template <class Response, class Partition>
void tell_leader(const MetadataImage& image, const PartitionRegistration& registration,
                 std::string_view listener, Response& response, Partition& partition) {
    const bool is_stale = partition.error_code == ErrorCode::not_leader_or_follower ||
                          partition.error_code == ErrorCode::fenced_leader_epoch;
    if (!is_stale) return;
    partition.current_leader = {.leader_id = registration.leader.value,
                                .leader_epoch = registration.leader_epoch.value};
    const Endpoint* endpoint = live_endpoint(image, registration.leader, listener);
    if (endpoint == nullptr) return;
    for (const auto& node : response.node_endpoints)
        if (node.node_id == registration.leader.value) return;
    const BrokerRegistration* broker = image.find_broker(registration.leader);
    response.node_endpoints.push_back({.node_id = registration.leader.value,
                                       .host = endpoint->host,
                                       .port = endpoint->port,
                                       .rack = broker->rack});
}

}  // namespace brokerscope::core
