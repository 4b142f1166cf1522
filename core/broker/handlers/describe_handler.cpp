#include "core/broker/handlers/describe_handler.h"

#include "core/broker/handlers/authorized_operations.h"
#include "core/broker/handlers/config_queries.h"
#include "core/broker/handlers/metadata_queries.h"
#include "core/metadata/identifiers.h"
#include "core/metadata/record_values.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int8_t brokers_endpoint = 1;
constexpr std::int8_t controllers_endpoint = 2;
/// max.request.partition.size.limit
constexpr std::int32_t partitions_max = 2'000;

using DescribedTopic = DescribeTopicPartitionsResponse::DescribeTopicPartitionsResponseTopic;
using PartitionDetails = DescribedTopic::DescribeTopicPartitionsResponsePartition;

PartitionDetails details(const MetadataResponse::MetadataResponsePartition& told,
                         const PartitionRegistration& known) {
    return {.partition_index = told.partition_index,
            .leader_id = told.leader_id,
            .leader_epoch = told.leader_epoch,
            .replica_nodes = told.replica_nodes,
            .isr_nodes = told.isr_nodes,
            .eligible_leader_replicas = wire_ids(known.elr),
            .last_known_elr = wire_ids(known.last_known_elr),
            .offline_replicas = told.offline_replicas};
}

}  // namespace

bool DescribeHandler::handle(const Request& request) {
    switch (request.id.api) {  // NOLINT: the rest describes nothing
        case ApiKey::describe_cluster: answer<DescribeClusterRequest>(request); return true;
        case ApiKey::describe_configs: answer<DescribeConfigsRequest>(request); return true;
        case ApiKey::describe_log_dirs: answer<DescribeLogDirsRequest>(request); return true;
        case ApiKey::describe_topic_partitions:
            answer<DescribeTopicPartitionsRequest>(request);
            return true;
        case ApiKey::list_config_resources:
            if (const auto body = responder_.read<ListConfigResourcesRequest>(request))
                responder_.answer(request.id,
                                  list_config_resources(image_, *body, request.id.version));
            return true;
        default: return false;
    }
}

template <class Body>
void DescribeHandler::answer(const Request& request) {
    if (const auto body = responder_.read<Body>(request))
        responder_.answer(request.id, describe(*body, request.id));
}

DescribeClusterResponse DescribeHandler::describe(const DescribeClusterRequest& body,
                                                  const RequestId& id) {
    DescribeClusterResponse response;
    if (body.endpoint_type != brokers_endpoint) {
        const bool is_known = body.endpoint_type == controllers_endpoint;
        response.error_code = !is_known         ? ErrorCode::unsupported_endpoint_type
                              : id.version == 0 ? ErrorCode::invalid_request
                                                : ErrorCode::mismatched_endpoint_type;
        response.error_message = fmt::format(
            "This is a broker, and endpoints of type {} are asked for", body.endpoint_type);
        return response;
    }
    MetadataRequest no_topics;
    no_topics.topics.emplace();
    const RequestId asked{.api = ApiKey::metadata, .version = 1, .listener = id.listener};
    const MetadataResponse told =
        describe_cluster(image_, no_topics, asked, options_.id, options_.cluster_id);
    response.cluster_id = options_.cluster_id;
    response.controller_id = told.controller_id;
    for (const auto& broker : told.brokers)
        response.brokers.push_back({broker.node_id, broker.host, broker.port, broker.rack});
    if (body.include_fenced_brokers)
        for (const auto& [number, broker] : image_.brokers())
            if (const Endpoint* endpoint = broker.endpoint(id.listener);
                broker.fenced && endpoint != nullptr)
                response.brokers.push_back(
                    {number.value, endpoint->host, endpoint->port, broker.rack, true});
    if (body.include_cluster_authorized_operations)
        response.cluster_authorized_operations = all_of_cluster;
    return response;
}

DescribeConfigsResponse DescribeHandler::describe(const DescribeConfigsRequest& body,
                                                  const RequestId&) {
    DescribeConfigsResponse response;
    for (const auto& resource : body.resources)
        response.results.push_back(
            describe_configs(image_, options_, resource, body.include_synonyms));
    return response;
}

DescribeTopicPartitionsResponse DescribeHandler::describe(
    const DescribeTopicPartitionsRequest& body, const RequestId&) {
    DescribeTopicPartitionsResponse response;
    const bool all = body.topics.empty();
    const std::string first = body.cursor ? body.cursor->topic_name : "";
    std::set<std::string> names;
    for (const auto& topic : body.topics) names.insert(topic.name);
    if (body.cursor && (body.cursor->partition_index < 0 || (!all && !names.contains(first)))) {
        for (const std::string& name : names)
            response.topics.push_back({.error_code = ErrorCode::invalid_request, .name = name});
        return response;
    }
    if (all)
        for (const auto& [name, id] : image_.topic_ids()) names.insert(name);
    auto room =
        static_cast<std::size_t>(std::clamp(body.response_partition_limit, 1, partitions_max));
    for (auto name = names.lower_bound(first); name != names.end(); ++name) {
        if (room == 0) {
            response.next_cursor = {*name, 0};
            break;
        }
        const auto topic = describe_topic(image_, {.topic_id = {}, .name = *name});
        DescribedTopic& described = response.topics.emplace_back();
        described.error_code = topic.error_code;
        described.name = *name;
        described.topic_id = topic.topic_id;
        described.is_internal = is_internal_topic(*name);
        described.topic_authorized_operations = all_of_topic;
        const TopicImage* known = image_.find_topic(*name);
        if (known == nullptr) continue;
        const bool continues = body.cursor && *name == first;
        auto at = static_cast<std::size_t>(continues ? body.cursor->partition_index : 0);
        for (; at < topic.partitions.size() && room > 0; ++at, --room)
            described.partitions.push_back(details(topic.partitions[at], known->partitions[at]));
        if (at >= topic.partitions.size()) continue;
        response.next_cursor = {*name, static_cast<std::int32_t>(at)};
        break;
    }
    return response;
}

DescribeLogDirsResponse DescribeHandler::describe(const DescribeLogDirsRequest& body,
                                                  const RequestId&) {
    const auto is_asked = [&](const TopicPartition& partition) {
        if (!body.topics) return true;
        return std::ranges::any_of(*body.topics, [&](const auto& topic) {
            return topic.topic == partition.topic &&
                   std::ranges::find(topic.partitions, partition.partition) !=
                       topic.partitions.end();
        });
    };
    DescribeLogDirsResponse response;
    const std::vector<Uuid> online = logs_.online();
    for (const LogDirectory& directory : directories_) {
        auto& described = response.results.emplace_back();
        described.log_dir = "/" + directory.path;
        if (std::ranges::find(online, directory.id) == online.end()) {
            described.error_code = ErrorCode::kafka_storage_error;
            continue;
        }
        for (const Log* log : logs_.logs()) {
            const TopicPartition& name = log->partition();
            if (!is_asked(name) || logs_.directory_of(name).id != directory.id) continue;
            const auto same = [&](const auto& topic) { return topic.name == name.topic; };
            auto topic = std::ranges::find_if(described.topics, same);
            if (topic == described.topics.end()) {
                described.topics.push_back({.name = name.topic});
                topic = std::prev(described.topics.end());
            }
            topic->partitions.push_back(
                {.partition_index = name.partition, .partition_size = log->size_bytes()});
        }
    }
    return response;
}

}  // namespace brokerscope::core
