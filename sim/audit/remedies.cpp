#include "sim/audit/remedies.h"

#include "sim/explain/remedy/remedies.h"
#include "sim/scenario/format/forms.h"

#include <algorithm>
#include <set>

namespace brokerscope::sim::audit {
namespace {

using ChangeKind = SettingChange::Kind;

/// The name of the cause that each row of the table of remedies removes.
std::string_view rule_of(std::string_view id) {
    static const std::map<std::string_view, std::string_view> rules{
        {"acks-all", "acks-not-all"},
        {"min-isr", "min-isr-1"},
        {"clean-election", "unclean-election"},
        {"flush", "no-fsync"},
        {"offsets-replication", "offsets-replicas"},
        {"state-replication", "transaction-replicas"},
        {"state-min-isr", "transaction-min-isr"},
        {"idempotence", "no-idempotence"},
        {"read-committed", "read-uncommitted"},
        {"earliest", "reset-not-earliest"},
        {"store-after", "early-offset-store"},
        {"retention.ms", "short-retention"},
        {"spare-replica", "no-spare-replica"},
        {"delivery.timeout.ms", "short-timeout"},
        {"max.block.ms", "short-timeout"},
        {"retries", "few-retries"},
        {"default-partitioner", "keys-ignored"},
        {"use-keys", "keys-ignored"},
        {"java-partitioner", "keys-ignored"}};
    return rules.at(id);
}

class RemedyList {
public:
    RemedyList(const Setup& setup, const Wording& say) : setup_(setup), say_(say) {}

    std::vector<Remedy> remedies;

    /// Adds a row of the table of remedies, unless it would change nothing.
    void add(std::string_view id) {
        const cause::Remedy& row = cause::remedy(id);
        Remedy remedy{{}, std::string(row.advice.in(say_.language())), rule_of(id)};
        const auto lookup = [&](cause::Scope scope, std::string_view key) {
            return value_of(scope, key);
        };
        for (const auto& [scope, key, value] : cause::changes_of(row, lookup))
            remedy.changes.push_back(scope == cause::Scope::topic
                                         ? for_topic(std::string(key), value)
                                         : SettingChange{role_for(scope), std::string(key),
                                                         value == "null" ? "" : value});
        if (remedy.changes.empty()) return;
        if (blocks_consumer_groups(with_remedies(setup_, {remedy}))) {
            remedy.changes.push_back({ConfigRole::broker, "offsets.topic.replication.factor", "3"});
            remedy.note = cause::remedy("offsets-replication").advice.in(say_.language());
        }
        if (remedy.changes.back().name.ends_with("replication.factor"))
            add_with_brokers(std::move(remedy));
        else
            remedies.push_back(std::move(remedy));
    }

    void add_replication() {
        const auto lookup = [&](cause::Scope, std::string_view) {
            return std::to_string(setup_.replication_factor);
        };
        if (const auto more = cause::changes_of(cause::remedy("replication"), lookup);
            !more.empty()) {
            const bool is_own = setup_.replication_file != nullptr;
            Remedy remedy{{{is_own ? ConfigRole::topic : ConfigRole::broker,
                            is_own ? "replication.factor" : "default.replication.factor",
                            more.front().value, ChangeKind::replication_factor}},
                          say_("Existing topics keep their replicas until they are reassigned."),
                          "too-few-replicas"};
            add_with_brokers(std::move(remedy));
        } else if (shares_racks()) {
            remedies.push_back(
                {{{ConfigRole::topic, "", "", ChangeKind::reassignment}}, "", "shared-rack"});
        }
    }

    void add_durable_commit() {
        for (const std::string_view id : {"min-isr", "clean-election", "acks-all"}) add(id);
        if (!setup_.is_transactional()) return;
        add("state-replication");
        add("state-min-isr");
    }

    void add_keyed_partitioning() {
        add("default-partitioner");
        add("use-keys");
        if (setup_.producer.get("partitioner") == "random") add("java-partitioner");
    }

    void add_complete_reading() {
        constexpr std::int64_t hour_ms = 3'600'000;
        if (topic_number("retention.ms") < hour_ms) add("retention.ms");
        add("store-after");
        add("earliest");
    }

    void add_patience() {
        if (topic_number("min.insync.replicas") >= setup_.replication_factor) add("spare-replica");
        add("min-isr");  // otherwise the ISR can shrink to the leader, and nothing can replace it
        // No timeout outlasts every outage, so none is raised beyond its default.
        if (setup_.producer.number("delivery.timeout.ms") < 120'000) add("delivery.timeout.ms");
        if (setup_.producer.number("max.block.ms") < 60'000) add("max.block.ms");
        add("retries");
    }

private:
    static ConfigRole role_for(cause::Scope scope) {
        if (scope == cause::Scope::producer) return ConfigRole::producer;
        return scope == cause::Scope::consumer ? ConfigRole::consumer : ConfigRole::broker;
    }

    std::optional<std::string> value_of(cause::Scope scope, std::string_view key) const {
        if (scope == cause::Scope::topic) return setup_.topic_setting(key);
        if (key == "profile") return setup_.consumer.profile;
        const SetupPart& part = setup_.part(role_for(scope));
        // With idempotence, librdkafka lowers this default itself.
        if (key.starts_with("max.in.flight") && !part.values.contains(key)) return std::nullopt;
        return key == "acks" && part.get(key) == "-1" ? "all" : part.get(key);
    }

    void add_with_brokers(Remedy remedy) {
        if (setup_.brokers.size() < 3)
            remedy.changes.push_back({ConfigRole::broker, "", "3", ChangeKind::brokers});
        remedies.push_back(std::move(remedy));
    }

    /// On the topic if it has its own value or no file describes the brokers, else on the brokers.
    SettingChange for_topic(const std::string& name, std::string value) const {
        if (setup_.topic.values.contains(name) ||
            (setup_.topic.file != nullptr &&
             (setup_.broker.file == nullptr ||
              setup_.topic.file->kind == config_files::FileKind::snapshot)))
            return {ConfigRole::topic, name, std::move(value)};
        return {ConfigRole::broker, std::string(core::config_synonym(ConfigRole::broker, name)),
                std::move(value)};
    }

    std::int64_t topic_number(std::string_view name) const {
        return scenario::parse_integer(setup_.topic_setting(name)).value_or(0);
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
    if (change.kind == ChangeKind::brokers) return {path(), {say("run {} brokers", change.value)}};
    if (change.kind == ChangeKind::reassignment)
        return {path(),
                {say("kafka-reassign-partitions.sh: put the replicas of {} in different racks",
                     setup.topic_name)}};
    SetupPart changed = part;
    changed.set(change.name, change.value);
    const SetupValue& value = changed.values.at(change.name);
    if (value.file != nullptr) file = value.file;
    if (file == nullptr)
        return {"",
                {fmt::format("{}={}", value.written_name, change.value),
                 std::string(to_string(change.role))}};
    // A description of __consumer_offsets gives the brokers' setting for it.
    if ((file->kind == config_files::FileKind::topics ||
         file->kind == config_files::FileKind::snapshot) &&
        change.role == ConfigRole::broker)
        return {path(), config_files::spell_setting(*file, ConfigRole::topic, "replication.factor",
                                                    change.value, "__consumer_offsets")};
    return {path(), config_files::spell_setting(*file, change.role, value.written_name,
                                                change.value, setup.topic_name)};
}

/// A change for each broker and controller that reads the setting and has another value.
std::vector<FileChange> spell_for_nodes(const Setup& setup, const SettingChange& change) {
    std::vector<FileChange> changes;
    const auto given = setup.broker.values.find(change.name);
    const bool is_from_topic = given != setup.broker.values.end() &&
                               given->second.file != nullptr && given->second.origin.file.empty() &&
                               change.name.starts_with("offsets.");
    if (change.role != ConfigRole::broker || change.name.empty() || is_from_topic) return changes;
    for (const ConfigFile& file : *setup.files)
        for (const auto* nodes : {&file.controller_nodes, &file.brokers})
            for (const config_files::Broker& node : *nodes) {
                const config_files::Setting* own =
                    config_files::find_setting(node.settings, change.name);
                if (!is_read_by(node, change.name, setup.release) ||
                    (own != nullptr && own->value == change.value))
                    continue;
                changes.push_back(
                    {file.path, spell_node_setting(file, node, change.name, change.value)});
            }
    if (changes.empty() && setup.broker.file != nullptr)
        changes.push_back({"",
                           {change.name + "=" + change.value,
                            setup.broker.file->brokers.empty() ? "broker" : "controller"}});
    return changes;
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
        list.add("flush");
    if (affects_brokers) {
        list.add_replication();
        if (question != Question::loss) list.add("offsets-replication");
        list.add_durable_commit();
    } else if (setup.producer.get("acks") == "0") {
        list.add("acks-all");  // a send counts as done before it has left the client's machine
    }
    if (question != Question::loss && question != Question::skipped && setup.is_transactional())
        list.add("read-committed");
    if (question == Question::order) list.add_keyed_partitioning();
    if (question == Question::duplicates || question == Question::order) list.add("idempotence");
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
            std::vector<FileChange> places = spell_for_nodes(setup, change);
            if (places.empty()) places = {spell_change(setup, change, say)};
            for (FileChange& one : places) {
                if (!one.spelled.file.empty()) one.file = one.spelled.file;
                one.rule = remedy.rule;
                one.note = remedy.note;
                const auto same = std::ranges::find_if(changes, [&](const FileChange& other) {
                    return other.spelled.text == one.spelled.text && other.file == one.file;
                });
                if (same == changes.end())
                    changes.push_back(std::move(one));
                else if (!same->spelled.section.ends_with(one.spelled.section))
                    same->spelled.section += ", " + one.spelled.section;
            }
        }
    return changes;
}

}  // namespace brokerscope::sim::audit
