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
#include <utility>

namespace brokerscope::sim::scenario {
namespace {

std::string write_text(const Text& text) {
    if (text.by_language.size() == 1 && text.by_language.begin()->first.empty())
        return yaml_scalar(text.by_language.begin()->second);
    FlowMap map;
    for (const auto& [language, words] : text.by_language) map.add(language, yaml_scalar(words));
    return map.text();
}

std::string span(core::Duration duration) { return yaml_scalar(to_string(duration)); }
std::string bandwidth(std::int64_t bytes) { return size_to_string(bytes) + "/s"; }

class ScenarioWriter {
public:
    ScenarioWriter(const Scenario& scenario, const WriteOptions& options)
        : scenario_(scenario), options_(options) {}

    std::string write() {
        head();
        cluster();
        clients();
        services();
        list("faults", faults());
        std::vector<std::string> models;
        models.reserve(scenario_.fault_models.size());
        for (const FaultModel model : scenario_.fault_models) models.emplace_back(to_string(model));
        if (!models.empty()) line(0, "fault.models", flow_list(models));
        expect();
        draws();
        return std::move(out_);
    }

private:
    void line(int indent, std::string_view key, std::string_view value) {
        out_ += fmt::format("{:{}}{}:{}{}\n", "", indent, yaml_scalar(key),
                            value.empty() ? "" : " ", value);
    }
    void list(std::string_view key, const std::vector<std::string>& items) {
        if (items.empty()) return;
        line(0, key, "");
        for (const std::string& item : items) out_ += "  - " + item + "\n";
    }

    void head() {
        line(0, "scenario", yaml_scalar(scenario_.id));
        line(0, "title", write_text(scenario_.title));
        if (!scenario_.summary.by_language.empty())
            line(0, "summary", write_text(scenario_.summary));
        line(0, "group", scenario_.group);
        if (!scenario_.teaches.empty()) line(0, "teaches", write_words(scenario_.teaches));
        if (!scenario_.source.empty()) line(0, "source", write_words(scenario_.source));
        line(0, "seed", fmt::format("{}", scenario_.seed));
        line(0, "duration", span(scenario_.duration));
        line(0, "until", scenario_.until ? write_event(*scenario_.until, {}) : "quiet");
        constexpr std::string_view settles[] = {"all", "core", "none"};
        line(0, "settle", settles[static_cast<std::size_t>(scenario_.settle)]);
    }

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

    std::string settings(core::ConfigRole role, Settings values) {
        if (options_.configuration_defaults)
            values = without_idle_defaults(with_defaults(role, values), values, "");
        FlowMap map;
        for (const auto& [name, value] : values)
            map.add(name, yaml_scalar(write_setting(role, name, value)));
        return map.text();
    }

    /// A line a setting when the defaults are among them: nobody reads a hundred on one line.
    void settings_block(int indent, std::string_view key, core::ConfigRole role, Settings values,
                        std::string_view profile = {}) {
        if (!options_.configuration_defaults) {
            if (!values.empty()) line(indent, key, settings(role, std::move(values)));
            return;
        }
        const Settings own = std::exchange(
            values, without_idle_defaults(with_defaults(role, profile, values), values, key));
        if (!scenario_.cluster.fixes.has(core::Fix::kip_1263))
            std::erase_if(values, [&](const auto& one) {
                return one.first.ends_with(".assignment.interval.ms") && !own.contains(one.first);
            });
        line(indent, key, values.empty() ? "{}" : "");
        for (const auto& [name, value] : values)
            line(indent + 2, name, yaml_scalar(write_setting(role, name, value)));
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

    static std::string disk(const Disk& disk) {
        FlowMap map;
        map.add("profile", write_disk_profile(disk));
        if (disk.file_system == Disk::FileSystem::posix) map.add("file.system", "posix");
        if (disk.size > 0) map.add("size", size_to_string(disk.size));
        return map.text();
    }

    void brokers() {
        const Cluster& cluster = scenario_.cluster;
        if (brokers_are_plain())
            return line(2, "brokers",
                        fmt::to_string(static_cast<std::int64_t>(cluster.brokers.size())));
        line(2, "brokers", "");
        for (const Broker& broker : cluster.brokers) {
            FlowMap map;
            map.add("id", yaml_scalar(broker.id));
            if (!broker.rack.empty()) map.add("rack", yaml_scalar(broker.rack));
            if (broker.disk != cluster.disk) map.add("disk", disk(broker.disk));
            if (broker.joins_later()) map.add("start", span(broker.start));
            FlowMap own;
            for (const auto& [name, value] : broker.config) {
                const auto shared = cluster.config.find(name);
                if (shared == cluster.config.end() || shared->second != value)
                    own.add(name,
                            yaml_scalar(write_setting(core::ConfigRole::broker, name, value)));
            }
            if (!own.empty()) map.add("config", own.text());
            out_ += "    - " + map.text() + "\n";
        }
    }

    /// What both roles have in common is `config`.
    void server_settings(bool is_combined) {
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
        settings_block(2, "config", core::ConfigRole::broker, shared);
        const auto overrides = [&](std::string_view key, const Settings& all) {
            FlowMap own;
            for (const auto& [name, value] : all)
                if (!shared.contains(name))
                    own.add(name,
                            yaml_scalar(write_setting(core::ConfigRole::broker, name, value)));
            if (!own.empty()) line(2, key, own.text());
        };
        overrides("broker.config", cluster.config);
        if (!is_combined) overrides("controller.config", of_controllers);
    }

    std::string separate_controllers() const {
        std::vector<std::string> items;
        items.reserve(scenario_.cluster.controllers.size());
        for (const Controller& one : scenario_.cluster.controllers)
            items.push_back(one.rack.empty() ? "{}"
                                             : fmt::format("{{rack: {}}}", yaml_scalar(one.rack)));
        return std::ranges::count(items, "{}") == std::ssize(items) ? fmt::to_string(items.size())
                                                                    : flow_list(items);
    }

    void cluster() {
        const Cluster& cluster = scenario_.cluster;
        line(0, "cluster", "");
        brokers();
        const bool is_combined = std::ranges::any_of(
            cluster.controllers, [](const Controller& one) { return !one.broker.empty(); });
        line(2, "controllers",
             is_combined ? fmt::format("{{combined: {}}}", cluster.controllers.size())
                         : separate_controllers());
        server_settings(is_combined);
        if (const core::Release release = cluster.fixes.release(); release != core::default_release)
            line(2, "version", fmt::format("\"{}\"", core::to_string(release)));
        if (cluster.transaction_version < default_transaction_version(cluster.fixes.release()))
            line(2, "features",
                 fmt::format("{{transaction.version: {}}}", cluster.transaction_version));
        if (!cluster.groups.empty()) line(2, "groups", "");
        for (const auto& [group, config] : cluster.groups) {
            FlowMap map;
            for (const auto& [name, value] : config)
                map.add(name, yaml_scalar(
                                  write_setting(core::ConfigRole::broker, "group." + name, value)));
            line(4, yaml_scalar(group), map.text());
        }
        std::vector<std::string> without;
        for (std::size_t i = 0; i < core::fix_count; ++i)
            if (const auto fix = static_cast<core::Fix>(i); cluster.fixes.is_taken_out(fix))
                without.emplace_back(core::to_string(fix));
        line(2, "without", flow_list(without));
        if (cluster.cpu == Cpu{}) {
            line(2, "cpu", "none");
        } else {
            FlowMap cpu;
            cpu.add("per.request", span(cluster.cpu.per_request));
            cpu.add("per.KiB", span(cluster.cpu.per_kib));
            cpu.add("copies", cluster.cpu.four_copies ? "four" : "zero");
            line(2, "cpu", cpu.text());
        }
        network();
        line(2, "disk", disk(cluster.disk));
        std::vector<const Topic*> topics;
        for (const Topic& topic : cluster.topics)
            if (!topic.later || topic.automatic) topics.push_back(&topic);
        if (!topics.empty()) line(2, "topics", "");
        for (const Topic* topic : topics) line(4, topic->name, write_topic(*topic));
    }

    void network() {
        const NetworkSpec& network = scenario_.cluster.network;
        line(2, "network", "");
        line(4, "latency", yaml_scalar(to_string(network.latency)));
        line(4, "bandwidth", bandwidth(network.bandwidth));
        if (network.links.empty()) return;
        line(4, "links", "");
        for (const Link& link : network.links) {
            FlowMap map;
            map.add("between", flow_list({yaml_scalar(link.a), yaml_scalar(link.b)}));
            map.add("latency", yaml_scalar(to_string(link.latency)));
            map.add("bandwidth", bandwidth(link.bandwidth));
            out_ += "      - " + map.text() + "\n";
        }
    }

    void clients() {
        const std::vector<Client>& clients = scenario_.clients;
        line(0, "clients", clients.empty() ? "{}" : "");
        for (std::size_t i = 0; i < clients.size();) {
            std::size_t end = i;
            std::int64_t instances = 0;
            for (; end < clients.size() && clients[end].family == clients[i].family; ++end)
                if (!clients[end].dormant) ++instances;
            client(clients[i], instances);
            i = end;
        }
    }

    void client(const Client& client, std::int64_t instances) {
        line(2, client.family, "");
        line(4, "profile", client.profile);
        line(4, "instances", fmt::to_string(instances));
        line(4, "start", span(client.start));
        if (!client.rack.empty()) line(4, "rack", yaml_scalar(client.rack));
        if (client.restart_after) line(4, "restart.after", span(*client.restart_after));
        if (client.quota != Quota{}) line(4, "quota", write_quota(client.quota));
        if (client.producer)
            producer(*client.producer, client.profile);
        else if (client.consumer && !client.consumer->output.empty())
            settings_block(4, "producer", core::ConfigRole::producer, client.consumer->output,
                           client.profile);
        if (client.consumer) consumer(*client.consumer, client.profile);
    }

    void producer(const ProducerSpec& producer, std::string_view profile) {
        settings_block(4, "producer", core::ConfigRole::producer, producer.config, profile);
        line(4, "send", "");
        for (const Send& entry : producer.send) out_ += "      - " + write_send(entry) + "\n";
        constexpr std::string_view failures[] = {"alarm", "ignore", "stop", "resend"};
        constexpr std::string_view restarts[] = {"next", "resend", "again"};
        line(4, "on.failure", failures[static_cast<std::size_t>(producer.on_failure)]);
        line(4, "on.restart", restarts[static_cast<std::size_t>(producer.on_restart)]);
        if (producer.close_timeout) line(4, "close.timeout", span(*producer.close_timeout));
        FlowMap tables;
        for (const DatabaseSpec& table : producer.database)
            tables.add(table.topic, write_database(table));
        if (!tables.empty()) line(4, "database", tables.text());
    }

    void services() {
        if (scenario_.services.empty()) return;
        line(0, "services", "");
        for (const Service& service : scenario_.services) {
            FlowMap map;
            map.add("takes", yaml_scalar(to_string(service.takes)));
            if (service.rate > 0) map.add("rate", fmt::to_string(service.rate) + "/s");
            map.add("queue", fmt::to_string(service.queue));
            if (!service.effect.empty()) map.add("effect", yaml_scalar(service.effect));
            line(2, service.id, map.text());
        }
    }

    void consumer(const ConsumerSpec& consumer, std::string_view profile) {
        settings_block(4, settings_key(consumer), core::ConfigRole::consumer, consumer.config,
                       profile);
        std::vector<std::string> partitions;
        for (const core::TopicPartition& partition : consumer.assign)
            partitions.push_back(yaml_scalar(core::to_string(partition)));
        if (!partitions.empty()) line(4, "assign", flow_list(partitions));
        if (!consumer.subscribe.empty()) line(4, "subscribe", write_words(consumer.subscribe));
        if (consumer.seek) line(4, "seek", seek(*consumer.seek));
        if (consumer.process.given) process(consumer.process);
    }

    static std::string seek(const Seek& seek) {
        switch (seek.to) {
            case Seek::To::beginning: return "beginning";
            case Seek::To::end: return "end";
            case Seek::To::time: return span(seek.time - core::Instant{});
        }
        UNREACHABLE("a place that is none");
    }

    void process(const Process& process) {
        line(4, "process", "");
        for (const auto& [key, value] : write_process(process)) line(6, key, value);
    }

    std::vector<std::string> faults() const {
        std::vector<std::string> list;
        for (const Fault& fault : scenario_.faults) list.push_back(to_yaml(fault));
        return list;
    }

    void figures(const std::vector<Expectation>& list, int indent) {
        for (std::size_t i = 0; i < list.size();) {
            std::size_t end = i + 1;
            while (end < list.size() && list[end].name == list[i].name) ++end;
            if (list[i].scope.empty()) {
                line(indent, list[i].name, yaml_scalar(to_string(list[i].must)));
            } else {
                FlowMap scopes;
                for (std::size_t j = i; j < end; ++j)
                    scopes.add(list[j].scope, yaml_scalar(to_string(list[j].must)));
                line(indent, list[i].name, scopes.text());
            }
            i = end;
        }
    }

    void expect() {
        const Expect& expect = scenario_.expect;
        line(0, "expect", "");
        const std::size_t before = out_.size();
        figures(expect.checks, 2);
        figures(expect.counts, 2);
        if (!expect.guarantees.empty()) line(2, "guarantee", write_guarantees(expect.guarantees));
        if (!expect.metrics.empty()) line(2, "metrics", "");
        figures(expect.metrics, 4);
        std::vector<std::string> kinds;
        for (const core::trace::KindIndex kind : expect.reaches)
            kinds.emplace_back(core::trace::kind_names[kind]);
        if (!kinds.empty()) line(2, "reaches", flow_list(kinds));
        if (!expect.broken.empty()) line(2, "broken", write_words(expect.broken));
        if (out_.size() == before) out_.insert(before - 1, " {}");
        if (options_.comparisons) comparisons();
    }
    void comparisons() {
        if (scenario_.expect.compare.empty()) return;
        out_ += "  # compare (needs the variants of the original file):\n";
        for (const Compared& one : scenario_.expect.compare) {
            FlowMap map;
            map.add("metric", yaml_scalar(one.metric)).add("variant", yaml_scalar(one.variant));
            if (one.at_least) map.add("at.least", factor_to_string(*one.at_least));
            if (one.at_most) map.add("at.most", factor_to_string(*one.at_most));
            out_ += "  #   - " + map.text() + "\n";
        }
    }

    void draws() {
        FlowMap versions;
        for (const auto& [api, version] : scenario_.versions)
            versions.add(core::to_string(api), fmt::to_string(version));
        if (!versions.empty()) line(0, "versions", versions.text());
        std::vector<std::string> choices;
        for (const Choice& choice : scenario_.choices) {
            FlowMap map;
            map.add("stream", yaml_scalar(choice.stream))
                .add("index", fmt::to_string(choice.index));
            map.add("value",
                    yaml_scalar(choice.is_duration ? to_string(core::Duration{choice.value})
                                                   : fmt::to_string(choice.value)));
            choices.push_back(map.text());
        }
        list("choices", choices);
    }

    const Scenario& scenario_;
    const WriteOptions& options_;
    std::string out_;
};

}  // namespace

std::string to_yaml(const Scenario& scenario, const WriteOptions& options) {
    return ScenarioWriter(scenario, options).write();
}

}  // namespace brokerscope::sim::scenario
