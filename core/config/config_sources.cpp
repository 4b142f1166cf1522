#include "core/config/config_sources.h"

#include "core/config/topic_rows.h"

namespace brokerscope::core {

namespace {

void add_if_set(const ConfigMap& settings, std::string_view name, ConfigSource source,
                std::vector<SaidConfig>& said) {
    const auto found = settings.find(name);
    if (found != settings.end()) said.push_back({found->first, found->second, source});
}

const TopicRow& row_of(std::string_view topic_setting) {
    const auto row = std::ranges::find(topic_rows, topic_setting,
                                       [](const TopicRow& one) { return one.setting.name; });
    ASSERT(row != topic_rows.end(), "a setting of topics has a row");
    return *row;
}

void add_broker_sources(std::span<const BrokerName> names, const BrokerSettings& broker,
                        std::vector<SaidConfig>& said) {
    for (const BrokerName& name : names)
        if (broker.dynamic != nullptr)
            add_if_set(*broker.dynamic, name.name, ConfigSource::one_broker, said);
    for (const BrokerName& name : names)
        add_if_set(broker.cluster, name.name, ConfigSource::all_brokers, said);
    for (const BrokerName& name : names)
        add_if_set(broker.own, name.name, ConfigSource::broker_start, said);
    for (const BrokerName& name : names) {
        const ConfigKey* const known =
            name.name.empty() ? nullptr : find_config(ConfigRole::broker, name.name);
        if (known != nullptr && !known->default_text.empty())
            said.push_back({std::string(name.name), std::string(known->default_text)});
    }
}

/// Milliseconds in one of what the type counts; 0 where it is no time.
std::int64_t milliseconds_in(ConfigType type) {
    switch (type) {
        case ConfigType::milliseconds: return 1;
        case ConfigType::seconds: return 1'000;
        case ConfigType::minutes: return 60'000;
        case ConfigType::hours: return 3'600'000;
        case ConfigType::boolean:
        case ConfigType::count:
        case ConfigType::bytes:
        case ConfigType::choice:
        case ConfigType::text: return 0;
    }
    UNREACHABLE("a type that is none");
}

}  // namespace

std::vector<SaidConfig> sources_of_topic(const ConfigKey& key, const ConfigMap& topic,
                                         const BrokerSettings& broker) {
    std::vector<SaidConfig> said;
    add_if_set(topic, key.name, ConfigSource::topic, said);
    add_broker_sources(row_of(key.name).broker_names(), broker, said);
    if (said.empty()) said.push_back({std::string(key.name), std::string(key.default_text)});
    return said;
}

std::vector<SaidConfig> sources_of_broker(const ConfigKey& key, const BrokerSettings& broker) {
    std::vector<SaidConfig> said;
    const std::string_view of_topic = config_synonym(ConfigRole::topic, key.name);
    if (of_topic.empty())
        add_broker_sources(std::array{BrokerName{key.name}}, broker, said);
    else
        add_broker_sources(row_of(of_topic).broker_names(), broker, said);
    said.erase(said.begin(), std::ranges::find(said, key.name, &SaidConfig::name));
    return said;
}

std::string value_for_topic(const ConfigKey& key, const SaidConfig& said) {
    const ConfigKey* const broker = find_config(ConfigRole::broker, said.name);
    if (said.source == ConfigSource::topic || broker == nullptr) return said.value;
    const std::int64_t ours = milliseconds_in(key.type);
    const std::int64_t theirs = milliseconds_in(broker->type);
    const auto number = parse_number(parsed_value(*broker, said.value));
    if (ours == theirs || ours == 0 || theirs == 0 || !number || *number < 0) return said.value;
    return std::to_string(*number * theirs / ours);
}

bool is_dynamic_for_brokers(std::string_view name) {
    const ConfigKey* const key = find_config(ConfigRole::broker, name);
    if (key != nullptr && name.ends_with(".replication.throttled.rate")) return true;
    // Only the first name of a setting: log.retention.ms, but not log.retention.hours
    // (DynamicLogConfig.ReconfigurableConfigs).
    return key != nullptr && key->modelled &&
           config_synonym(ConfigRole::broker, config_synonym(ConfigRole::topic, name)) == name;
}

}  // namespace brokerscope::core
