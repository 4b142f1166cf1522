// Chooses the topic, and resolves what it takes from the cluster.
#include "core/base/printable.h"
#include "sim/audit/intake.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/settings/role_settings.h"

namespace brokerscope::sim::audit {

namespace {

std::int64_t count_in(const std::optional<config_files::Setting>& setting, std::int64_t otherwise) {
    return setting ? scenario::parse_integer(setting->value).value_or(otherwise) : otherwise;
}

class TopicIntake {
public:
    explicit TopicIntake(IntakeBuilder& builder)
        : builder_(builder), say_(builder.say), setup_(builder.result.setup) {}

    void run(const config_files::Topic* wanted) {
        take_offsets_topic();
        choose_topic(wanted);
        replace_unknown_values();
        check_retention();
    }

private:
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
        if (topic.replication_factor) setup.replication_origin = topic.replication_factor->origin;
        setup.replicas = topic.replicas;
        // The partitions with the fewest replicas stand for the topic.
        for (const auto& ids : topic.replicas)
            setup.replication_factor =
                std::min<std::int64_t>(setup.replication_factor, std::ssize(ids));
        std::erase_if(setup.replicas,
                      [&](const auto& ids) { return std::ssize(ids) > setup.replication_factor; });
        if (!setup.replicas.empty()) setup.partitions = std::ssize(setup.replicas);
        return setup;
    }

    static std::int64_t min_isr_of(const Setup& setup) {
        return scenario::parse_integer(setup.topic_setting("min.insync.replicas")).value_or(1);
    }

    void choose_topic(const config_files::Topic* wanted) {
        using Durability = std::tuple<bool, bool, std::int64_t, std::int64_t>;
        std::optional<Durability> lowest;
        std::pair<const ConfigFile*, const config_files::Topic*> chosen;
        IntakeBuilder scratch(builder_.files, builder_.options);
        const std::string& name = builder_.options.topic;
        for (const ConfigFile& file : builder_.files)
            for (const config_files::Topic& topic : file.topics) {
                if (wanted != nullptr
                        ? &topic != wanted
                        : topic.name.starts_with("__") || (!name.empty() && topic.name != name))
                    continue;
                const Setup setup = with_topic(file, topic, scratch);
                const Durability durability{
                    setup.replication_factor > 1,
                    setup.topic_setting("unclean.leader.election.enable") != "true",
                    std::min(min_isr_of(setup), setup.replication_factor),
                    setup.replication_factor};
                if (lowest && *lowest <= durability) continue;
                lowest = durability;
                chosen = {&file, &topic};
            }
        if (!lowest) return use_default_topic();
        setup_ = with_topic(*chosen.first, *chosen.second, builder_);
        builder_.result.origin = {chosen.second->block.file, chosen.second->block.line};
        check_health(*chosen.second);
        builder_.assume(say_("the scenarios call the topic events"));
        if (setup_.broker.file == nullptr)
            builder_.assume(
                say_("Kafka's defaults for the brokers, because no file configures them"));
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
                     "the cluster"));
        } else {
            builder_.assume(
                say_("a topic with the brokers' defaults (replication factor {}), because no file "
                     "describes one",
                     setup_.broker.number("default.replication.factor")));
        }
        setup_.partitions = setup_.broker.number("num.partitions");
        setup_.replication_factor = setup_.broker.number("default.replication.factor");
    }

    void check_health(const config_files::Topic& topic) {
        const std::int64_t needed = std::min(min_isr_of(setup_), setup_.replication_factor);
        std::set<bool> reported;
        for (const auto& [partition, count] : topic.in_sync) {
            if (count >= needed || !reported.insert(count == 0).second) continue;
            builder_.result.outages.push_back(
                {count == 0 ? "no-leader" : "under-min-isr", builder_.result.origin,
                 count == 0 ? say_("Partition {} has no leader.", partition)
                            : say_("Partition {} needs {} in-sync replicas, and has {}.", partition,
                                   needed, count)});
        }
    }

    /// Records a gap if the topic takes `name` from nodes that no file describes.
    void check_default(const std::string& name) {
        if (setup_.broker.file == nullptr) {
            // kafka-topics.sh lists the brokers' values too.
            if (setup_.topic.file != nullptr &&
                setup_.topic.file->kind != config_files::FileKind::topics)
                builder_.add_gap(
                    name, builder_.result.origin,
                    say_("{} is the cluster's, and nothing links this topic to one", name), false,
                    "cluster: CLUSTER");
            return;
        }
        const auto set = setup_.broker.values.find(name);
        const auto is_controller = [&](const config_files::Broker& node) {
            return is_read_by(node, "broker.session.timeout.ms", setup_.release);
        };
        const bool has_controller =
            std::ranges::any_of(builder_.files, [&](const ConfigFile& file) {
                return !file.controller_nodes.empty() ||
                       std::ranges::any_of(file.brokers, is_controller);
            });
        if (!has_controller && set != setup_.broker.values.end() &&
            scenario::role_reading(name, core::Fixes{}.in(setup_.release)) !=
                scenario::ReadBy::brokers)
            builder_.add_gap(name, set->second.origin,
                             say_("the controllers decide {}; add their file", name));
    }

    /// An unknown value is simulated as a safe one, so that no finding rests on a guess.
    void replace_unknown_values() {
        const std::string factor = "default.replication.factor", min_isr = "min.insync.replicas";
        bool is_unread = false;
        std::int64_t most = 3;
        for (const ConfigFile& file : builder_.files) {
            if (file.has_nodes()) builder_.check_placeholders(setup_.broker, file);
            if (!file.has_nodes() && &file != setup_.topic.file) continue;
            builder_.check_placeholders(setup_.topic, file);
            is_unread |= builder_.check_unknowns(file);
            if (file.whole_cluster) most = std::min<std::int64_t>(most, std::ssize(file.brokers));
        }
        const auto is_unknown = [&](const std::string& name) {
            return !setup_.broker.values.contains(name) && (is_unread || builder_.has_gap(name));
        };
        if (setup_.replication_file == nullptr) {
            const bool is_own = builder_.has_gap("replication.factor");
            if (!is_own) check_default(factor);
            if (setup_.broker.values.contains(factor) && !is_own)
                setup_.replication_origin = setup_.broker.values.at(factor).origin;
            if (is_own || is_unknown(factor)) setup_.replication_factor = most;
        }
        if (setup_.topic.values.contains(min_isr) || setup_.replication_factor < 2) return;
        if (!builder_.has_gap(min_isr)) check_default(min_isr);
        if (is_unknown(min_isr)) setup_.broker.set(min_isr, "2");
    }

    void check_retention() {
        constexpr std::int64_t minute = 60'000, hour = 60 * minute, week = 168 * hour;
        std::int64_t ms = week;
        for (const auto& [name, unit] : std::initializer_list<std::pair<const char*, std::int64_t>>{
                 {"log.retention.hours", hour},
                 {"log.retention.minutes", minute},
                 {"log.retention.ms", 1}})
            if (setup_.broker.values.contains(name)) ms = setup_.broker.number(name) * unit;
        if (setup_.topic.values.contains("retention.ms")) ms = setup_.topic.number("retention.ms");
        if (setup_.topic_setting("cleanup.policy").contains("compact"))
            builder_.result.skip_risks.push_back(
                say_("compaction removes the older records of a key, even if they are unread"));
        if (ms < 0 || ms >= week || setup_.topic_setting("cleanup.policy") == "compact") return;
        const std::string time = ms >= hour     ? fmt::format("{} h", ms / hour)
                                 : ms >= minute ? fmt::format("{} min", ms / minute)
                                                : fmt::format("{} ms", ms);
        builder_.result.skip_risks.push_back(
            say_("retention deletes unread records if a consumer is down for more than {}", time));
    }

    IntakeBuilder& builder_;
    const Wording& say_;
    Setup& setup_;
};

}  // namespace

void take_in_topic(IntakeBuilder& builder, const config_files::Topic* wanted) {
    TopicIntake(builder).run(wanted);
}

}  // namespace brokerscope::sim::audit
