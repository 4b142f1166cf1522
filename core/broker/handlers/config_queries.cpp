#include "core/broker/handlers/config_queries.h"

#include "core/config/config_sources.h"
#include "core/config/config_value.h"
#include "core/config/parsed_value.h"
#include "core/metadata/identifiers.h"
#include "core/metadata/record_values.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::core {

namespace {

using Result = DescribeConfigsResponse::DescribeConfigsResult;
using Described = Result::DescribeConfigsResourceResult;
using Resource = DescribeConfigsRequest::DescribeConfigsResource;

/// DescribeConfigsResponse.ConfigType; 0 is unknown.
enum class WireType : std::int8_t {
    boolean = 1,
    text = 2,
    integer = 3,
    narrow = 4,
    wide = 5,
    fraction = 6,
    list = 7
};

WireType wire_type(const ConfigKey& key) {
    if (is_list(key)) return WireType::list;
    if (is_fraction(key)) return WireType::fraction;
    switch (key.type) {
        case ConfigType::boolean: return WireType::boolean;
        case ConfigType::choice:
        case ConfigType::text: return WireType::text;
        case ConfigType::minutes:
        case ConfigType::hours: return WireType::integer;
        case ConfigType::count:
        case ConfigType::bytes:
        case ConfigType::milliseconds:
        case ConfigType::seconds: break;
    }
    if (key.max == INT16_MAX) return WireType::narrow;
    return key.max <= INT32_MAX ? WireType::integer : WireType::wide;
}

Described describe(const ConfigKey& key, const std::vector<SaidConfig>& said,
                   bool include_synonyms) {
    Described described{.name = std::string(key.name),
                        .config_source = static_cast<std::int8_t>(
                            said.empty() ? ConfigSource::kafkas_default : said.front().source),
                        .config_type = static_cast<std::int8_t>(wire_type(key))};
    if (include_synonyms)
        for (const SaidConfig& one : said)
            described.synonyms.push_back(
                {one.name, one.value, static_cast<std::int8_t>(one.source)});
    return described;
}

Result refuse(ErrorCode error, std::string why) {
    return {.error_code = error, .error_message = std::move(why)};
}

Result describe_topic(const MetadataImage& image, const BrokerSettings& broker,
                      const std::string& topic, bool include_synonyms) {
    if (!is_legal_topic_name(topic))
        return refuse(ErrorCode::invalid_topic, fmt::format("'{}' is no legal topic name", topic));
    if (image.find_topic(topic) == nullptr)
        return {.error_code = ErrorCode::unknown_topic_or_partition};
    Result result;
    for (const ConfigKey& key : config_table(ConfigRole::topic)) {
        const SaidConfig first = sources_of_topic(key, image.topic_config(topic), broker).front();
        const std::string value = parsed_value(key, value_for_topic(key, first));
        // ConfigHelper.createTopicConfigEntry
        std::vector<SaidConfig> synonyms;
        const std::string_view broker_name = config_synonym(ConfigRole::broker, key.name);
        if (const ConfigKey* const of_broker = find_config(ConfigRole::broker, broker_name))
            synonyms = sources_of_broker(*of_broker, broker);
        if (first.source == ConfigSource::topic)
            synonyms.insert(synonyms.begin(), {first.name, value, first.source});
        result.configs.emplace_back(describe(key, synonyms, include_synonyms)).value = value;
    }
    return result;
}

/// A broker's own: what is set for all of them, and what it was started with.
Result describe_broker(const BrokerOptions& options, const BrokerSettings& broker,
                       bool include_synonyms) {
    Result result;
    for (const ConfigKey& key : config_table(ConfigRole::broker)) {
        if (key.name.ends_with('.')) continue;  // a family of names: nothing of it is set
        if (is_share_setting(key.name) && !options.has_share_groups) continue;
        // These belong to the authorizer, so Kafka lists them only if they are set.
        if ((key.name == "super.users" || key.name == "allow.everyone.if.no.acl.found") &&
            !broker.own.contains(key.name))
            continue;
        const auto said = sources_of_broker(key, broker);
        Described& described = result.configs.emplace_back(describe(key, said, include_synonyms));
        if (!said.empty()) described.value = said.front().value;
        described.read_only = !is_dynamic_for_brokers(key.name);
        if (key.name == "node.id" || key.name == "broker.id") {
            described.value = std::to_string(options.id.value);
            described.config_source = static_cast<std::int8_t>(ConfigSource::broker_start);
        }
    }
    return result;
}

Result describe_all_brokers(const BrokerSettings& broker, bool include_synonyms) {
    Result result;
    for (const auto& [name, value] : broker.cluster) {
        const ConfigKey* const key = find_config(ConfigRole::broker, name);
        if (key == nullptr) continue;
        const std::vector<SaidConfig> said{{name, value, ConfigSource::all_brokers}};
        result.configs.emplace_back(describe(*key, said, include_synonyms)).value = value;
    }
    return result;
}

/// A group's own `settings` come before those of the broker. Streams groups do not exist, but tools
/// expect their defaults (GroupConfig.java).
Result describe_group(const BrokerOptions& options, const BrokerSettings& broker,
                      const ConfigMap& settings, bool include_synonyms) {
    using enum ConfigType;
    std::vector<ConfigKey> keys = {
        {"consumer.heartbeat.interval.ms", milliseconds, "5000", true, 1, INT32_MAX},
        {"consumer.session.timeout.ms", milliseconds, "45000", true, 1, INT32_MAX},
        {"streams.heartbeat.interval.ms", milliseconds, "5000", false, 1, INT32_MAX},
        {"streams.num.standby.replicas", count, "0", false, 0, INT32_MAX},
        {"streams.session.timeout.ms", milliseconds, "45000", false, 1, INT32_MAX},
    };
    std::ranges::copy(
        share_group_keys(options.has_share_groups ? options.fixes.release() : share_groups_release),
        std::back_inserter(keys));
    std::ranges::sort(keys, {}, &ConfigKey::name);
    Result result;
    for (const ConfigKey& key : keys) {
        const auto own = broker.own.find(fmt::format("group.{}", key.name));
        const std::string value =
            parsed_value(key, own == broker.own.end() ? key.default_text : own->second);
        std::vector<SaidConfig> said{{std::string(key.name), value}};
        if (const auto set = settings.find(key.name); set != settings.end())
            said.insert(said.begin(),
                        {set->first, parsed_value(key, set->second), ConfigSource::group});
        result.configs.emplace_back(describe(key, said, include_synonyms)).value =
            said.front().value;
    }
    return result;
}

Result describe(const MetadataImage& image, const BrokerOptions& options, const Resource& resource,
                bool include_synonyms) {
    const BrokerSettings broker{image.default_config(), options.config.settings,
                                &image.broker_config(std::to_string(options.id.value))};
    if (resource.resource_type == topic_resource)
        return describe_topic(image, broker, resource.resource_name, include_synonyms);
    if (resource.resource_type == group_resource)
        return resource.resource_name.empty()
                   ? refuse(ErrorCode::invalid_request, "Group name must not be empty")
                   : describe_group(options, broker, image.group_config(resource.resource_name),
                                    include_synonyms);
    if (resource.resource_type != broker_resource)
        return refuse(ErrorCode::invalid_request,
                      fmt::format("Unsupported resource type: {}", resource.resource_type));
    if (resource.resource_name.empty()) return describe_all_brokers(broker, include_synonyms);
    if (resource.resource_name != std::to_string(options.id.value))
        return refuse(
            ErrorCode::invalid_request,
            fmt::format("Unexpected broker id, expected {} or empty string, but received {}",
                        options.id.value, resource.resource_name));
    return describe_broker(options, broker, include_synonyms);
}

}  // namespace

Result describe_configs(const MetadataImage& image, const BrokerOptions& options,
                        const Resource& resource, bool include_synonyms) {
    Result result = describe(image, options, resource, include_synonyms);
    result.resource_type = resource.resource_type;
    result.resource_name = resource.resource_name;
    const auto& wanted = resource.configuration_keys;
    if (wanted && !wanted->empty())
        std::erase_if(result.configs, [&](const Described& described) {
            return std::ranges::find(*wanted, described.name) == wanted->end();
        });
    return result;
}

ListConfigResourcesResponse list_config_resources(const MetadataImage& image,
                                                  const ListConfigResourcesRequest& request,
                                                  std::int16_t version) {
    ListConfigResourcesResponse response;
    if (version == 0) return response;  // there are no client metrics subscriptions
    std::set<std::int8_t> types(request.resource_types.begin(), request.resource_types.end());
    if (types.empty())
        types = {topic_resource, broker_resource, broker_logger_resource, group_resource};
    auto& found = response.config_resources;
    for (const std::int8_t type : types) {
        if (type == topic_resource)
            for (const auto& [name, id] : image.topic_ids()) found.push_back({name, type});
        else if (type == group_resource)
            for (const auto& [name, config] : image.group_configs()) found.push_back({name, type});
        else if (type == broker_resource || type == broker_logger_resource)
            for (const auto& [id, broker] : image.brokers())
                found.push_back({std::to_string(id.value), type});
        else if (type != client_metrics_resource)
            return {.error_code = ErrorCode::unsupported_version};
    }
    return response;
}

}  // namespace brokerscope::core
