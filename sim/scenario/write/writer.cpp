#include "sim/scenario/write/writer.h"

#include "core/config/share_config.h"
#include "sim/scenario/fault_models.h"
#include "sim/scenario/guarantees.h"
#include "sim/scenario/read/upgrade.h"
#include "sim/scenario/settings/role_settings.h"
#include "sim/scenario/settings/settings.h"
#include "sim/scenario/share_groups.h"
#include "sim/scenario/transactions.h"
#include "sim/scenario/write/writer_parts.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace brokerscope::sim::scenario {
namespace {

const Shape& shape_at(const Shape& map, std::string_view key) { return *map.key(key)->shape; }

template <class Map>
std::string write_settings(core::ConfigRole role, const Settings& values) {
    Map map;
    for (const auto& [name, value] : values)
        map.add(name, yaml_scalar(write_setting(role, name, value)));
    return values.empty() ? "" : map.text();
}

/// The broker settings of `all` that `shared` does not have with the same value.
std::string write_overrides(Settings all, const Settings& shared) {
    std::erase_if(all, [&](const auto& setting) { return std::ranges::contains(shared, setting); });
    return write_settings<FlowMap>(core::ConfigRole::broker, all);
}

template <class T>
std::vector<std::string> write_each(const std::vector<T>& items, const auto& write) {
    std::vector<std::string> written;
    written.reserve(items.size());
    for (const T& item : items) written.emplace_back(write(item));
    return written;
}

std::string or_empty_map(const std::string& block) { return block.empty() ? "{}" : block; }

/// A key is omitted if its list is empty.
std::string flow_list_if_any(const std::vector<std::string>& items) {
    return items.empty() ? "" : flow_list(items);
}

/// Writes the keys that are stored in a member from their rows, and the others itself.
class ScenarioWriter {
public:
    ScenarioWriter(const Scenario& scenario, const WriteOptions& options)
        : scenario_(scenario), options_(options) {}

    std::string write() const {
        const auto fault = [](const Fault& one) { return to_yaml(one); };
        const auto model = [](FaultModel one) { return to_string(one); };
        WrittenMap map(scenario_shape);
        map.set_all(scenario_);
        map.set("until", scenario_.until ? to_yaml(*scenario_.until, Nth{}) : "quiet");
        map.set("cluster", cluster());
        map.set("clients", or_empty_map(clients()));
        map.set("services", services());
        map.set("faults", block_list(write_each(scenario_.faults, fault)));
        map.set("fault.models", flow_list_if_any(write_each(scenario_.fault_models, model)));
        map.set("expect", or_empty_map(expect()) + comparisons());
        map.set("versions", versions());
        map.set("choices", block_list(write_each(scenario_.choices, choice)));
        return map.block().text().substr(1) + '\n';
    }

private:
    /// Share groups and consumer groups have different settings. The defaults of the internal topic
    /// are omitted too, because they shrink to fit the cluster.
    Settings without_idle_defaults(Settings all, const Settings& own, std::string_view key) const {
        const bool shares = key != "consumer" && has_share_consumers(scenario_);
        std::erase_if(all, [&](const auto& setting) {
            const std::string& name = setting.first;
            if (own.contains(name)) return false;
            // These defaults are lowered, so they would be wrong as explicit values.
            if (std::ranges::count(internal_replication_factors, name) > 0)
                return scenario_.cluster.initial_brokers() < 3;
            if (core::is_share_setting(name)) return !shares || name.contains(".state.topic.");
            return key == "share-consumer" && std::ranges::count(not_for_share_consumers, name) > 0;
        });
        return all;
    }

    /// A line a setting when the defaults are among them: nobody reads a hundred on one line.
    std::string settings(std::string_view key, core::ConfigRole role, const Settings& own,
                         std::string_view profile = {}) const {
        if (!options_.configuration_defaults) return write_settings<FlowMap>(role, own);
        Settings values = without_idle_defaults(with_defaults(role, profile, own), own, key);
        if (!scenario_.cluster.fixes.has(core::Fix::kip_1263))
            std::erase_if(values, [&](const auto& one) {
                return one.first.ends_with(".assignment.interval.ms") && !own.contains(one.first);
            });
        return or_empty_map(write_settings<BlockMap>(role, values));
    }

    bool brokers_are_plain() const {
        const Cluster& cluster = scenario_.cluster;
        for (std::size_t i = 0; i < cluster.brokers.size(); ++i) {
            const Broker& broker = cluster.brokers[i];
            if (broker.id != fmt::format("broker-{}", i + 1) || !broker.rack.empty() ||
                broker.config != cluster.config || broker.disk != cluster.disk ||
                broker.joins_later())
                return false;
        }
        return true;
    }

    std::string brokers() const {
        const Cluster& cluster = scenario_.cluster;
        if (brokers_are_plain()) return std::to_string(cluster.brokers.size());
        return block_list(write_each(cluster.brokers, [&](const Broker& broker) {
            WrittenMap map(*shape_at(cluster_shape, "brokers").item);
            if (broker.disk != cluster.disk) map.set("disk", write_value(broker.disk, disk_shape));
            map.set("config", write_overrides(broker.config, cluster.config));
            return map.set_all(broker).text();
        }));
    }

    bool has_combined_controllers() const {
        return std::ranges::any_of(scenario_.cluster.controllers,
                                   [](const Controller& one) { return !one.broker.empty(); });
    }

    std::string controllers() const {
        const std::vector<Controller>& all = scenario_.cluster.controllers;
        if (has_combined_controllers()) return fmt::format("{{combined: {}}}", all.size());
        const auto items = write_each(all, [](const Controller& one) {
            return write_value(one, *shape_at(cluster_shape, "controllers").item);
        });
        return std::ranges::count(items, "{}") == std::ssize(items) ? std::to_string(items.size())
                                                                    : flow_list(items);
    }

    /// What both roles have in common is `config`.
    void server_settings(WrittenMap& map) const {
        const Cluster& cluster = scenario_.cluster;
        const Settings of_controllers = cluster.controller_config.value_or(cluster.config);
        Settings shared = cluster.config;
        std::erase_if(shared, [&](const auto& setting) {
            return std::ranges::count(of_controllers, setting) == 0;
        });
        // Among all the defaults, an explicit 3 would look like the output of an earlier release.
        if (cluster.initial_brokers() < 3 &&
            (options_.configuration_defaults || is_output_of_an_earlier_show(shared)))
            std::erase_if(shared, [](const auto& setting) {
                return setting.second == "3" &&
                       std::ranges::count(internal_replication_factors, setting.first) > 0;
            });
        map.set("config", settings("config", core::ConfigRole::broker, shared));
        map.set("broker.config", write_overrides(cluster.config, shared));
        if (!has_combined_controllers())
            map.set("controller.config", write_overrides(of_controllers, shared));
    }

    std::string groups() const {
        BlockMap groups;
        for (const auto& [group, config] : scenario_.cluster.groups) {
            FlowMap map;
            for (const auto& [name, value] : config)
                map.add(name, yaml_scalar(
                                  write_setting(core::ConfigRole::broker, "group." + name, value)));
            groups.add(group, map.text());
        }
        return groups.text();
    }

    std::string network() const {
        const NetworkSpec& network = scenario_.cluster.network;
        const Shape& shape = shape_at(cluster_shape, "network");
        const auto link = [&](const Link& one) {
            return write_value(one, *shape_at(shape, "links").item);
        };
        WrittenMap map(shape);
        map.set_all(network).set("links", block_list(write_each(network.links, link)));
        return map.block().text();
    }

    std::string topics() const {
        BlockMap topics;
        for (const Topic& topic : scenario_.cluster.topics) {
            WrittenMap map(topic_shape);
            if (topic.automatic)
                topics.add(topic.name, "automatic");
            else if (!topic.later)
                topics.add(topic.name, write_topic(map, topic).text());
        }
        return topics.text();
    }

    std::string cluster() const {
        const Cluster& cluster = scenario_.cluster;
        WrittenMap map(cluster_shape);
        map.set_all(cluster).set("brokers", brokers()).set("controllers", controllers());
        server_settings(map);
        if (const core::Release release = cluster.fixes.release(); release != core::default_release)
            map.set("version", fmt::format("\"{}\"", core::to_string(release)));
        if (cluster.transaction_version < default_transaction_version(cluster.fixes.release()))
            map.set("features",
                    fmt::format("{{transaction.version: {}}}", cluster.transaction_version));
        std::vector<std::string> without;
        for (std::size_t i = 0; i < core::fix_count; ++i)
            if (const auto fix = static_cast<core::Fix>(i); cluster.fixes.is_taken_out(fix))
                without.emplace_back(core::to_string(fix));
        map.set("without", flow_list(without));
        map.set("cpu", cluster.cpu == Cpu{}
                           ? "none"
                           : write_value(cluster.cpu, shape_at(cluster_shape, "cpu")));
        map.set("disk", write_value(cluster.disk, disk_shape));
        map.set("groups", groups()).set("network", network()).set("topics", topics());
        return map.block().text();
    }

    std::string clients() const {
        const std::vector<Client>& clients = scenario_.clients;
        BlockMap families;
        for (std::size_t i = 0; i < clients.size();) {
            std::size_t end = i;
            std::int64_t instances = 0;
            for (; end < clients.size() && clients[end].family == clients[i].family; ++end)
                if (!clients[end].dormant) ++instances;
            families.add(clients[i].family, client(clients[i], instances));
            i = end;
        }
        return families.text();
    }

    std::string client(const Client& client, std::int64_t instances) const {
        WrittenMap map(client_shape);
        map.set_all(client).set("instances", std::to_string(instances));
        if (client.consumer) consumer(map, *client.consumer, client.profile);
        if (client.producer) producer(map, *client.producer, client.profile);
        return map.block().text();
    }

    void producer(WrittenMap& map, const ProducerSpec& producer, std::string_view profile) const {
        map.set_all(producer);
        map.set("producer",
                settings("producer", core::ConfigRole::producer, producer.config, profile));
        map.set("send", block_list(write_each(producer.send, [](const Send& send) {
                    WrittenMap entry(send_entry_shape);
                    return write_send(entry, send).text();
                })));
        FlowMap tables;
        for (const DatabaseSpec& table : producer.database)
            tables.add(table.topic, write_value(table, *shape_at(client_shape, "database").value));
        if (!tables.empty()) map.set("database", tables.text());
    }

    void consumer(WrittenMap& map, const ConsumerSpec& consumer, std::string_view profile) const {
        map.set_all(consumer);
        if (!consumer.output.empty())
            map.set("producer",
                    settings("producer", core::ConfigRole::producer, consumer.output, profile));
        const std::string_view key = settings_key(consumer);
        map.set(key, settings(key, core::ConfigRole::consumer, consumer.config, profile));
        if (!consumer.process.given) return;
        WrittenMap process(shape_at(client_shape, "process"));
        map.set("process", process.set_all(consumer.process).block().text());
    }

    std::string services() const {
        BlockMap map;
        for (const Service& service : scenario_.services)
            map.add(service.id, write_value(service, *shape_at(scenario_shape, "services").value));
        return map.text();
    }

    static void figures(BlockMap& map, const std::vector<Expectation>& list) {
        for (std::size_t i = 0; i < list.size();) {
            std::size_t end = i + 1;
            while (end < list.size() && list[end].name == list[i].name) ++end;
            if (list[i].scope.empty()) {
                map.add(list[i].name, yaml_scalar(to_string(list[i].must)));
            } else {
                FlowMap scopes;
                for (std::size_t j = i; j < end; ++j)
                    scopes.add(list[j].scope, yaml_scalar(to_string(list[j].must)));
                map.add(list[i].name, scopes.text());
            }
            i = end;
        }
    }

    /// Checks and counts stay in the order of the file.
    std::string expect() const {
        const Expect& expect = scenario_.expect;
        BlockMap map;
        figures(map, expect.checks);
        figures(map, expect.counts);
        if (!expect.guarantees.empty()) map.add("guarantee", write_guarantees(expect.guarantees));
        BlockMap metrics;
        figures(metrics, expect.metrics);
        if (!expect.metrics.empty()) map.add("metrics", metrics.text());
        const auto name = [](core::trace::KindIndex kind) { return core::trace::kind_names[kind]; };
        if (!expect.reaches.empty())
            map.add("reaches", flow_list(write_each(expect.reaches, name)));
        if (!expect.broken.empty())
            map.add("broken", write_value(expect.broken, shape_at(expect_shape, "broken")));
        return map.text();
    }

    std::string comparisons() const {
        if (!options_.comparisons || scenario_.expect.compare.empty()) return {};
        std::string comment = "\n# compare (needs the variants of the original file):";
        for (const Compared& one : scenario_.expect.compare)
            comment += "\n#   - " + write_value(one, *shape_at(expect_shape, "compare").item);
        return comment;
    }

    std::string versions() const {
        FlowMap map;
        for (const auto& [api, version] : scenario_.versions)
            map.add(core::to_string(api), std::to_string(version));
        return map.empty() ? "" : map.text();
    }

    static std::string choice(const Choice& choice) {
        const std::string value = choice.is_duration ? to_string(core::Duration{choice.value})
                                                     : std::to_string(choice.value);
        WrittenMap map(*shape_at(scenario_shape, "choices").item);
        return map.set_all(choice).set("value", yaml_scalar(value)).text();
    }

    const Scenario& scenario_;
    const WriteOptions& options_;
};

}  // namespace

WrittenMap& write_send(WrittenMap& map, const Send& send) {
    map.set_all(send);
    if (send.is_tombstone) map.set("value", "null");
    if (const std::int64_t shift = send.timestamp_shift.ns; shift != 0)
        map.set("timestamp", yaml_scalar(fmt::format("now {} {}", shift < 0 ? '-' : '+',
                                                     to_string(core::Duration{std::abs(shift)}))));
    return map;
}

WrittenMap& write_topic(WrittenMap& map, const Topic& topic) {
    map.set("config", write_settings<FlowMap>(core::ConfigRole::topic, topic.config));
    return map.set_all(topic);
}

std::string to_yaml(const Scenario& scenario, const WriteOptions& options) {
    return ScenarioWriter(scenario, options).write();
}

}  // namespace brokerscope::sim::scenario
