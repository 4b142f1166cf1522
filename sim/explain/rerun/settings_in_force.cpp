#include "sim/explain/rerun/settings_in_force.h"

#include "sim/scenario/settings/role_settings.h"

#include <charconv>

namespace brokerscope::sim::cause {

std::string in_force(core::ConfigRole role, const scenario::Settings& own, std::string_view key) {
    if (const auto given = own.find(key); given != own.end()) return given->second;
    const core::ConfigKey* known = core::find_config(role, key);
    return known == nullptr ? std::string() : std::string(known->default_text);
}

std::string in_force(const scenario::Scenario& scenario, const scenario::Topic& topic,
                     std::string_view key) {
    const scenario::Settings& cluster = scenario::settings_deciding(scenario.cluster, key);
    const auto shared = cluster.find(core::config_synonym(core::ConfigRole::broker, key));
    if (!topic.config.contains(key) && shared != cluster.end()) return shared->second;
    return in_force(core::ConfigRole::topic, topic.config, key);
}

std::pair<std::string, std::string> min_isr_setting(const scenario::Scenario& scenario,
                                                    std::string_view topic) {
    if (const std::string key = "transaction.state.log.min.isr"; topic == "__transaction_state")
        return {key, in_force(core::ConfigRole::broker, scenario.cluster.config, key)};
    const scenario::Topic* declared = scenario.topic(topic);
    const std::string key = "min.insync.replicas";
    return {key, in_force(scenario, declared == nullptr ? scenario::Topic{} : *declared, key)};
}

std::int64_t number_in(std::string_view text) {
    std::int64_t value = 0;
    std::from_chars(text.data(), text.data() + text.size(), value);
    return value;
}

std::string_view topic_of(std::string_view partition) {
    return partition.substr(0, partition.rfind('/'));
}

}  // namespace brokerscope::sim::cause
