// Chooses the brokers and the topic that stand for the files.

#include "core/base/printable.h"
#include "sim/experiment/audit/intake.h"
#include "sim/scenario/forms.h"

#include <algorithm>

namespace brokerscope::sim::audit {
namespace {

constexpr std::int64_t simulated_brokers_max = 6;
constexpr std::int64_t simulated_replicas_max = 8;
constexpr std::int64_t simulated_partitions_max = 2;
constexpr std::int32_t broker_id_max = 2999;

struct KnownBroker {
    std::string name;
    std::optional<std::int32_t> id;
    std::string rack;
    SetupPart settings;
};

/// Of two values of a setting, the one that protects records less.
bool is_less_safe(std::string_view name, const std::string& value, const std::string& other) {
    if (name == "unclean.leader.election.enable") return value == "true" && other != "true";
    const auto number = scenario::parse_integer(value);
    const auto other_number = scenario::parse_integer(other);
    if (name == "log.flush.interval.messages") return number > other_number;
    return (name == "min.insync.replicas" || name.ends_with("replication.factor")) &&
           number < other_number;
}

std::int64_t count_in(const std::optional<config_files::Setting>& setting, std::int64_t otherwise) {
    return setting ? scenario::parse_integer(setting->value).value_or(otherwise) : otherwise;
}

/// Whether `other` keeps records under every fault under which `audited` does.
bool is_as_safe(const Setup& other, const Setup& audited) {
    const auto is_at_most = [](const Setup& low, const Setup& high, std::string_view name) {
        return scenario::parse_integer(low.topic_setting(name)).value_or(INT64_MAX) <=
               scenario::parse_integer(high.topic_setting(name)).value_or(INT64_MAX);
    };
    constexpr std::string_view unclean = "unclean.leader.election.enable";
    return other.replication_factor >= audited.replication_factor &&
           is_at_most(audited, other, "min.insync.replicas") &&
           is_at_most(other, audited, "flush.messages") && is_at_most(other, audited, "flush.ms") &&
           (other.topic_setting(unclean) != "true" || audited.topic_setting(unclean) == "true");
}

class ClusterIntake {
public:
    explicit ClusterIntake(IntakeBuilder& builder)
        : builder_(builder), say_(builder.say), setup_(builder.result.setup) {}

    void run() {
        collect_brokers();
        merge_broker_settings();
        take_controller_settings();
        check_quorum();
        take_offsets_topic();
        choose_topic();
        place_brokers();
        for (const ConfigFile& file : builder_.files) {
            if (!file.brokers.empty() || !file.controller.empty())
                builder_.check_placeholders(setup_.broker, file);
            if (&file == setup_.topic.file ||
                (setup_.topic.file == nullptr && !file.brokers.empty()))
                builder_.check_placeholders(setup_.topic, file);
        }
        // The scenario states these on the topic.
        setup_.broker.values.erase("num.partitions");
    }

private:
    /// A file for one broker without an ID, next to a file for the cluster, applies to every
    /// broker.
    void collect_brokers() {
        is_whole_ = std::ranges::any_of(builder_.files, &ConfigFile::whole_cluster);
        SetupPart common;
        for (const ConfigFile& file : builder_.files) {
            if (!is_whole_ || file.whole_cluster || file.brokers.empty()) continue;
            builder_.add(common, file, file.brokers.front().settings);
            common.file = &file;
        }
        for (const ConfigFile& file : builder_.files) {
            if (file.brokers.empty() || (is_whole_ && !file.whole_cluster)) continue;
            setup_.broker.file = common.file != nullptr ? common.file : &file;
            voters_ = std::max<std::int64_t>(voters_, file.voters);
            for (const config_files::Broker& broker : file.brokers) {
                auto known = std::ranges::find_if(known_, [&](const KnownBroker& other) {
                    return other.name == broker.name &&
                           (!broker.name.empty() || other.id == broker.id);
                });
                if (known == known_.end())
                    known = known_.insert(known_.end(), {broker.name, {}, "", common});
                if (broker.id) known->id = broker.id;
                if (!broker.rack.empty()) known->rack = broker.rack;
                builder_.add(known->settings, file, broker.settings);
            }
        }
    }

    void check_quorum() {
        const auto file = std::ranges::find_if(builder_.files, [](const ConfigFile& one) {
            return one.controllers == 1 || one.controllers == 2;
        });
        if (file == builder_.files.end()) return;
        builder_.result.warnings.push_back(say_(
            "{0}: a controller quorum of {1} survives no failure. With one controller down, no "
            "leader or ISR can change. Run 3 controllers, and see \"brokerscope run "
            "kraft-lost-majority\"",
            "{0}：由 {1} 个控制器组成的仲裁组经不起任何故障。一个控制器宕机后，leader 和 ISR "
            "都无法变更。"
            "请运行 3 个控制器，并参见 \"brokerscope run kraft-lost-majority\"",
            core::printable(file->path), file->controllers));
    }

    void merge_broker_settings() {
        std::set<std::string> differing;
        for (const KnownBroker& broker : known_)
            for (const auto& [name, value] : broker.settings.values)
                setup_.broker.values.try_emplace(name, value);
        for (auto& [name, merged] : setup_.broker.values)
            for (const KnownBroker& broker : known_) {
                const auto own = broker.settings.values.find(name);
                const std::string value(
                    own != broker.settings.values.end()
                        ? own->second.value
                        : core::find_config(ConfigRole::broker, name)->default_text);
                if (value != merged.value) differing.insert(name);
                if (is_less_safe(name, value, merged.value)) merged.written = merged.value = value;
            }
        std::vector<std::string> chosen;
        chosen.reserve(differing.size());
        for (const std::string& name : differing)
            chosen.push_back(name + "=" + setup_.broker.get(name));
        if (!chosen.empty())
            builder_.assume(say_("the brokers' settings differ; all are simulated with {}",
                                 "各 broker 的配置不一致；统一按 {} 模拟", say_.list(chosen)));
    }

    /// In KRaft the controller elects leaders, fences brokers and supplies the defaults of a topic.
    void take_controller_settings() {
        for (const ConfigFile& file : builder_.files) {
            if (file.controller.empty()) continue;
            SetupPart controller;
            builder_.add(controller, file, file.controller);
            if (setup_.broker.file == nullptr) setup_.broker.file = &file;
            for (const auto& [name, value] : controller.values) {
                if (name == "broker.session.timeout.ms" ||
                    (name == "unclean.leader.election.enable" && value.value == "true"))
                    setup_.broker.values.insert_or_assign(name, value);
                else if (known_.empty() || name == "default.replication.factor" ||
                         name == "num.partitions")
                    setup_.broker.values.try_emplace(name, value);
            }
        }
    }

    void take_offsets_topic() {
        for (const ConfigFile& file : builder_.files)
            for (const config_files::Topic& topic : file.topics)
                if (topic.name == "__consumer_offsets" && topic.replication_factor) {
                    const std::string name = "offsets.topic.replication.factor";
                    const std::string& count = topic.replication_factor->value;
                    setup_.broker.values.insert_or_assign(name,
                                                          SetupValue{name, count, count, &file});
                }
    }

    /// The setup with this topic, and the brokers' defaults where it has no values of its own.
    Setup with_topic(const ConfigFile& file, const config_files::Topic& topic,
                     IntakeBuilder& builder) const {
        Setup setup = setup_;
        setup.topic_name = topic.name;
        setup.topic.file = &file;
        builder.add(setup.topic, file, topic.settings);
        setup.partitions = count_in(topic.partitions, setup.broker.number("num.partitions"));
        setup.replication_factor =
            count_in(topic.replication_factor, setup.broker.number("default.replication.factor"));
        setup.replication_file = topic.replication_factor ? &file : nullptr;
        setup.replicas = topic.replicas;
        return setup;
    }

    void choose_topic() {
        using Durability = std::tuple<bool, bool, std::int64_t, std::int64_t>;
        std::optional<Durability> lowest;
        std::pair<const ConfigFile*, const config_files::Topic*> chosen;
        std::vector<Setup> topics;
        IntakeBuilder scratch(builder_.files, builder_.options);
        for (const ConfigFile& file : builder_.files)
            for (const config_files::Topic& topic : file.topics) {
                const std::string& wanted = builder_.options.topic;
                if (topic.name.starts_with("__") || (!wanted.empty() && topic.name != wanted))
                    continue;
                const Setup& setup = topics.emplace_back(with_topic(file, topic, scratch));
                const std::int64_t min_isr =
                    scenario::parse_integer(setup.topic_setting("min.insync.replicas")).value_or(1);
                const Durability durability{
                    setup.replication_factor > 1,
                    setup.topic_setting("unclean.leader.election.enable") != "true",
                    std::min(min_isr, setup.replication_factor), setup.replication_factor};
                if (lowest && *lowest <= durability) continue;
                lowest = durability;
                chosen = {&file, &topic};
            }
        if (!lowest) return use_default_topic();
        setup_ = with_topic(*chosen.first, *chosen.second, builder_);
        for (const Setup& other : topics)
            if (!is_as_safe(other, setup_))
                builder_.result.other_topics.push_back(other.topic_name);
        if (topics.size() > 1)
            builder_.assume(
                say_("only {}, the least durable of {} topics, is audited; --topic selects another",
                     "只审计 {}，它是 {} 个 topic 中最不可靠的；可用 --topic 另选",
                     setup_.topic_name, topics.size()));
        if (setup_.broker.file == nullptr)
            builder_.assume(
                say_("Kafka's defaults for the brokers, because no file configures them",
                     "没有文件配置 broker，使用 Kafka 的默认值"));
    }

    void use_default_topic() {
        if (!builder_.options.topic.empty())
            builder_.fail(fmt::format("--topic {}: the files describe no such topic",
                                      core::printable(builder_.options.topic)));
        if (setup_.broker.file == nullptr) {
            setup_.broker.set("default.replication.factor", "3");
            setup_.broker.set("min.insync.replicas", "2");
            setup_.broker.set("num.partitions", "2");
            builder_.assume(
                say_("replication factor 3 and min.insync.replicas=2, because no file describes "
                     "the cluster",
                     "没有文件描述集群，假设副本数为 3，min.insync.replicas=2"));
        } else {
            builder_.assume(
                say_("a topic with the brokers' defaults (replication factor {}), because no file "
                     "describes one",
                     "没有文件描述 topic，使用 broker 的默认值（副本数 {}）",
                     setup_.broker.number("default.replication.factor")));
        }
        setup_.partitions = setup_.broker.number("num.partitions");
        setup_.replication_factor = setup_.broker.number("default.replication.factor");
    }

    std::size_t racks_of(const std::vector<std::int32_t>& ids) const {
        std::set<std::string> racks;
        for (const KnownBroker& broker : known_)
            if (broker.id && std::ranges::count(ids, *broker.id) > 0) racks.insert(broker.rack);
        return racks.size();
    }

    /// Keeps the partitions that span the fewest racks, and adds their brokers if none are listed.
    void choose_partitions() {
        auto& replicas = setup_.replicas;
        if (setup_.partitions > simulated_partitions_max)
            builder_.assume(say_("{} of the {} partitions", "只模拟 {1} 个分区中的 {0} 个",
                                 simulated_partitions_max, setup_.partitions));
        setup_.partitions = std::min(setup_.partitions, simulated_partitions_max);
        if (setup_.replication_factor > simulated_replicas_max)
            builder_.assume(say_("{} of the {} replicas", "只模拟 {1} 个副本中的 {0} 个",
                                 simulated_replicas_max, setup_.replication_factor));
        setup_.replication_factor = std::min(setup_.replication_factor, simulated_replicas_max);
        std::ranges::stable_sort(replicas, {}, [&](const auto& ids) { return racks_of(ids); });
        replicas.resize(std::min(replicas.size(), static_cast<std::size_t>(setup_.partitions)));
        bool is_usable = true;
        for (const std::vector<std::int32_t>& ids : replicas) {
            is_usable = is_usable &&
                        std::ssize(std::set(ids.begin(), ids.end())) == setup_.replication_factor;
            for (const std::int32_t id : ids) {
                if (std::ranges::any_of(known_,
                                        [&](const KnownBroker& one) { return one.id == id; }))
                    continue;
                if (!is_whole_) known_.push_back({.id = id});
                is_usable = is_usable && !is_whole_;
            }
        }
        if (is_usable) return;
        replicas.clear();
        builder_.assume(
            say_("Kafka's own replica assignment, because the topic's does not match the brokers",
                 "topic 的副本分配与 broker 不符，改用 Kafka 自己的分配"));
    }

    /// The brokers with replicas come first, then one of each rack in turn.
    void choose_brokers() {
        std::map<std::string, int> seen;
        std::vector<std::pair<int, const KnownBroker*>> ranked;
        for (const KnownBroker& broker : known_) {
            const bool has_replica = std::ranges::any_of(setup_.replicas, [&](const auto& ids) {
                return std::ranges::count(ids, broker.id.value_or(-1)) > 0;
            });
            ranked.emplace_back(has_replica ? 0 : ++seen[broker.rack], &broker);
        }
        std::ranges::stable_sort(ranked, {}, [](const auto& entry) { return entry.first; });
        const std::int64_t needed =
            std::ranges::count_if(ranked, [](const auto& entry) { return entry.first == 0; });
        const std::int64_t kept =
            std::max({simulated_brokers_max, needed, setup_.replication_factor});
        if (std::ssize(ranked) > kept) {
            builder_.assume(say_("{} of the {} brokers", "只模拟 {1} 个 broker 中的 {0} 个", kept,
                                 ranked.size()));
            ranked.resize(static_cast<std::size_t>(kept));
        }
        std::set<std::int32_t> ids;
        for (const auto& [rank, broker] : ranked)
            if (broker->id && *broker->id <= broker_id_max) ids.insert(*broker->id);
        std::map<std::int32_t, std::int32_t> new_ids;
        std::vector<std::string> racks;
        for (const auto& [rank, broker] : ranked) {
            const auto next = static_cast<std::int32_t>(setup_.brokers.size() + 1);
            const std::int32_t id = ids.size() == ranked.size() ? broker->id.value_or(next) : next;
            new_ids.try_emplace(broker->id.value_or(-1), id);
            setup_.brokers.push_back({id, rack_name(broker->rack, racks)});
        }
        for (std::vector<std::int32_t>& replicas : setup_.replicas)
            for (std::int32_t& id : replicas) id = new_ids[id];
    }

    /// The user's name if a scenario can use it.
    static std::string rack_name(const std::string& rack, std::vector<std::string>& seen) {
        if (rack.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos &&
            (rack.empty() || rack[0] >= 'a'))
            return rack;
        if (std::ranges::find(seen, rack) == seen.end()) seen.push_back(rack);
        return fmt::format("rack-{}", std::ranges::find(seen, rack) - seen.begin() + 1);
    }

    void place_brokers() {
        const std::size_t configured = known_.size();
        choose_partitions();
        choose_brokers();
        if (is_whole_ && std::cmp_less(configured, setup_.replication_factor))
            builder_.assume(
                say_("{0} brokers, because replication factor {0} needs them; with the {1} in the "
                     "file, Kafka cannot create the topic",
                     "{0} 个 broker，因为副本数是 {0}；文件中只有 {1} 个，Kafka 无法创建该 topic",
                     setup_.replication_factor, configured));
        const std::string offsets = "offsets.topic.replication.factor";
        const std::int64_t offset_replicas =
            std::min(setup_.broker.number(offsets), simulated_replicas_max);
        if (!is_whole_)
            setup_.grow_to(std::max(
                {std::int64_t{3}, std::min(voters_, simulated_brokers_max), offset_replicas}));
        setup_.grow_to(setup_.replication_factor);
        if (setup_.has_racks() && setup_.brokers.size() > configured) {
            for (SetupBroker& broker : setup_.brokers)
                if (broker.rack.empty()) broker.rack = fmt::format("other-{}", broker.id);
            builder_.assume(say_("each broker without a file is in its own rack",
                                 "没有配置文件的 broker 各在一个机架"));
        }
        const std::int64_t count = std::ssize(setup_.brokers);
        if (!is_whole_)
            builder_.result.assumed.insert(builder_.result.assumed.begin(),
                                           say_("{} brokers", "{} 个 broker", count));
        if (setup_.broker.number(offsets) <= count) return;
        if (std::cmp_greater(setup_.broker.number(offsets), configured))
            builder_.assume(
                say_("{0}={1}; with its value of {2}, no consumer group can start until there are "
                     "{2} brokers",
                     "{0}={1}；若保持 {2}，在 broker 达到 {2} 个之前消费组无法启动", offsets, count,
                     setup_.broker.number(offsets)));
        setup_.broker.set(offsets, std::to_string(count));
    }

    IntakeBuilder& builder_;
    const Wording& say_;
    Setup& setup_;
    std::vector<KnownBroker> known_;
    bool is_whole_ = false;  ///< `known_` are all the brokers
    std::int64_t voters_ = 0;
};

}  // namespace

void take_in_cluster(IntakeBuilder& builder) { ClusterIntake(builder).run(); }

}  // namespace brokerscope::sim::audit
