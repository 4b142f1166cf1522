#include "sim/experiment/audit/remedies.h"

#include "sim/scenario/forms.h"

#include <algorithm>
#include <set>

namespace brokerscope::sim::audit {
namespace {

using ChangeKind = SettingChange::Kind;

class RemedyList {
public:
    RemedyList(const Setup& setup, const Wording& say) : setup_(setup), say_(say) {}

    std::vector<Remedy> remedies;

    void add_flush() {
        if (setup_.topic_setting("flush.messages") == "1") return;
        remedies.push_back(
            {{for_topic("flush.messages", "1")},
             say_("Kafka acknowledges a write once it is in the replicas' page caches, without "
                  "fsync. This change adds an fsync to every write, which costs much throughput. "
                  "The usual protection is replicas on separate power supplies.",
                  "Kafka 在数据进入各副本的页缓存后就确认，并不 fsync。此修改让每次写入都 "
                  "fsync，吞吐量会大幅下降。通常的做法是让副本使用互相独立的电源。")});
    }

    void add_replication() {
        if (setup_.replication_factor < 3) {
            const bool is_own = setup_.replication_file != nullptr;
            Remedy remedy{
                {{is_own ? ConfigRole::topic : ConfigRole::broker,
                  is_own ? "replication.factor" : "default.replication.factor", "3",
                  ChangeKind::replication_factor}},
                is_own ? ""
                       : say_("Existing topics keep their replicas until they are reassigned.",
                              "已有的 topic 要重新分配后才会增加副本。")};
            add_with_brokers(std::move(remedy));
        } else if (shares_racks()) {
            remedies.push_back({{{ConfigRole::topic, "", "", ChangeKind::reassignment}}, ""});
        }
    }

    void add_offsets_replication() {
        const std::string name = "offsets.topic.replication.factor";
        if (setup_.broker.number(name) >= 3) return;
        add_with_brokers({{{ConfigRole::broker, name, "3"}},
                          say_("If __consumer_offsets exists, it must be reassigned.",
                               "若 __consumer_offsets 已存在，需要重新分配它的副本。")});
    }

    void add_durable_commit() {
        if (topic_number("min.insync.replicas") < 2)
            remedies.push_back({{for_topic("min.insync.replicas", "2")}, ""});
        if (setup_.topic_setting("unclean.leader.election.enable") == "true")
            remedies.push_back({{for_topic("unclean.leader.election.enable", "false")}, ""});
        if (!waits_for_all()) remedies.push_back({{{ConfigRole::producer, "acks", "all"}}, ""});
    }

    void add_idempotence() {
        const SetupPart& producer = setup_.producer;
        if (producer.get("enable.idempotence") == "true") return;
        const std::string in_flight = "max.in.flight.requests.per.connection";
        Remedy remedy{{{ConfigRole::producer, "enable.idempotence", "true"}}, ""};
        if (!waits_for_all()) remedy.changes.push_back({ConfigRole::producer, "acks", "all"});
        if (producer.number("retries") == 0)
            remedy.changes.push_back({ConfigRole::producer, "retries", "2147483647"});
        if (producer.values.contains(in_flight) && producer.number(in_flight) > 5)
            remedy.changes.push_back({ConfigRole::producer, in_flight, "5"});
        remedies.push_back(std::move(remedy));
    }

    void add_keyed_partitioning() {
        const SetupPart& producer = setup_.producer;
        if (!producer.get("partitioner.class").empty())
            set(ConfigRole::producer, "partitioner.class", "");
        if (producer.get("partitioner.ignore.keys") == "true")
            set(ConfigRole::producer, "partitioner.ignore.keys", "false");
        if (producer.get("partitioner") == "random")
            set(ConfigRole::producer, "partitioner", "murmur2_random");
    }

    void add_complete_reading() {
        const SetupPart& consumer = setup_.consumer;
        constexpr std::int64_t hour_ms = 3'600'000;
        if (const std::int64_t retention = topic_number("retention.ms");
            retention >= 0 && retention < hour_ms)
            remedies.push_back({{for_topic("retention.ms", "604800000")}, ""});
        if (consumer.is_librdkafka() && consumer.get("enable.auto.commit") == "true" &&
            consumer.get("enable.auto.offset.store") == "true")
            remedies.push_back({{{ConfigRole::consumer, "enable.auto.offset.store", "false"}},
                                say_("The application must then store each offset after it has "
                                     "processed the record.",
                                     "此后应用须在处理完每条消息后自行保存 offset。")});
        if (consumer.get("auto.offset.reset") != "earliest")
            set(ConfigRole::consumer, "auto.offset.reset", "earliest");
    }

    void add_isolation() {
        if (setup_.is_transactional() && setup_.consumer.get("isolation.level") != "read_committed")
            set(ConfigRole::consumer, "isolation.level", "read_committed");
    }

    void add_state_replication() {
        if (!setup_.is_transactional()) return;
        const std::string replicas = "transaction.state.log.replication.factor";
        if (setup_.broker.number(replicas) < 3)
            add_with_brokers({{{ConfigRole::broker, replicas, "3"}},
                              say_("If __transaction_state exists, it must be reassigned.",
                                   "若 __transaction_state 已存在，需要重新分配它的副本。")});
        if (setup_.broker.number("transaction.state.log.min.isr") < 2)
            set(ConfigRole::broker, "transaction.state.log.min.isr", "2");
    }

    void add_patience() {
        const SetupPart& producer = setup_.producer;
        const std::int64_t replicas = std::max<std::int64_t>(setup_.replication_factor, 3);
        if (topic_number("min.insync.replicas") >= replicas)
            remedies.push_back(
                {{for_topic("min.insync.replicas", std::to_string(replicas - 1))}, ""});
        // Otherwise the ISR can shrink to the leader, and nothing can replace it.
        if (topic_number("min.insync.replicas") < 2)
            remedies.push_back({{for_topic("min.insync.replicas", "2")}, ""});
        if (producer.number("delivery.timeout.ms") < 120'000)
            set(ConfigRole::producer, "delivery.timeout.ms", "120000");
        if (producer.number("max.block.ms") < 60'000)
            set(ConfigRole::producer, "max.block.ms", "60000");
        if (producer.number("retries") < INT32_MAX)
            set(ConfigRole::producer, "retries", "2147483647");
    }

private:
    void set(ConfigRole role, std::string name, std::string value) {
        remedies.push_back({{{role, std::move(name), std::move(value)}}, ""});
    }

    void add_with_brokers(Remedy remedy) {
        if (setup_.brokers.size() < 3)
            remedy.changes.push_back({ConfigRole::broker, "", "3", ChangeKind::brokers});
        remedies.push_back(std::move(remedy));
    }

    /// On the topic if it has its own value or no file describes the brokers, else on the brokers.
    SettingChange for_topic(const std::string& name, std::string value) const {
        if (setup_.topic.values.contains(name) ||
            (setup_.topic.file != nullptr && setup_.broker.file == nullptr))
            return {ConfigRole::topic, name, std::move(value)};
        return {ConfigRole::broker, std::string(core::config_synonym(ConfigRole::broker, name)),
                std::move(value)};
    }

    std::int64_t topic_number(std::string_view name) const {
        return scenario::parse_integer(setup_.topic_setting(name)).value_or(0);
    }

    bool waits_for_all() const {
        return setup_.producer.get("acks") == "all" || setup_.producer.get("acks") == "-1";
    }

    /// Whether the given assignment puts two replicas of a partition in one rack.
    bool shares_racks() const {
        return setup_.has_racks() && std::ranges::any_of(setup_.replicas, [&](const auto& ids) {
                   std::set<std::string> racks;
                   for (const SetupBroker& broker : setup_.brokers)
                       if (std::ranges::count(ids, broker.id) > 0) racks.insert(broker.rack);
                   return racks.size() < ids.size();
               });
    }

    const Setup& setup_;
    const Wording& say_;
};

FileChange spell_change(const Setup& setup, const SettingChange& change, const Wording& say) {
    const SetupPart& part = setup.part(change.role);
    const ConfigFile* file = part.file;
    const auto path = [&] { return file != nullptr ? file->path : std::string(); };
    if (change.kind == ChangeKind::brokers)
        return {path(), {say("run {} brokers", "部署 {} 个 broker", change.value)}};
    if (change.kind == ChangeKind::reassignment)
        return {path(),
                {say("kafka-reassign-partitions.sh: put the replicas of {} in different racks",
                     "kafka-reassign-partitions.sh：把 {} 的副本分到不同机架", setup.topic_name)}};
    SetupPart changed = part;
    changed.set(change.name, change.value);
    const SetupValue& value = changed.values.at(change.name);
    if (value.file != nullptr) file = value.file;
    if (file == nullptr)
        return {"",
                {fmt::format("{}={}", value.written_name, change.value),
                 std::string(to_string(change.role))}};
    // A description of __consumer_offsets gives the brokers' setting for it.
    if (file->kind == config_files::FileKind::topics && change.role == ConfigRole::broker)
        return {path(), config_files::spell_setting(*file, ConfigRole::topic, "replication.factor",
                                                    change.value, "__consumer_offsets")};
    return {path(), config_files::spell_setting(*file, change.role, value.written_name,
                                                change.value, setup.topic_name)};
}

}  // namespace

std::vector<Remedy> remedies_for(const Setup& setup, Question question, scenario::FaultModel model,
                                 const Wording& say) {
    RemedyList list(setup, say);
    const bool affects_brokers = model != scenario::FaultModel::clients;
    if (question == Question::availability) {
        if (affects_brokers) list.add_replication();
        list.add_patience();
        return std::move(list.remedies);
    }
    // Only a power loss on several brokers at once defeats replication.
    if (model == scenario::FaultModel::power || model == scenario::FaultModel::one_rack)
        list.add_flush();
    if (affects_brokers) {
        list.add_replication();
        if (question != Question::loss) list.add_offsets_replication();
        list.add_durable_commit();
        list.add_state_replication();
    }
    if (question != Question::loss && question != Question::skipped) list.add_isolation();
    if (question == Question::order) list.add_keyed_partitioning();
    if (question == Question::duplicates || question == Question::order) list.add_idempotence();
    if (question == Question::skipped) list.add_complete_reading();
    return std::move(list.remedies);
}

Setup with_remedies(Setup setup, const std::vector<Remedy>& remedies) {
    for (const Remedy& remedy : remedies)
        for (const SettingChange& change : remedy.changes) {
            const std::int64_t count = scenario::parse_integer(change.value).value_or(0);
            if (change.kind == ChangeKind::setting)
                setup.part(change.role).set(change.name, change.value);
            if (change.kind == ChangeKind::brokers) setup.grow_to(count);
            if (change.kind == ChangeKind::replication_factor) setup.replication_factor = count;
            if (change.kind == ChangeKind::replication_factor ||
                change.kind == ChangeKind::reassignment)
                setup.replicas.clear();
        }
    return setup;
}

std::vector<FileChange> spell(const Setup& setup, const std::vector<Remedy>& remedies,
                              const Wording& say) {
    std::vector<FileChange> changes;
    for (const Remedy& remedy : remedies)
        for (const SettingChange& change : remedy.changes) {
            FileChange spelled = spell_change(setup, change, say);
            if (std::ranges::none_of(changes, [&](const FileChange& other) {
                    return other.spelled.text == spelled.spelled.text;
                }))
                changes.push_back(std::move(spelled));
        }
    return changes;
}

}  // namespace brokerscope::sim::audit
