#include "core/broker/handlers/coordinator_finder.h"

#include "core/broker/handlers/metadata_queries.h"
#include "core/group/group_coordinator.h"
#include "core/protocol/admin/create_topics.h"
#include "core/protocol/coordinator_partition.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int8_t key_type_group = 0;
constexpr std::int8_t key_type_transaction = 1;
constexpr std::int16_t first_version_of_many = 4;
constexpr std::int8_t key_type_share = 2;
constexpr std::int16_t first_version_with_share = 6;

}  // namespace

void CoordinatorFinder::handle(const Request& request) {
    const auto body = responder_.read<FindCoordinatorRequest>(request);
    if (!body) return;
    FindCoordinatorResponse response;
    const bool is_too_old =
        body->key_type == key_type_share && request.id.version < first_version_with_share;
    const std::int8_t key_type = is_too_old ? std::int8_t{-1} : body->key_type;
    if (request.id.version >= first_version_of_many) {
        for (const std::string& key : body->coordinator_keys)
            response.coordinators.push_back(find(key_type, key, request.id.listener));
    } else {
        FindCoordinatorResponse::Coordinator found = find(key_type, body->key, request.id.listener);
        response.error_code = found.error_code;
        response.error_message = std::move(found.error_message);
        response.node_id = found.node_id;
        response.host = std::move(found.host);
        response.port = found.port;
    }
    responder_.answer(request.id, response);
}

std::int32_t CoordinatorFinder::offsets_partitions() const {
    const TopicImage* topic = image_.find_topic(offsets_topic);
    return topic == nullptr ? options_.config.group.offsets_topic_num_partitions
                            : static_cast<std::int32_t>(topic->partitions.size());
}

std::int32_t CoordinatorFinder::transaction_state_partitions() const {
    const TopicImage* topic = image_.find_topic(transaction_state_topic);
    return topic == nullptr ? options_.config.transaction.state_log_num_partitions
                            : static_cast<std::int32_t>(topic->partitions.size());
}

FindCoordinatorResponse::Coordinator CoordinatorFinder::find(std::int8_t key_type,
                                                             const std::string& key,
                                                             std::string_view listener) {
    FindCoordinatorResponse::Coordinator found{.key = key, .node_id = -1, .port = -1};
    const bool is_for_transaction = key_type == key_type_transaction;
    // Its key is group:topic ID:partition.
    const bool is_for_share = key_type == key_type_share && options_.has_share_groups &&
                              std::ranges::count(key, ':') >= 2;
    if (key_type != key_type_group && !is_for_transaction && !is_for_share) {
        found.error_code = ErrorCode::invalid_request;
        return found;
    }
    found.error_code = ErrorCode::coordinator_not_available;
    const std::string_view name = is_for_transaction ? transaction_state_topic
                                  : is_for_share     ? share_state_topic
                                                     : offsets_topic;
    const TopicImage* topic = image_.find_topic(name);
    if (topic == nullptr) {
        make_topic(name);
        return found;
    }
    const auto partition = static_cast<std::size_t>(
        coordinator_partition(key, static_cast<std::int32_t>(topic->partitions.size())));
    const BrokerId leader = topic->partitions[partition].leader;
    const Endpoint* endpoint = live_endpoint(image_, leader, listener);
    if (endpoint == nullptr) return found;
    found.error_code = ErrorCode::none;
    found.node_id = leader.value;
    found.host = endpoint->host;
    found.port = endpoint->port;
    return found;
}

void CoordinatorFinder::make_topic(std::string_view name) {
    if (!making_.insert(name).second) return;
    CreateTopicsRequest request;
    auto& topic = request.topics.emplace_back();
    topic.name = std::string(name);
    if (name == offsets_topic) {
        const GroupConfig& config = options_.config.group;
        topic.num_partitions = config.offsets_topic_num_partitions;
        topic.replication_factor = config.offsets_topic_replication_factor;
        topic.configs = {{"cleanup.policy", "compact"},
                         {"compression.type", "producer"},
                         {"segment.bytes", fmt::format("{}", config.offsets_topic_segment_bytes)}};
    } else if (name == share_state_topic) {
        const ShareConfig& config = options_.config.group.share;
        topic.num_partitions = config.state_partitions;
        topic.replication_factor = config.state_replication_factor;
        topic.configs = {{"cleanup.policy", "delete"},
                         {"compression.type", "producer"},
                         {"min.insync.replicas", fmt::format("{}", config.state_min_isr)},
                         {"retention.ms", "-1"},
                         {"segment.bytes", fmt::format("{}", config.state_segment_bytes)}};
    } else {
        const TransactionConfig& config = options_.config.transaction;
        topic.num_partitions = config.state_log_num_partitions;
        topic.replication_factor = config.state_log_replication_factor;
        topic.configs = {{"cleanup.policy", "compact"},
                         {"compression.type", "uncompressed"},
                         {"min.insync.replicas", fmt::format("{}", config.state_log_min_isr)},
                         {"segment.bytes", fmt::format("{}", config.state_log_segment_bytes)},
                         {"unclean.leader.election.enable", "false"}};
    }
    // Whatever comes of it, the client asks again, and the metadata will tell.
    controller_.send<CreateTopicsRequest>(
        std::move(request),
        [this, name](const Answer<CreateTopicsResponse>&) { making_.erase(name); });
}

std::int32_t CoordinatorFinder::share_state_partitions() const {
    const TopicImage* topic = image_.find_topic(share_state_topic);
    return topic == nullptr ? options_.config.group.share.state_partitions
                            : static_cast<std::int32_t>(topic->partitions.size());
}

BrokerId CoordinatorFinder::share_coordinator(const std::string& key) {
    return BrokerId{find(key_type_share, key, client_listener).node_id};
}

}  // namespace brokerscope::core
