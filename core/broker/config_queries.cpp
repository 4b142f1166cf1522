#include "core/broker/config_queries.h"

#include "core/config/config_sources.h"
#include "core/metadata/identifiers.h"
#include "core/metadata/record_values.h"

#include <fmt/format.h>

#include <algorithm>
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
    wide = 5,
    fraction = 6,
    list = 7
};

WireType wire_type(const ConfigKey& key) {
    if (key.name.ends_with("cleanup.policy")) return WireType::list;
    if (key.name.ends_with("ratio")) return WireType::fraction;
    switch (key.type) {
        case ConfigType::boolean: return WireType::boolean;
        case ConfigType::choice:
        case ConfigType::text: return WireType::text;
        case ConfigType::milliseconds: return WireType::wide;
        case ConfigType::count:
        case ConfigType::bytes:
        case ConfigType::seconds:
        case ConfigType::minutes:
        case ConfigType::hours: break;
    }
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
        const auto said = sources_of_topic(key, image.topic_config(topic), broker);
        Described& described = result.configs.emplace_back(describe(key, said, include_synonyms));
        described.value = value_for_topic(key, said.front());
    }
    return result;
}

/// A broker's own: what is set for all of them, and what it was started with.
Result describe_broker(const BrokerOptions& options, const BrokerSettings& broker,
                       bool include_synonyms) {
    Result result;
    for (const ConfigKey& key : config_table(ConfigRole::broker)) {
        if (key.name.ends_with('.')) continue;  // a family of names: nothing of it is set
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

Result describe(const MetadataImage& image, const BrokerOptions& options, const Resource& resource,
                bool include_synonyms) {
    const BrokerSettings broker{image.default_config(), options.config.settings};
    if (resource.resource_type == topic_resource)
        return describe_topic(image, broker, resource.resource_name, include_synonyms);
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

}  // namespace brokerscope::core
