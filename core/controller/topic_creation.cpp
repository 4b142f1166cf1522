#include "core/controller/topic_creation.h"

#include "core/base/assert.h"
#include "core/config/config_sources.h"
#include "core/controller/placement.h"
#include "core/metadata/record_values.h"
#include "core/trace/field_types.h"

#include <fmt/format.h>

#include <algorithm>
#include <expected>
#include <map>
#include <set>
#include <utility>

namespace brokerscope::core {

namespace {

using Topic = CreateTopicsRequest::CreatableTopic;
using Result = CreateTopicsResponse::CreatableTopicResult;

/// Most records that one request may make (QuorumController.MAX_RECORDS_PER_USER_OP).
constexpr std::int32_t records_max = 10'000;
/// Most partitions that it may ask for (ReplicationControlManager.MAX_PARTITIONS_PER_BATCH).
constexpr std::int32_t partitions_max = 10'000;

struct CreationRefusal {
    ErrorCode error = ErrorCode::none;
    std::string why;
};
template <class T>
using Decided = std::expected<T, CreationRefusal>;

std::unexpected<CreationRefusal> refuse(ErrorCode error, std::string why) {
    return std::unexpected(CreationRefusal{error, std::move(why)});
}

/// Names that differ only in `.` and `_` would meet in metric names.
std::string without_dots(std::string name) {
    std::replace(name.begin(), name.end(), '.', '_');
    return name;
}

Decided<void> check_name(const MetadataImage& image, const Topic& topic) {
    if (topic.name == "__cluster_metadata")
        return refuse(ErrorCode::invalid_request, "creation of this internal topic is prohibited");
    if (!is_legal_topic_name(topic.name))
        return refuse(ErrorCode::invalid_topic,
                      fmt::format("'{}' is no legal topic name", topic.name));
    if (image.find_topic(topic.name) != nullptr)
        return refuse(ErrorCode::topic_already_exists,
                      fmt::format("Topic '{}' already exists.", topic.name));
    if (topic.name.find_first_of("._") == std::string::npos) return {};
    for (const auto& [name, id] : image.topic_ids())
        if (without_dots(name) == without_dots(topic.name))
            return refuse(ErrorCode::invalid_topic,
                          fmt::format("Topic '{}' collides with '{}'", topic.name, name));
    return {};
}

/// `added` has the topics that the same request creates.
Decided<void> check_case(const MetadataImage& image, const MetadataRecords& added,
                         const std::string& wanted) {
    const auto lowercase = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
    std::string twin;
    const auto compare = [&](const std::string& name) {
        if (name != wanted && std::ranges::equal(name, wanted, {}, lowercase, lowercase))
            twin = name;
    };
    for (const auto& [name, id] : image.topic_ids()) compare(name);
    for (const MetadataRecord& record : added)
        if (const auto* topic = std::get_if<TopicRecord>(&record)) compare(topic->name);
    if (twin.empty()) return {};
    return refuse(ErrorCode::invalid_topic,
                  fmt::format("Topic '{}' collides with '{}', because the file system ignores case",
                              wanted, twin));
}

/// Replicas as a person wrote them: brokers that there are, each once.
Decided<Replicas> take_replicas(const MetadataImage& image, const std::vector<std::int32_t>& ids) {
    Replicas replicas = replicas_of(ids);
    const std::set<BrokerId> distinct(replicas.begin(), replicas.end());
    if (replicas.empty() || distinct.size() != replicas.size())
        return refuse(ErrorCode::invalid_replica_assignment,
                      "an assignment is empty or names a broker twice");
    for (const BrokerId broker : replicas)
        if (image.find_broker(broker) == nullptr)
            return refuse(ErrorCode::invalid_replica_assignment,
                          fmt::format("broker {} is not registered", broker.value));
    return replicas;
}

Decided<std::vector<Replicas>> take_assignment(const MetadataImage& image, const Topic& topic) {
    if (topic.replication_factor != -1 || topic.num_partitions != -1)
        return refuse(ErrorCode::invalid_request,
                      "with an assignment, counts of partitions and replicas must be -1");
    std::map<std::int32_t, Replicas> assigned;
    for (const auto& assignment : topic.assignments) {
        const auto replicas = take_replicas(image, assignment.broker_ids);
        if (!replicas) return std::unexpected(replicas.error());
        if (!assigned.empty() && assigned.begin()->second.size() != replicas->size())
            return refuse(ErrorCode::invalid_replica_assignment,
                          "partitions with different numbers of replicas");
        if (!assigned.emplace(assignment.partition_index, *replicas).second)
            return refuse(ErrorCode::invalid_replica_assignment,
                          fmt::format("partition {} twice", assignment.partition_index));
    }
    std::vector<Replicas> partitions;
    for (const auto& [partition, replicas] : assigned) {
        if (partition != std::ssize(partitions))
            return refuse(ErrorCode::invalid_replica_assignment,
                          "partitions must be numbered from 0 without a gap");
        partitions.push_back(replicas);
    }
    return partitions;
}

Decided<std::vector<Replicas>> place_anywhere(const MetadataImage& image, std::int32_t partitions,
                                              std::int32_t factor, RandomStream& placement) {
    std::vector<UsableBroker> usable;
    for (const auto& [id, broker] : image.brokers())
        // Who has left, or was lost on its way out, comes back (BrokerHeartbeatManager.touch).
        if (broker.fenced || !broker.in_controlled_shutdown)
            usable.push_back({id, broker.rack, broker.fenced});
    auto placed = place_replicas(usable, partitions, factor, placement);
    if (!placed) return refuse(ErrorCode::invalid_replication_factor, std::move(placed.error()));
    return std::move(*placed);
}

std::int32_t partitions_of(const TopicCreator& creator, const Topic& topic) {
    if (!topic.assignments.empty()) return static_cast<std::int32_t>(topic.assignments.size());
    return topic.num_partitions == -1 ? creator.default_partitions : topic.num_partitions;
}

Decided<std::vector<Replicas>> place(const TopicCreator& creator, const Topic& topic) {
    const std::int32_t factor = topic.replication_factor == -1 ? creator.default_replication_factor
                                                               : topic.replication_factor;
    const std::int32_t partitions = partitions_of(creator, topic);
    if (factor <= 0)
        return refuse(ErrorCode::invalid_replication_factor,
                      "Replication factor must be larger than 0, or -1 for the default.");
    if (partitions <= 0)
        return refuse(ErrorCode::invalid_partitions,
                      fmt::format("{} is no possible number of partitions", partitions));
    return place_anywhere(creator.image, partitions, factor, creator.placement);
}

Decided<std::vector<PartitionRegistration>> register_partitions(const MetadataImage& image,
                                                                const std::vector<Replicas>& placed,
                                                                bool by_hand) {
    const ErrorCode wrong =
        by_hand ? ErrorCode::invalid_replica_assignment : ErrorCode::invalid_replication_factor;
    std::vector<PartitionRegistration> partitions;
    for (const Replicas& replicas : placed) {
        if (replicas.size() > trace::BrokerList::capacity)
            return refuse(wrong, fmt::format("more than {} replicas are not supported",
                                             trace::BrokerList::capacity));
        PartitionRegistration& partition = partitions.emplace_back();
        partition.replicas = replicas;
        for (const BrokerId broker : replicas)
            if (image.is_active(broker)) partition.isr.push_back(broker);
        if (partition.isr.empty())
            return refuse(wrong, "all brokers of a partition are fenced or shutting down");
        partition.leader = partition.isr.front();
        for (const BrokerId broker : replicas)
            partition.directories.push_back(image.default_directory(broker));
    }
    return partitions;
}

/// Together with the defaults: a topic's own value may contradict one of them (LogConfig.validate).
Decided<void> check_configs(const TopicCreator& creator, const Topic& topic) {
    TopicConfig probe = resolve_topic_config(creator.defaults, creator.image.default_config(), {});
    for (const auto& config : topic.configs) {
        if (!config.value)
            return refuse(ErrorCode::invalid_config,
                          fmt::format("Null value not supported for '{}'", config.name));
        // The brokers' own topics bear all that Kafka gives them, modelled or not.
        if (is_internal_topic(topic.name) && find_config(ConfigRole::topic, config.name) != nullptr)
            continue;
        if (auto applied = probe.apply(config.name, *config.value); !applied)
            return refuse(ErrorCode::invalid_config, std::move(applied.error()));
    }
    if (auto possible = probe.check(); !possible)
        return refuse(ErrorCode::invalid_config, std::move(possible.error()));
    return {};
}

/// ConfigurationControlManager.computeEffectiveTopicConfigs
std::vector<CreateTopicsResponse::CreatableTopicConfigs> effective_configs(
    const TopicCreator& creator, const Topic& topic) {
    ConfigMap own;
    for (const auto& config : topic.configs) own.emplace(config.name, config.value.value_or(""));
    const ConfigMap nothing_set;
    const BrokerSettings brokers{creator.image.default_config(),
                                 creator.settings != nullptr ? *creator.settings : nothing_set};
    std::vector<CreateTopicsResponse::CreatableTopicConfigs> configs;
    for (const ConfigKey& key : config_table(ConfigRole::topic)) {
        const SaidConfig said = sources_of_topic(key, own, brokers).front();
        configs.push_back({.name = std::string(key.name),
                           .value = value_for_topic(key, said),
                           .config_source = static_cast<std::int8_t>(said.source)});
    }
    return configs;
}

Decided<Result> create_topic(const TopicCreator& creator, const Topic& topic,
                             MetadataRecords& records) {
    if (auto legal = check_name(creator.image, topic); !legal)
        return std::unexpected(legal.error());
    if (auto legal = check_configs(creator, topic); !legal) return std::unexpected(legal.error());
    const bool by_hand = !topic.assignments.empty();
    const auto placed = by_hand ? take_assignment(creator.image, topic) : place(creator, topic);
    if (!placed) return std::unexpected(placed.error());
    const auto partitions = register_partitions(creator.image, *placed, by_hand);
    if (!partitions) return std::unexpected(partitions.error());

    Result result;
    result.name = topic.name;
    result.topic_id = draw_uuid(creator.ids);
    result.num_partitions = static_cast<std::int32_t>(partitions->size());
    result.replication_factor = static_cast<std::int16_t>(placed->front().size());
    result.configs = effective_configs(creator, topic);
    records.emplace_back(TopicRecord{topic.name, result.topic_id});
    for (const auto& config : topic.configs)
        records.emplace_back(ConfigRecord{topic_resource, topic.name, config.name, config.value});
    std::int32_t number = 0;
    for (const PartitionRegistration& partition : *partitions)
        records.emplace_back(record_of(result.topic_id, number++, partition));
    return result;
}

/// A request that is too large makes none of its topics (KAFKA-17870).
CreateTopicsResponse refuse_all(const CreateTopicsRequest& request, std::string_view why) {
    CreateTopicsResponse response;
    for (const Topic& topic : request.topics)
        response.topics.push_back({.name = topic.name,
                                   .error_code = ErrorCode::policy_violation,
                                   .error_message = std::string(why),
                                   .configs = decltype(Result::configs)(std::in_place)});
    return response;
}

using Growth = CreatePartitionsRequest::CreatePartitionsTopic;

/// Where the new partitions of a topic go: as asked, or where the controller likes.
Decided<std::vector<Replicas>> place_growth(const MetadataImage& image, const Growth& wanted,
                                            const TopicImage& topic, RandomStream& placement) {
    const auto added = static_cast<std::size_t>(wanted.count) - topic.partitions.size();
    const std::size_t factor = topic.partitions.front().replicas.size();
    if (!wanted.assignments)
        return place_anywhere(image, static_cast<std::int32_t>(added),
                              static_cast<std::int32_t>(factor), placement);
    if (wanted.assignments->size() != added)
        return refuse(ErrorCode::invalid_replica_assignment,
                      fmt::format("{} partitions are to be added, and {} are assigned", added,
                                  wanted.assignments->size()));
    std::vector<Replicas> placed;
    for (const auto& assignment : *wanted.assignments) {
        auto replicas = take_replicas(image, assignment.broker_ids);
        if (!replicas) return std::unexpected(replicas.error());
        if (replicas->size() != factor)
            return refuse(ErrorCode::invalid_replica_assignment,
                          fmt::format("{} replicas, and the topic's partitions have {}",
                                      replicas->size(), factor));
        placed.push_back(std::move(*replicas));
    }
    return placed;
}

Decided<void> grow_topic(const MetadataImage& image, const Growth& wanted, RandomStream& placement,
                         MetadataRecords& records) {
    const TopicImage* topic = image.find_topic(wanted.name);
    if (topic == nullptr) return refuse(ErrorCode::unknown_topic_or_partition, "");
    ASSERT(!topic->partitions.empty());
    const std::int64_t before = std::ssize(topic->partitions);
    if (wanted.count <= before)
        return refuse(ErrorCode::invalid_partitions,
                      fmt::format("The topic {} currently has {} partition(s); {} would not be an "
                                  "increase.",
                                  wanted.name, before, wanted.count));
    if (wanted.count - before + std::ssize(records) > records_max)
        return refuse(ErrorCode::invalid_partitions,
                      fmt::format("one request adds at most {} partitions", records_max));
    const auto placed = place_growth(image, wanted, *topic, placement);
    if (!placed) return std::unexpected(placed.error());
    const auto partitions = register_partitions(image, *placed, wanted.assignments.has_value());
    if (!partitions) return std::unexpected(partitions.error());
    auto number = static_cast<std::int32_t>(before);
    for (const PartitionRegistration& partition : *partitions)
        records.emplace_back(record_of(topic->id, number++, partition));
    return {};
}

}  // namespace

CreateTopicsResponse create_topics(const TopicCreator& creator, const CreateTopicsRequest& request,
                                   MetadataRecords& records) {
    std::map<std::string_view, int> named;
    std::int64_t partitions = 0;
    for (const Topic& topic : request.topics) {
        ++named[topic.name];
        partitions += std::max(0, partitions_of(creator, topic));
    }
    if (partitions > partitions_max)
        return refuse_all(request, "Excessively large number of partitions per request.");
    CreateTopicsResponse response;
    MetadataRecords added;
    for (const Topic& topic : request.topics) {
        // One that is named several times has one answer.
        const int times = std::exchange(named[topic.name], 0);
        if (times == 0) continue;
        Decided<Result> made = refuse(ErrorCode::invalid_request, "Duplicate topic name.");
        const Decided<void> is_distinct =
            creator.ignores_case ? check_case(creator.image, added, topic.name) : Decided<void>{};
        if (!is_distinct)
            made = std::unexpected(is_distinct.error());
        else if (times == 1)
            made = create_topic(creator, topic, added);
        if (std::ssize(added) > records_max)
            return refuse_all(request, "Unable to perform excessively large batch operation.");
        if (!made) {
            Result& refused = response.topics.emplace_back();
            refused.name = topic.name;
            refused.error_code = made.error().error;
            refused.error_message = made.error().why;
            refused.configs.emplace();
            continue;
        }
        response.topics.push_back(std::move(*made));
    }
    if (!request.validate_only) records.insert(records.end(), added.begin(), added.end());
    return response;
}

CreatePartitionsResponse create_partitions(const MetadataImage& image,
                                           const CreatePartitionsRequest& request,
                                           RandomStream& placement, MetadataRecords& records) {
    std::map<std::string_view, int> named;
    for (const Growth& topic : request.topics) ++named[topic.name];
    CreatePartitionsResponse response;
    MetadataRecords added;
    for (const Growth& topic : request.topics) {
        const int times = std::exchange(named[topic.name], 0);
        if (times == 0) continue;
        const Decided<void> grown =
            times == 1 ? grow_topic(image, topic, placement, added)
                       : refuse(ErrorCode::invalid_request, "Duplicate topic name.");
        auto& result = response.results.emplace_back();
        result.name = topic.name;
        if (grown) continue;
        result.error_code = grown.error().error;
        if (!grown.error().why.empty()) result.error_message = grown.error().why;
    }
    if (!request.validate_only) records.insert(records.end(), added.begin(), added.end());
    return response;
}

}  // namespace brokerscope::core
