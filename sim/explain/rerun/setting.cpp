#include "sim/explain/rerun/setting.h"

#include <algorithm>

#include "core/config/share_config.h"
#include "sim/explain/rerun/settings_in_force.h"
#include "sim/scenario/settings/profiles.h"
#include "sim/scenario/settings/role_settings.h"
#include "sim/scenario/share_groups.h"
#include "sim/scenario/transactions.h"
#include "sim/scenario/write/writer.h"
#include "sim/scenario/yaml/set_path.h"

#include <fmt/ranges.h>

namespace brokerscope::sim::cause {

namespace {

std::string path_part(std::string_view name) {
    return name.contains('.') ? fmt::format("\"{}\"", name) : std::string(name);
}

core::ConfigRole role_of(Scope scope) {
    if (scope == Scope::producer) return core::ConfigRole::producer;
    if (scope == Scope::consumer) return core::ConfigRole::consumer;
    return scope == Scope::topic ? core::ConfigRole::topic : core::ConfigRole::broker;
}

std::string flow_text(const scenario::Node& node) {
    std::vector<std::string> parts;
    parts.reserve(node.items.size() + node.entries.size());
    for (const scenario::Node& item : node.items) parts.push_back(flow_text(item));
    for (const scenario::Entry& entry : node.entries)
        parts.push_back(entry.key + ": " + flow_text(entry.value));
    if (parts.empty()) return node.scalar;
    return node.items.empty() ? fmt::format("{{{}}}", fmt::join(parts, ", "))
                              : fmt::format("[{}]", fmt::join(parts, ", "));
}

std::string producer_value(const scenario::Settings& own, std::string_view key) {
    const std::string value = in_force(core::ConfigRole::producer, own, key);
    if (key == "acks" && value == "-1") return "all";
    // Kafka turns the default off when other settings rule it out (ProducerConfig.java).
    const bool is_ruled_out =
        key == "enable.idempotence" &&
        (producer_value(own, "acks") != "all" || producer_value(own, "retries") == "0");
    return is_ruled_out ? "false" : value;
}

/// These say who a node is, how large the cluster is, or what the application does. Without them,
/// it is another scenario.
bool is_part_of_the_setup(std::string_view key) {
    constexpr std::string_view keys[] = {"group.id", "transactional.id", "client.id",
                                         "enable.auto.commit", "log.dirs"};
    return std::ranges::contains(keys, key) || key.ends_with("num.partitions") ||
           key == "default.replication.factor";
}

}  // namespace

std::string default_value(Scope scope, std::string_view key) {
    if (scope == Scope::group)
        for (const core::ConfigKey& known : core::share_group_keys(core::release_lines.back()))
            if (known.name == key) return std::string(known.default_text);
    return in_force(role_of(scope), {}, key);
}

std::int64_t largest_value(Scope scope, std::string_view key) {
    const core::ConfigKey* known = core::find_config(role_of(scope), key);
    return known == nullptr ? INT64_MAX : known->max;
}

ScenarioSettings::ScenarioSettings(const scenario::Scenario& scenario)
    : scenario_(scenario),
      document_(scenario::parse_written_document(scenario::to_yaml(scenario))) {
    for (const scenario::Client& client : scenario.clients)
        if (!client.is_real() &&
            !std::ranges::contains(clients_, client.family, &scenario::Client::family))
            clients_.push_back(&client);
}

const scenario::ConsumerSpec* ScenarioSettings::share_consumer(std::string_view family) const {
    for (const scenario::Client* client : clients_)
        if (client->family == family && client->consumer && client->consumer->is_share)
            return &*client->consumer;
    return nullptr;
}

std::string ScenarioSettings::path_of(Scope scope, std::string_view target,
                                      std::string_view key) const {
    const std::string name = path_part(target), part = path_part(key);
    switch (scope) {
        case Scope::producer: return fmt::format("clients.{}.producer.{}", name, part);
        case Scope::consumer:
            return fmt::format("clients.{}.{}consumer.{}", name,
                               share_consumer(target) != nullptr ? "share-" : "", part);
        case Scope::group:
            return fmt::format("cluster.groups.{}.{}", path_part(share_consumer(target)->group()),
                               part);
        case Scope::application: return fmt::format("clients.{}.{}", name, key);
        case Scope::topic: return fmt::format("cluster.topics.{}.config.{}", name, part);
        case Scope::layout: return fmt::format("cluster.topics.{}.{}", name, part);
        case Scope::cluster: return fmt::format("cluster.{}", key);
        case Scope::broker: break;
    }
    if (!scenario_.cluster.controller_config) return "cluster.config." + part;
    // A role's own value would override one in cluster.config.
    const bool is_for_controllers =
        scenario::role_reading(key, scenario_.cluster.fixes) == scenario::ReadBy::controllers;
    return fmt::format(R"(cluster."{}.config".{})", is_for_controllers ? "controller" : "broker",
                       part);
}

const scenario::Node* ScenarioSettings::node_at(const std::string& path) const {
    const auto parts = scenario::split_path(path);
    if (!parts) return nullptr;
    const scenario::Node* node = &document_;
    for (const std::string& part : *parts) {
        const auto position = static_cast<std::size_t>(number_in(part));
        node = position < node->items.size() ? &node->items[position] : node->find(part);
        if (node == nullptr) break;
    }
    return node;
}

const scenario::Settings* ScenarioSettings::own_settings(Scope scope,
                                                         std::string_view client) const {
    const auto found = std::ranges::find(clients_, client, &scenario::Client::family);
    if (found == clients_.end()) return nullptr;
    const std::optional<scenario::ConsumerSpec>& consumer = (*found)->consumer;
    if (scope == Scope::producer)
        return consumer && !(*found)->producer && !consumer->process.emit.empty()
                   ? &consumer->output
                   : scenario::producer_settings_of(**found);
    return consumer ? &consumer->config : nullptr;
}

std::optional<std::string> ScenarioSettings::get(Scope scope, std::string_view target,
                                                 std::string_view key) const {
    const scenario::ConsumerSpec* share = share_consumer(target);
    if (scope == Scope::group) {
        if (share == nullptr) return std::nullopt;
        if (const auto own = share->group_config.find(key); own != share->group_config.end())
            return own->second;
        const auto shared = scenario_.cluster.config.find(fmt::format("group.{}", key));
        return shared != scenario_.cluster.config.end() ? shared->second
                                                        : default_value(scope, key);
    }
    if (scope == Scope::consumer &&
        (share != nullptr ? std::ranges::contains(scenario::not_for_share_consumers, key)
                          : core::is_share_setting(key)))
        return std::nullopt;
    if (scope == Scope::producer || scope == Scope::consumer) {
        const scenario::Settings* own = own_settings(scope, target);
        if (own == nullptr) return std::nullopt;
        // With KIP-848, the group coordinator decides these
        // (ConsumerConfig.checkUnsupportedConfigs).
        constexpr std::string_view classic_only[] = {"session.timeout.ms", "heartbeat.interval.ms",
                                                     "partition.assignment.strategy"};
        if (scope == Scope::consumer && std::ranges::contains(classic_only, key) &&
            in_force(role_of(scope), *own, "group.protocol") == "consumer")
            return std::nullopt;
        return scope == Scope::producer ? producer_value(*own, key)
                                        : in_force(role_of(scope), *own, key);
    }
    if (scope == Scope::broker)
        return in_force(role_of(scope), scenario::settings_deciding(scenario_.cluster, key), key);
    if (scope == Scope::topic || scope == Scope::layout) {
        const scenario::Topic* topic = scenario_.topic(target);
        // The fault that creates a topic has its layout.
        if (topic == nullptr || (scope == Scope::layout && topic->later && !topic->automatic))
            return std::nullopt;
        if (key == "replication.factor") return std::to_string(topic->replication_factor);
        // Brokers can also give the retention in hours or minutes.
        if (key == "retention.ms" && !topic->config.contains(key) &&
            get(Scope::broker, "", "log.retention.ms") == "") {
            const std::int64_t minutes =
                number_in(get(Scope::broker, "", "log.retention.minutes").value_or(""));
            const std::int64_t hours =
                number_in(get(Scope::broker, "", "log.retention.hours").value_or(""));
            return std::to_string(
                std::max<std::int64_t>((minutes != 0 ? minutes : hours * 60) * 60'000, -1));
        }
        if (scope == Scope::topic) return in_force(scenario_, *topic, key);
    }
    const scenario::Node* node = node_at(path_of(scope, target, key));
    return node == nullptr ? std::string() : flow_text(*node);
}

bool ScenarioSettings::is_written(Scope scope, std::string_view target,
                                  std::string_view key) const {
    return node_at(path_of(scope, target, key)) != nullptr;
}

bool ScenarioSettings::names(std::string_view part, std::string_view word) const {
    const scenario::Node* node = document_.find(part);
    return node != nullptr && flow_text(*node).contains(word);
}

Setting ScenarioSettings::change(Scope scope, std::string_view target, std::string_view key,
                                 std::string_view value) const {
    // A topic that is created during the run takes the brokers' defaults.
    const scenario::Topic* topic = scenario_.topic(target);
    if (scope == Scope::topic && topic != nullptr && (topic->later || topic->automatic))
        return change(Scope::broker, "", core::config_synonym(core::ConfigRole::broker, key),
                      value);
    std::string shown(key);
    std::erase(shown, '"');
    return {.scope = scope,
            .target = std::string(scope >= Scope::broker ? "" : target),
            .key = std::move(shown),
            .value = std::string(value),
            .was = get(scope, target, key).value_or(""),
            .option = fmt::format("{}={}", path_of(scope, target, key), value)};
}

std::vector<std::string> ScenarioSettings::children(std::string_view client,
                                                    std::string_view key) const {
    std::vector<std::string> parts;
    if (const scenario::Node* node = node_at(path_of(Scope::application, client, key))) {
        for (std::size_t i = 0; i < node->items.size(); ++i) parts.push_back(std::to_string(i));
        for (const scenario::Entry& entry : node->entries) parts.push_back(path_part(entry.key));
    }
    return parts;
}

std::vector<Setting> ScenarioSettings::resets() const {
    std::vector<Setting> all;
    const auto add = [&](Scope scope, std::string_view target, std::string_view key,
                         const std::string& usual) {
        Setting reset = change(scope, target, key, usual.empty() ? "null" : usual);
        if (reset.was != usual && !is_part_of_the_setup(key) && !std::ranges::contains(all, reset))
            all.push_back(std::move(reset));
    };
    const scenario::Cluster& cluster = scenario_.cluster;
    for (const scenario::Settings& config :
         {cluster.config, cluster.controller_config.value_or(cluster.config)})
        for (const auto& [key, value] : config)
            add(Scope::broker, "", key, default_value(Scope::broker, key));
    for (const std::string_view key : {"without", "version", R"(features."transaction.version")"})
        add(Scope::cluster, "", key, "");
    for (const scenario::Topic& topic : cluster.topics)
        for (const auto& [key, value] : topic.config)
            if (!topic.later)
                add(Scope::topic, topic.name, key, in_force(scenario_, scenario::Topic{}, key));
    for (const scenario::Client* client : clients_) {
        add(Scope::application, client->family, "quota", "");
        for (const Scope scope : {Scope::producer, Scope::consumer}) {
            const scenario::Settings* own = own_settings(scope, client->family);
            if (own == nullptr) continue;
            for (const auto& [key, value] : *own) {
                // A library's default can depend on the other settings.
                scenario::Settings others = *own;
                others.erase(key);
                others = scenario::with_profile(std::move(others), client->profile, role_of(scope));
                if (const std::string usual = in_force(role_of(scope), others, key); usual != value)
                    add(scope, client->family, key, usual);
            }
        }
    }
    return all;
}

bool ScenarioSettings::uses(const scenario::Client& client, std::string_view topic) const {
    for (const scenario::Fault& fault : scenario_.faults)
        if (const auto* more = std::get_if<scenario::SendMore>(&fault.action.what))
            if (more->entry.topic == topic &&
                (more->client == client.id || more->client == client.family))
                return true;
    if (client.producer &&
        std::ranges::contains(client.producer->send, topic, &scenario::Send::topic))
        return true;
    return client.consumer &&
           (std::ranges::contains(client.consumer->subscribe, topic) ||
            client.consumer->process.emit == topic ||
            std::ranges::contains(client.consumer->assign, topic, &core::TopicPartition::topic));
}

}  // namespace brokerscope::sim::cause
