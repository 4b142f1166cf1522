#include "core/config/broker_config.h"
#include "sim/scenario/read/limits.h"
#include "sim/scenario/read/read_controllers.h"
#include "sim/scenario/read/readers.h"
#include "sim/scenario/settings/role_settings.h"
#include "sim/scenario/settings/settings.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::sim::scenario {

Settings read_settings(const ShapedValue& view, core::ConfigRole role) {
    Settings settings;
    if (!view.is_map()) return settings;
    for (const Entry& entry : view.node()->entries)
        if (const auto value = normalize_setting(role, entry.key, entry.value.scalar))
            settings.emplace(entry.key, *value);
    return settings;
}

namespace {

/// The 1 of `broker-1`; nothing if the id does not end in a number that a broker may have.
std::optional<std::int32_t> trailing_number(std::string_view id) {
    const std::size_t dash = id.rfind('-');
    if (dash == std::string_view::npos) return std::nullopt;
    const auto number = parse_integer(id.substr(dash + 1));
    if (!number || *number < 0 || *number > 2'999) return std::nullopt;
    return static_cast<std::int32_t>(*number);
}

constexpr std::string_view assignment_interval = "group.consumer.assignment.interval.ms";
constexpr std::int32_t topic_replicas_max = 8;

class ClusterReader {
public:
    explicit ClusterReader(Diagnostics& diagnostics) : diagnostics_(diagnostics) {}

    Cluster read(const ShapedValue& view) {
        read_keys(view, cluster_, {diagnostics_});
        settings(view);
        cluster_.disk = read_disk(view["disk"], diagnostics_);
        version(view["version"]);
        features(view["features"]["transaction.version"]);
        for (const ShapedValue& fix : view["without"].items())
            if (const auto known = core::fix_from(fix.text()))
                cluster_.fixes = cluster_.fixes.without(*known);
        read_groups(view["groups"], cluster_, diagnostics_);
        if (cluster_.config.contains(assignment_interval) &&
            !cluster_.fixes.has(core::Fix::kip_1263))
            diagnostics_.remark(
                view["config"].place(),
                fmt::format("{} has no effect before version 4.3", assignment_interval));
        brokers(view["brokers"]);
        cluster_.controllers = read_controllers(view, cluster_, diagnostics_);
        if (view["brokers"].is_list())
            for (const ShapedValue& item : view["brokers"].items())
                remark_on_ignored(item["config"]);
        if (view["cpu"].text() != "none") read_keys(view["cpu"], cluster_.cpu, {diagnostics_});
        read_keys(view["network"], cluster_.network, {diagnostics_});
        for (const NamedValue& entry : view["topics"].own_entries()) {
            topic(entry);
            check_brokers_at_boot(entry, cluster_.topics.back());
        }
        return std::move(cluster_);
    }

private:
    void settings(const ShapedValue& view) {
        const Settings shared = read_settings(view["config"], core::ConfigRole::broker);
        const auto of_role = [&](const ShapedValue& written) {
            Settings own = read_settings(written, core::ConfigRole::broker);
            own.insert(shared.begin(), shared.end());
            return own;
        };
        const ShapedValue of_brokers = view["broker.config"];
        const ShapedValue of_controllers = view["controller.config"];
        cluster_.config = of_role(of_brokers);
        check(of_brokers.in_file() ? of_brokers : view["config"], cluster_.config);
        Settings separate = of_role(of_controllers);
        if (view["controllers"].is_map()) {
            if (separate != shared)
                diagnostics_.add(
                    of_controllers.place(),
                    "a combined controller shares its broker's settings; move these to \"config\"");
        } else if (separate != cluster_.config) {
            check(of_controllers.in_file() ? of_controllers : view["config"], separate);
            cluster_.controller_config = std::move(separate);
        }
    }

    /// A declared topic is created before any broker with a `start` has joined.
    void check_brokers_at_boot(const NamedValue& entry, const Topic& topic) {
        if (topic.later || std::cmp_greater(topic.replication_factor, cluster_.brokers.size()))
            return;
        const auto holds_replica = [&](const Broker& broker) {
            return broker.joins_later() &&
                   std::ranges::any_of(topic.replicas, [&](const auto& replicas) {
                       return std::ranges::count(replicas, broker.node_id) > 0;
                   });
        };
        if (std::cmp_greater(topic.replication_factor, cluster_.initial_brokers()) ||
            std::ranges::any_of(cluster_.brokers, holds_replica))
            diagnostics_.add(entry.place,
                             fmt::format("topic {} needs a broker that starts later; create it "
                                         "with a create-topic fault after that start",
                                         topic.name));
    }

    void features(const ShapedValue& transactions) {
        const std::int16_t highest = default_transaction_version(cluster_.fixes.release());
        cluster_.transaction_version = transactions.in_file()
                                           ? static_cast<std::int16_t>(transactions.small_integer())
                                           : highest;
        if (cluster_.transaction_version > highest && highest == 0)
            diagnostics_.add(
                transactions.place(),
                "transaction.version requires version 4.0 or later; remove one of them");
    }

    void version(const ShapedValue& view) {
        const core::Release release =
            core::release_from(view.text()).value_or(core::default_release);
        cluster_.fixes = cluster_.fixes.in(release);
        std::string missing;
        for (const core::FixRow& fix : core::fix_table)
            if (!fix.is_in(release) && fix.is_in(core::default_release))
                missing += fmt::format("{}{}", missing.empty() ? "" : ", ", fix.name);
        if (!missing.empty())
            diagnostics_.remark(view.place(),
                                fmt::format("version {} is Kafka 4.1 without {}; no other "
                                            "difference is simulated, not even its defaults",
                                            core::to_string(release), missing));
    }

    void check(const ShapedValue& config, const Settings& settings) {
        auto why = find_excess(settings);
        if (!why) why = find_contradiction(core::ConfigRole::broker, settings);
        if (why) diagnostics_.add(config.place(), *why);
    }

    /// What a controller would refuse the topic for: its own settings together with those that the
    /// brokers have for all topics.
    void check_topic(const ShapedValue& config, const Settings& own) {
        core::BrokerConfig together;
        for (const auto& [name, value] : of_controller()) (void)together.apply(name, value);
        if (own.empty() || !together.topic.check()) return;  // what brokers say is told there
        for (const auto& [name, value] : own) (void)together.topic.apply(name, value);
        if (const auto possible = together.topic.check(); !possible)
            diagnostics_.add(config.place(), possible.error());
    }

    const Settings& of_controller() const {
        return cluster_.controllers.empty()
                   ? cluster_.config
                   : controller_settings(cluster_, cluster_.controllers.front());
    }

    /// One broker's value of a setting that controllers read counts only if a controller has it.
    void remark_on_ignored(const ShapedValue& config) {
        for (const auto& setting : read_settings(config, core::ConfigRole::broker)) {
            const std::string& name = setting.first;
            const auto agrees = [&](const Controller& controller) {
                const Settings& own = controller_settings(cluster_, controller);
                const auto set = own.find(name);
                return set != own.end()
                           ? set->second == setting.second
                           : core::find_config(core::ConfigRole::broker, name)->default_text ==
                                 setting.second;
            };
            if (role_reading(name, cluster_.fixes) != ReadBy::controllers ||
                std::ranges::any_of(cluster_.controllers, agrees))
                continue;
            diagnostics_.remark(
                config.place(),
                fmt::format("{}: a per-broker value is ignored {}", name,
                            name == "min.insync.replicas"
                                ? "since Kafka 4.1; set it for the cluster or for a topic"
                                : "because the controllers read it; set it for the cluster"));
        }
    }

    void brokers(const ShapedValue& view) {
        if (!view.is_list()) {
            const auto count = static_cast<std::int32_t>(
                std::clamp<std::int64_t>(parse_integer(view.text()).value_or(3), 1, 100));
            for (std::int32_t i = 1; i <= count; ++i)
                cluster_.brokers.push_back({fmt::format("broker-{}", i), core::BrokerId{i}, "",
                                            cluster_.config, cluster_.disk});
            return;
        }
        std::set<std::int32_t> numbers;
        for (const ShapedValue& item : view.items()) {
            Broker broker;
            read_keys(item, broker, {diagnostics_});
            if (parse_integer(broker.id) >= 0) broker.id.insert(0, "broker-");
            const auto number = trailing_number(broker.id);
            if (!number && is_id(broker.id))
                diagnostics_.add(
                    item["id"].place(),
                    fmt::format("\"{}\" must end in a broker ID from 0 to 2999, as in broker-1",
                                broker.id));
            if (number && !numbers.insert(*number).second)
                diagnostics_.add(
                    item["id"].place(),
                    fmt::format("duplicate broker ID {}; give each broker its own", *number));
            broker.node_id = core::BrokerId{number.value_or(0)};
            broker.config = read_settings(item["config"], core::ConfigRole::broker);
            broker.config.insert(cluster_.config.begin(), cluster_.config.end());
            if (item["config"].present()) check(item["config"], broker.config);
            broker.disk =
                item["disk"].present() ? read_disk(item["disk"], diagnostics_) : cluster_.disk;
            cluster_.brokers.push_back(std::move(broker));
        }
        if (!cluster_.brokers.empty() && cluster_.initial_brokers() == 0)
            diagnostics_.add(view.place(),
                             "no broker boots with the cluster; remove \"start\" from one");
    }

public:
    /// A topic that a fault makes, as part of a cluster that is read already.
    ClusterReader(Diagnostics& diagnostics, Cluster& cluster)
        : diagnostics_(diagnostics), cluster_(std::move(cluster)) {}
    Cluster add_later(const std::string& name, const ShapedValue& view, bool is_deleted) {
        const bool is_there =
            std::ranges::find(cluster_.topics, name, &Topic::name) != cluster_.topics.end();
        if (is_there && is_deleted) {
            if (view.node()->entries.size() > 1)
                diagnostics_.add(view.place(),
                                 fmt::format("the deleted topic {} is re-created with its original "
                                             "settings; remove every key except \"topic\"",
                                             name));
            return std::move(cluster_);
        }
        if (is_there)
            diagnostics_.add(view["topic"].place(),
                             fmt::format("topic \"{}\" already exists; choose another name", name));
        topic({&name, view.place(), view});
        cluster_.topics.back().later = true;
        return std::move(cluster_);
    }

private:
    void topic(const NamedValue& entry) {
        const ShapedValue& view = entry.value;
        Topic topic;
        topic.name = *entry.name;
        topic.automatic = topic.later = view.text() == "automatic";
        apply_defaults(entry, topic);
        topic.config = read_settings(view["config"], core::ConfigRole::topic);
        check_topic(view["config"], topic.config);
        if (topic.name.starts_with("__"))
            diagnostics_.add(entry.place,
                             fmt::format("\"{}\" starts with \"__\", which is reserved for "
                                         "internal topics; choose another name",
                                         topic.name));
        read_keys(view, topic, {diagnostics_});
        if (view["replicas"].in_file()) placement(view, topic);
        if (topic.replication_factor > static_cast<std::int32_t>(cluster_.brokers.size()))
            diagnostics_.add(
                view["replication.factor"].place(),
                fmt::format("the replication factor {} of {} exceeds the number of brokers ({}); "
                            "lower it or add brokers",
                            topic.replication_factor, topic.name, cluster_.brokers.size()));
        cluster_.topics.push_back(std::move(topic));
    }

    /// The controller fills in what CreateTopics leaves open. A broker that creates a topic
    /// automatically sends its own values (AutoTopicCreationManager.scala).
    void apply_defaults(const NamedValue& entry, Topic& topic) {
        const ShapedValue& view = entry.value;
        if (view["replicas"].in_file()) return;
        core::BrokerConfig broker;
        for (const auto& [name, value] : topic.automatic ? cluster_.config : of_controller())
            (void)broker.apply(name, value);
        const std::int64_t brokers = std::ssize(cluster_.brokers);
        // `check` reports a value above the limit.
        topic.partitions = std::min(broker.num_partitions, topic_partitions_max);
        if (view["replication.factor"].in_file()) return;
        const bool has_few_brokers = topic.automatic || brokers <= topic_replicas_max;
        const std::int64_t most = has_few_brokers ? brokers : topic_replicas_max;
        if (broker.default_replication_factor <= most) {
            topic.replication_factor = broker.default_replication_factor;
            return;
        }
        diagnostics_.add(
            entry.place,
            fmt::format("topic {} gets default.replication.factor={} from the brokers, which "
                        "exceeds {} ({}); lower it, or set \"replication.factor\" for the topic",
                        topic.name, broker.default_replication_factor,
                        has_few_brokers ? "the number of brokers" : "the limit for a topic", most));
    }

    void placement(const ShapedValue& view, Topic& topic) {
        const std::vector<ShapedValue> lists = view["replicas"].items();
        if (lists.empty()) return;
        for (const ShapedValue& list : lists) {
            std::vector<core::BrokerId> replicas;
            for (const ShapedValue& number : list.items())
                replicas.push_back(replica(number, replicas));
            if (list.items().size() != lists[0].items().size())
                diagnostics_.add(list.place(),
                                 "all partitions of a topic must have the same number of replicas");
        }
        const auto partitions = static_cast<std::int32_t>(lists.size());
        const auto factor = static_cast<std::int32_t>(lists[0].items().size());
        contradiction(view["partitions"], topic.partitions, partitions, "partitions");
        contradiction(view["replication.factor"], topic.replication_factor, factor, "replicas");
        topic.partitions = partitions;
        topic.replication_factor = std::max(factor, 1);
    }

    core::BrokerId replica(const ShapedValue& number, const std::vector<core::BrokerId>& before) {
        const core::BrokerId id{number.small_integer()};
        const bool exists = std::ranges::any_of(
            cluster_.brokers, [&](const Broker& broker) { return broker.node_id == id; });
        if (!exists)
            diagnostics_.add(number.place(),
                             fmt::format("there is no broker with ID {}", id.value));
        if (std::ranges::find(before, id) != before.end())
            diagnostics_.add(number.place(),
                             fmt::format("broker {} is listed twice for this partition", id.value));
        return id;
    }

    void contradiction(const ShapedValue& written, std::int32_t value, std::int32_t placed,
                       std::string_view what) {
        if (!written.in_file() || value == placed) return;
        diagnostics_.add(
            written.place(),
            fmt::format("this sets {} {}, but the \"replicas\" list has {}; make them agree", value,
                        what, placed));
    }

    Diagnostics& diagnostics_;
    Cluster cluster_;
};

}  // namespace

std::int64_t brokers_at_boot(const ShapedValue& brokers) {
    if (!brokers.is_list()) return parse_integer(brokers.text()).value_or(3);
    return std::ranges::count_if(brokers.items(), [](const ShapedValue& item) {
        return !item["start"].in_file() || item["start"].duration() == core::Duration{};
    });
}

Cluster read_cluster(const ShapedValue& view, Diagnostics& diagnostics) {
    return ClusterReader(diagnostics).read(view);
}

void read_later_topics(const ShapedValue& faults, Cluster& cluster, Diagnostics& diagnostics) {
    std::set<std::string, std::less<>> deleted;
    for_each_action(faults, "delete-topic",
                    [&](const ShapedValue& view) { deleted.insert(view.string()); });
    for_each_action(faults, "create-topic", [&](const ShapedValue& view) {
        const std::string name = view["topic"].string();
        if (is_topic_name(name))
            cluster =
                ClusterReader(diagnostics, cluster).add_later(name, view, deleted.contains(name));
    });
    for (Topic& topic : cluster.topics) topic.deleted = deleted.contains(topic.name);
    for_each_action(faults, "add-partitions", [&](const ShapedValue& view) {
        for (Topic& topic : cluster.topics)
            if (topic.name == view["topic"].text())
                topic.grown = std::max(topic.grown, std::min(view["to"].small_integer(), 1'000));
    });
}

std::vector<Link> read_links(const ShapedValue& network, const NetworkSpec& spec,
                             const DeclaredNames& names, Diagnostics& diagnostics) {
    std::vector<Link> links;
    for (const ShapedValue& view : network["links"].items()) {
        links.push_back({.latency = spec.latency, .bandwidth = spec.bandwidth});
        read_keys(view, links.back(), {diagnostics});
        for (const ShapedValue& end : view["between"].items())
            names.check_link_end(end.text(), end.place());
    }
    return links;
}

}  // namespace brokerscope::sim::scenario
