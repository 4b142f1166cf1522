// Authorization of the requests that describe, create and delete topics (KafkaApis.scala,
// ControllerApis.scala, DescribeTopicPartitionsRequestHandler.java).

#include "core/authorizer/rules.h"
#include "core/metadata/identifiers.h"

namespace brokerscope::core {

namespace {

constexpr std::int16_t first_metadata_version_with_ids = 12;

using TopicToDescribe = MetadataRequest::MetadataRequestTopic;

bool has_id(const TopicToDescribe& topic) { return !topic.topic_id.is_zero() || !topic.name; }

/// The error repeats the name or the ID, and never reveals the other.
bool is_hidden(const Screen<MetadataRequest>& screen, const TopicToDescribe& topic,
               MetadataResponse::MetadataResponseTopic& result) {
    const Access& access = screen.rights.access;
    result = {.error_code = ErrorCode::topic_authorization_failed, .topic_id = topic.topic_id};
    if (has_id(topic)) {
        const TopicImage* known = access.image().find_topic(topic.topic_id);
        return known != nullptr && !screen.rights.on_topic(known->name);
    }
    const std::string& name = result.name.emplace(topic.name.value_or(""));
    if (!screen.rights.on_topic(name)) return true;
    result.is_internal = is_internal_topic(name);
    return screen.body.allow_auto_topic_creation && screen.config.auto_create_topics_enable &&
           access.image().find_topic(name) == nullptr &&
           !access.allows_on_cluster(AclOperation::create) &&
           !access.allows(AclOperation::create, ResourceType::topic, name);
}

void narrow_operations(const Rights& rights, auto& topics) {
    for (auto& topic : topics)
        rights.access.narrow(topic.topic_authorized_operations, ResourceType::topic,
                             topic.name.value_or(""));
}

/// Only a peer that may describe the topic learns whether it exists, or what its name is.
bool is_kept(const Rights& rights, const DeleteTopicsRequest::DeleteTopicState& topic,
             DeleteTopicsResponse::DeletableTopicResult& result) {
    result = {topic.name, topic.topic_id, ErrorCode::topic_authorization_failed,
              authorization_failed};
    const MetadataImage& image = rights.access.image();
    const TopicImage* known =
        topic.name ? image.find_topic(*topic.name) : image.find_topic(topic.topic_id);
    if (topic.name.has_value() != topic.topic_id.is_zero()) {
        result.error_code = ErrorCode::invalid_request;
        result.error_message = "Specify either the name or the ID of a topic.";
        return true;
    }
    if (!topic.name && known == nullptr) {
        result.error_code = ErrorCode::unknown_topic_id;
        result.error_message = "No topic has this ID.";
        return true;
    }
    const std::string name = known != nullptr ? known->name : topic.name.value_or("");
    const bool may_describe =
        rights.access.allows(AclOperation::describe, ResourceType::topic, name);
    if (rights.on_topic(name) && (may_describe || !topic.name)) return false;
    if (may_describe) result.name = name;
    if (may_describe && known == nullptr)
        result = {name, {}, ErrorCode::unknown_topic_or_partition, "No topic has this name."};
    return true;
}

}  // namespace

void authorize(Screen<MetadataRequest>& screen) {
    auto& topics = screen.body.topics;
    // The handler rejects this request without looking anything up.
    if (topics && screen.version < first_metadata_version_with_ids &&
        std::ranges::any_of(*topics, has_id))
        return;
    screen.amend([](const Rights& rights, MetadataResponse& response) {
        std::erase_if(response.topics, [&](const auto& topic) {
            return topic.name && !rights.on_topic(*topic.name);
        });
        narrow_operations(rights, response.topics);
        rights.access.narrow(response.cluster_authorized_operations, ResourceType::cluster,
                             cluster_resource_name);
    });
    if (!topics || topics->empty()) return;
    screen.take_out(*topics, &MetadataResponse::topics, [&](const auto& topic, auto& result) {
        return is_hidden(screen, topic, result);
    });
    // In version 0, the handler takes an empty list for all topics.
    if (topics->empty())
        screen.amendments.emplace(screen.amendments.begin(),
                                  [](MetadataResponse& response) { response.topics.clear(); });
}

/// The handler gets a list of names, so that neither a page nor its cursor has a hidden topic.
void authorize(Screen<DescribeTopicPartitionsRequest>& screen) {
    auto& topics = screen.body.topics;
    auto& cursor = screen.body.cursor;
    const std::string first = cursor ? cursor->topic_name : "";
    const auto is_first = [&](const auto& topic) { return topic.name == first; };
    // The handler rejects this request without looking anything up.
    if (cursor && (cursor->partition_index < 0 ||
                   (!topics.empty() && std::ranges::none_of(topics, is_first))))
        return;
    screen.is_changed = true;
    if (topics.empty())
        for (const auto& [name, id] : screen.rights.access.image().topic_ids())
            if (screen.rights.on_topic(name)) topics.push_back({name});
    screen.rights.access.forget_denial();
    std::erase_if(topics, [&](const auto& topic) { return topic.name < first; });
    screen.amend([](const Rights& rights, DescribeTopicPartitionsResponse& response) {
        narrow_operations(rights, response.topics);
    });
    screen.take_out(screen.body.topics, &DescribeTopicPartitionsResponse::topics,
                    [&](const auto& topic, auto& result) {
                        result = {ErrorCode::topic_authorization_failed, topic.name};
                        return !screen.rights.on_topic(topic.name);
                    });
    if (std::ranges::none_of(topics, is_first)) cursor.reset();
    if (topics.empty()) screen.deny({});
}

void authorize(Screen<CreateTopicsRequest>& screen) {
    screen.amend([](const Rights& rights, CreateTopicsResponse& response) {
        for (auto& topic : response.topics) {
            if (topic.error_code != ErrorCode::none ||
                rights.access.allows(AclOperation::describe_configs, ResourceType::topic,
                                     topic.name))
                continue;
            topic.topic_config_error_code = ErrorCode::topic_authorization_failed;
            topic.num_partitions = -1;
            topic.replication_factor = -1;
            topic.configs.emplace();
        }
    });
    if (screen.rights.on_cluster()) return;
    screen.take_out(
        screen.body.topics, &CreateTopicsResponse::topics, [&](const auto& topic, auto& result) {
            result = {topic.name, {}, ErrorCode::topic_authorization_failed, authorization_failed};
            result.configs.emplace();
            return !screen.rights.on_topic(topic.name);
        });
}

void authorize(Screen<CreatePartitionsRequest>& screen) {
    screen.take_out(screen.body.topics, &CreatePartitionsResponse::results,
                    [&](const auto& topic, auto& result) {
                        result = {topic.name, ErrorCode::topic_authorization_failed};
                        return !screen.rights.on_topic(topic.name);
                    });
}

void authorize(Screen<DeleteTopicsRequest>& screen) {
    if (screen.rights.on_cluster()) return;
    screen.take_out(
        screen.body.topic_names, &DeleteTopicsResponse::responses,
        [&](const auto& name, auto& result) { return is_kept(screen.rights, {name, {}}, result); });
    screen.take_out(
        screen.body.topics, &DeleteTopicsResponse::responses,
        [&](const auto& topic, auto& result) { return is_kept(screen.rights, topic, result); });
}

}  // namespace brokerscope::core
