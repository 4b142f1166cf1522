#include "sim/audit/snapshot/snapshot.h"

#include "core/protocol/admin/describe_configs.h"
#include "core/protocol/controller/describe_quorum.h"
#include "core/protocol/partitions/metadata.h"
#include "sim/audit/snapshot/broker_connection.h"
#include "sim/scenario/config_files/secret_names.h"
#include "sim/scenario/config_files/stated_version.h"
#include "sim/scenario/config_files/text.h"
#include "sim/scenario/settings/setting_catalog.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope::sim::snapshot {

namespace {

using Json = nlohmann::ordered_json;
using core::ConfigRole;
using core::ErrorCode;

// ConfigResource.Type and ConfigSource
constexpr std::int8_t topic_resource = 2, broker_resource = 4;
constexpr std::int8_t topic_source = 1, default_source = 5;

/// The first metadata.version of each release (MetadataVersion.java).
constexpr auto first_levels = std::to_array<std::pair<int, std::string_view>>({{4, "3.3"},
                                                                               {8, "3.4"},
                                                                               {9, "3.5"},
                                                                               {12, "3.6"},
                                                                               {15, "3.7"},
                                                                               {20, "3.8"},
                                                                               {21, "3.9"},
                                                                               {22, "4.0"},
                                                                               {26, "4.1"},
                                                                               {28, "4.2"},
                                                                               {30, "4.3"}});

std::string release_of(const core::ApiVersionsResponse& versions) {
    std::map<std::string, int> levels;
    for (const auto& feature : versions.finalized_features)
        levels[feature.name] = feature.max_version_level;
    std::string release;
    for (const auto& [level, name] : first_levels)
        if (levels["metadata.version"] >= level) release = name;
    // An upgrade does not turn on eligible leader replicas.
    return release > "4.0" && levels["eligible.leader.replicas.version"] == 0 ? "4.0" : release;
}

/// Nothing of the machines, of security, or of what the simulation has no use for.
bool is_kept(ConfigRole role, const std::string& name, const std::string& value) {
    using Kind = scenario::SettingClass::Kind;
    if (config_files::is_secret_name(name) ||
        config_files::contains_any(
            name, {"log.dir", "broker.rack", "super.users", "authorizer", "acl.", "throttled"}) ||
        !scenario::is_known_setting(role, name))
        return false;
    const Kind kind = scenario::classify_setting(role, "", name, value).kind;
    return kind == Kind::modeled || kind == Kind::not_modeled;
}

class Survey {
public:
    Survey(ClientSettings settings, std::function<bool()> go_on)
        : settings_(std::move(settings)), go_on_(std::move(go_on)) {}

    std::expected<std::string, std::string> from(const std::string& address) {
        BrokerConnection connection(address, settings_, go_on_);
        const auto metadata =
            connection.ask(core::MetadataRequest{.allow_auto_topic_creation = false});
        if (!metadata)
            return std::unexpected(connection.error().empty() ? "it is not a broker"
                                                              : connection.error());
        release_ = release_of(connection.versions());
        std::map<std::string, Json> topics, brokers;
        for (const auto& topic : metadata->topics)
            topics[topic.name.value_or("")] = layout_of(topic);
        describe(connection, ConfigRole::topic, topics);
        if (!connection.error().empty()) return std::unexpected(connection.error());
        // A broker describes only itself.
        for (const auto& broker : metadata->brokers) {
            std::map<std::string, Json> one{
                {std::to_string(broker.node_id),
                 {{"id", broker.node_id}, {"rack", broker.rack.value_or("")}}}};
            BrokerConnection own(
                fmt::format("{}:{}",
                            broker.host.contains(':') ? "[" + broker.host + "]" : broker.host,
                            broker.port),
                settings_, go_on_);
            describe(own, ConfigRole::broker, one);
            brokers.merge(one);
        }
        // Metadata omits the brokers that are down.
        for (const auto& topic : metadata->topics)
            for (const auto& partition : topic.partitions)
                for (const std::int32_t id : partition.replica_nodes)
                    if (!brokers.contains(std::to_string(id)))
                        brokers[std::to_string(id)] = {
                            {"id", id}, {"error", fmt::format("broker {} is offline", id)}};
        const auto quorum =
            connection.ask(core::DescribeQuorumRequest{{{"__cluster_metadata", {{0}}}}});
        const bool has_voters =
            quorum && !quorum->topics.empty() && !quorum->topics.front().partitions.empty();
        return fmt::format(
            "{{\"brokerscope_snapshot\": 1, \"version\": \"{}\", \"controllers\": {},\n "
            "\"brokers\": [{}],\n \"topics\": [{}]}}\n",
            release_,
            has_voters ? quorum->topics.front().partitions.front().current_voters.size() : 0,
            lines_of(brokers), lines_of(topics));
    }

private:
    /// One line each, so that findings have a place and snapshots can be compared.
    static std::string lines_of(const std::map<std::string, Json>& items) {
        std::string text;
        for (const auto& [name, item] : items)
            text += (text.empty() ? "\n  " : ",\n  ") +
                    item.dump(-1, ' ', false, Json::error_handler_t::replace);
        return text;
    }

    static Json layout_of(core::MetadataResponse::MetadataResponseTopic topic) {
        Json json{{"name", topic.name.value_or("")}};
        if (topic.error_code != ErrorCode::none) json["error"] = to_string(topic.error_code);
        std::ranges::sort(topic.partitions, {},
                          [](const auto& one) { return one.partition_index; });
        for (const auto& partition : topic.partitions) {
            json["replicas"].push_back(partition.replica_nodes);
            json["in_sync"].push_back(partition.leader_id < 0 ? 0 : partition.isr_nodes.size());
        }
        return json;
    }

    /// Gives each item its `config`, or an `error`.
    void describe(BrokerConnection& connection, ConfigRole role,
                  std::map<std::string, Json>& items) {
        constexpr std::size_t batch = 500;
        for (auto next = items.begin(); next != items.end();) {
            core::DescribeConfigsRequest request;
            for (; next != items.end() && request.resources.size() < batch; ++next)
                request.resources.push_back(
                    {role == ConfigRole::topic ? topic_resource : broker_resource, next->first});
            const auto response = connection.ask(request).value_or(core::DescribeConfigsResponse{});
            for (const auto& result : response.results)
                if (const auto item = items.find(result.resource_name); item != items.end())
                    add_result(item->second, role, result);
        }
        for (auto& [name, item] : items)
            if (!item.contains("config") && !item.contains("error"))
                item["error"] = fmt::format("{} {} was not described. {}", to_string(role), name,
                                            connection.error());
    }

    void add_result(Json& item, ConfigRole role,
                    const core::DescribeConfigsResponse::DescribeConfigsResult& result) {
        if (result.error_code != ErrorCode::none) {
            item["error"] = to_string(result.error_code);
            return;
        }
        std::map<std::string, std::string> config;
        for (const auto& one : result.configs) {
            if (!one.value || one.is_sensitive) continue;
            if (one.name == "inter.broker.protocol.version" && release_.empty())
                release_ = config_files::leading_version(*one.value);
            // A topic takes the rest from the brokers, which may differ. A vendor can have other
            // defaults.
            const core::ConfigKey* key = core::find_config(role, one.name);
            const bool is_usual = one.config_source == default_source &&
                                  (key == nullptr || key->default_text == *one.value ||
                                   !config_files::contains_any(one.name, {"replica", "unclean"}));
            if ((role == ConfigRole::topic ? one.config_source == topic_source : !is_usual) &&
                is_kept(role, one.name, *one.value))
                config[one.name] = *one.value;
        }
        item["config"] = config;
    }

    ClientSettings settings_;
    std::function<bool()> go_on_;
    std::string release_;
};

}  // namespace

std::expected<std::string, std::string> take(const std::string& bootstrap_servers,
                                             const std::string& command_config,
                                             const std::function<bool()>& go_on) {
    const auto settings =
        command_config.empty() ? ClientSettings{} : read_client_settings(command_config);
    if (!settings) return std::unexpected(command_config + ": " + settings.error());
    std::string error = "--bootstrap-server: expected HOST:PORT";
    for (const std::string_view address : config_files::tokens(bootstrap_servers, ", ")) {
        auto text = Survey(*settings, go_on).from(std::string(address));
        if (text) return text;
        error = fmt::format("{}: {}", address, text.error());
    }
    return std::unexpected(error);
}

}  // namespace brokerscope::sim::snapshot
