#include "core/controller/config_control.h"

#include "core/config/broker_config.h"
#include "core/config/config_sources.h"
#include "core/config/group_settings.h"
#include "core/controller/topic_creation.h"
#include "core/metadata/record_values.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

namespace brokerscope::core {

namespace {

/// AlterConfigOp.OpType
enum class Operation : std::int8_t { set = 0, remove = 1, append = 2, subtract = 3 };

constexpr std::string_view min_isr = "min.insync.replicas";

struct Rejection {
    ErrorCode error = ErrorCode::none;
    std::string why;
};

/// What a resource's settings become; nothing: it has none any more.
using Changes = std::map<std::string, std::optional<std::string>, std::less<>>;

struct Resource {
    std::int8_t type = 0;
    const std::string& name;
};

const ConfigMap& current(const ConfigControl& control, const Resource& resource) {
    if (resource.type == topic_resource) return control.image.topic_config(resource.name);
    if (resource.type == group_resource) return control.image.group_config(resource.name);
    return resource.name.empty() ? control.image.default_config()
                                 : control.image.broker_config(resource.name);
}

Rejection check_resource(const ConfigControl& control, const Resource& resource) {
    if (resource.type == topic_resource) {
        if (resource.name.empty())
            return {ErrorCode::invalid_request, "Default topic resources are not allowed."};
        if (!is_legal_topic_name(resource.name))
            return {ErrorCode::invalid_topic,
                    fmt::format("'{}' is no legal topic name", resource.name)};
        return {};
    }
    if (resource.type == group_resource) {
        if (resource.name.empty())
            return {ErrorCode::invalid_request, "Default group resources are not allowed."};
        return {};
    }
    if (resource.type != broker_resource)
        return {ErrorCode::invalid_request,
                fmt::format("Settings of resource type {} cannot be changed here", resource.type)};
    const auto is_named = [&](BrokerId id) { return std::to_string(id.value) == resource.name; };
    if (!resource.name.empty() &&
        std::ranges::none_of(control.image.brokers() | std::views::keys, is_named))
        return {ErrorCode::invalid_request,
                fmt::format("No broker with ID {} is registered.", resource.name)};
    return {};
}

/// Together with what stays, and with the defaults: one value may contradict another.
Rejection check_topic(const ConfigControl& control, const std::string& topic,
                      const ConfigMap& after) {
    TopicConfig probe = resolve_topic_config(control.defaults, control.image.default_config(), {});
    for (const auto& [name, value] : after) {
        // The brokers' own topics bear all that Kafka gives them, modelled or not.
        if (is_internal_topic(topic) && find_config(ConfigRole::topic, name) != nullptr) continue;
        if (auto applied = probe.apply(name, value); !applied)
            return {ErrorCode::invalid_config, std::move(applied.error())};
    }
    if (auto possible = probe.check(); !possible)
        return {ErrorCode::invalid_config, std::move(possible.error())};
    // Last, as in ConfigurationControlManager.validateAlterConfig.
    if (control.image.find_topic(topic) == nullptr)
        return {ErrorCode::unknown_topic_or_partition,
                fmt::format("The topic '{}' does not exist.", topic)};
    return {};
}

Rejection check_brokers(const ConfigControl& control, const Resource& resource,
                        const Changes& changes, const ConfigMap& after) {
    for (const auto& [name, value] : changes) {
        // Kafka validates only the result, and its tools delete settings that were never set.
        if (!value && name != min_isr) continue;
        if (find_config(ConfigRole::broker, name) == nullptr)
            return {ErrorCode::invalid_config, fmt::format("Unknown broker config {}", name)};
        if (!is_dynamic_for_brokers(name))
            return {ErrorCode::invalid_request,
                    fmt::format("Cannot update these configs dynamically: {}", name)};
        if (name == min_isr && !resource.name.empty() && control.elr_enabled)
            return {ErrorCode::invalid_config,
                    "Broker-level min.insync.replicas cannot be altered while ELR is enabled."};
        if (name == min_isr && !value && control.elr_enabled)
            return {ErrorCode::invalid_config,
                    "Cluster-level min.insync.replicas cannot be removed while ELR is enabled."};
    }
    const TopicConfig together = resolve_topic_config(control.defaults, after, {});
    if (auto possible = together.check(); !possible)
        return {ErrorCode::invalid_config, std::move(possible.error())};
    return {};
}

Rejection check_values(const Changes& changes) {
    for (const auto& [name, value] : changes) {
        if (!value) continue;
        if (auto applied = BrokerConfig{}.apply(name, *value); !applied)
            return {ErrorCode::invalid_request, std::move(applied.error())};
    }
    return {};
}

/// Who is eligible to lead is judged by the smallest ISR that may write. With another one, nobody
/// knows any more what the eligible ones hold (ClearElrRecord, KIP-966).
void forget_eligible(const MetadataImage& image, const Resource& resource,
                     MetadataRecords& records) {
    for (const auto& [id, topic] : image.topics()) {
        if (resource.type == topic_resource && topic.name != resource.name) continue;
        for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
            const PartitionRegistration& partition = topic.partitions[i];
            if (partition.elr.empty() && partition.last_known_elr.empty()) continue;
            PartitionChange change;
            change.elr = change.last_known_elr = Replicas{};
            records.emplace_back(record_of(id, static_cast<std::int32_t>(i), change));
        }
    }
}

Rejection change(const ConfigControl& control, const Resource& resource, const Changes& changes,
                 MetadataRecords& records) {
    const ConfigMap& before = current(control, resource);
    ConfigMap after = before;
    for (const auto& [name, value] : changes) {
        if (value)
            after.insert_or_assign(name, *value);
        else
            after.erase(name);
    }
    if (resource.type == group_resource) {
        if (auto valid = check_group_settings(control.groups, after, control.release); !valid)
            return {ErrorCode::invalid_config, std::move(valid.error())};
        for (const auto& [name, value] : changes)
            records.emplace_back(ConfigRecord{resource.type, resource.name, name, value});
        return {};
    }
    const bool is_topic = resource.type == topic_resource;
    if (!is_topic)
        if (Rejection rejection = check_values(changes); rejection.error != ErrorCode::none)
            return rejection;
    Rejection rejection = is_topic ? check_topic(control, resource.name, after)
                                   : check_brokers(control, resource, changes, after);
    if (rejection.error != ErrorCode::none) return rejection;
    bool changes_min_isr = false;
    for (const auto& [name, value] : changes) {
        const auto known = before.find(name);
        const bool is_same =
            value ? known != before.end() && known->second == *value : known == before.end();
        // For brokers, ConfigurationControlManager also writes a value that has not changed.
        if (is_same && is_topic) continue;
        records.emplace_back(ConfigRecord{resource.type, resource.name, name, value});
        changes_min_isr |= name == min_isr;
    }
    if (changes_min_isr && control.elr_enabled) forget_eligible(control.image, resource, records);
    return {};
}

std::vector<std::string> items_of(std::string_view list) {
    std::vector<std::string> parts;
    for (const auto part : std::views::split(list, ','))
        if (const std::string_view text(part.begin(), part.end()); !text.empty())
            parts.emplace_back(text);
    return parts;
}

/// A list with parts added or taken away (ConfigurationControlManager.getParts).
std::optional<std::string> altered_list(const ConfigMap& now, const std::string& name,
                                        Operation operation, std::string_view change) {
    const bool is_policy = name == "cleanup.policy" || name == "log.cleanup.policy";
    if (!is_policy && !name.ends_with(".throttled.replicas")) return std::nullopt;
    const auto set = now.find(name);
    std::vector<std::string> parts = items_of(set != now.end() ? set->second
                                              : is_policy      ? "delete"
                                                               : "");
    for (std::string& part : items_of(change)) {
        const auto known = std::ranges::find(parts, part);
        if (operation == Operation::append && known == parts.end())
            parts.push_back(std::move(part));
        else if (operation == Operation::subtract && known != parts.end())
            parts.erase(known);
    }
    std::string joined;
    for (const std::string& part : parts) joined += (joined.empty() ? "" : ",") + part;
    return joined;
}

using Altered = IncrementalAlterConfigsRequest::AlterConfigsResource;
using Replaced = AlterConfigsRequest::AlterConfigsResource;

Rejection read(const ConfigControl& control, const Altered& resource, Changes& changes) {
    const ConfigMap& now = current(control, {resource.resource_type, resource.resource_name});
    for (const auto& config : resource.configs) {
        const auto operation = static_cast<Operation>(config.config_operation);
        if (operation < Operation::set || operation > Operation::subtract)
            return {ErrorCode::invalid_request,
                    fmt::format("Unknown operations type {}", config.config_operation)};
        if (operation != Operation::remove && !config.value)
            return {ErrorCode::invalid_request,
                    fmt::format("Null value not supported for : {}", config.name)};
        std::optional<std::string> value = config.value;
        if (operation == Operation::remove) value.reset();
        if (operation == Operation::append || operation == Operation::subtract) {
            value = altered_list(now, config.name, operation, *config.value);
            if (!value)
                return {ErrorCode::invalid_config,
                        fmt::format("Can't append to or subtract from key {} because its type is "
                                    "not LIST.",
                                    config.name)};
        }
        if (!changes.emplace(config.name, std::move(value)).second)
            return {ErrorCode::invalid_request, "Error due to duplicate config keys"};
    }
    return {};
}

Rejection read(const ConfigControl& control, const Replaced& resource, Changes& changes) {
    for (const auto& config : resource.configs) {
        if (!config.value)
            return {ErrorCode::invalid_request,
                    fmt::format("Null value not supported for : {}", config.name)};
        if (!changes.emplace(config.name, config.value).second)
            return {ErrorCode::invalid_request, "Error due to duplicate config keys"};
    }
    for (const auto& [name, value] :
         current(control, {resource.resource_type, resource.resource_name}))
        changes.try_emplace(name, std::nullopt);
    return {};
}

template <class Response, class Request>
Response alter_all(const ConfigControl& control, const Request& request, MetadataRecords& records) {
    std::map<std::pair<std::int8_t, std::string_view>, int> named;
    for (const auto& resource : request.resources)
        ++named[{resource.resource_type, resource.resource_name}];
    Response response;
    MetadataRecords altered;
    for (const auto& resource : request.resources) {
        const Resource which{resource.resource_type, resource.resource_name};
        Rejection rejection = check_resource(control, which);
        if (named[{which.type, which.name}] > 1)
            rejection = {ErrorCode::invalid_request, "Each resource must appear at most once."};
        Changes changes;
        if (rejection.error == ErrorCode::none) rejection = read(control, resource, changes);
        if (rejection.error == ErrorCode::none)
            rejection = change(control, which, changes, altered);
        auto& answered = response.responses.emplace_back();
        answered.resource_type = resource.resource_type;
        answered.resource_name = resource.resource_name;
        answered.error_code = rejection.error;
        if (rejection.error != ErrorCode::none) answered.error_message = std::move(rejection.why);
    }
    if (!request.validate_only) std::ranges::move(altered, std::back_inserter(records));
    return response;
}

}  // namespace

IncrementalAlterConfigsResponse alter_configs(const ConfigControl& control,
                                              const IncrementalAlterConfigsRequest& request,
                                              MetadataRecords& records) {
    return alter_all<IncrementalAlterConfigsResponse>(control, request, records);
}

AlterConfigsResponse alter_configs(const ConfigControl& control, const AlterConfigsRequest& request,
                                   MetadataRecords& records) {
    return alter_all<AlterConfigsResponse>(control, request, records);
}

}  // namespace brokerscope::core
