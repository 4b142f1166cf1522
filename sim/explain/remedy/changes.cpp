#include "sim/explain/remedy/changes.h"

#include <algorithm>

#include <fmt/ranges.h>

namespace brokerscope::sim::cause {

namespace {

std::string replaced(std::string_view text, char sign, std::string_view by) {
    std::string result(text);
    if (const std::size_t at = text.find(sign); at != std::string_view::npos)
        result.replace(at, 1, by);
    return result;
}

/// More replicas may need more brokers, and an explicit assignment must list them.
void add_room_for_replicas(const ScenarioSettings& settings, const scenario::Topic& topic,
                           std::vector<Setting>& changed) {
    std::vector<std::int32_t> brokers;
    for (const scenario::Broker& broker : settings.scenario().cluster.brokers)
        brokers.push_back(broker.node_id.value);
    if (topic.automatic)
        changed = {settings.change(Scope::broker, "", "default.replication.factor", "3")};
    if (brokers.size() < 3) {
        brokers = {1, 2, 3};
        changed.push_back(settings.change(Scope::cluster, "", "brokers", "3"));
    }
    std::vector<std::vector<std::int32_t>> lists;
    for (const auto& replicas : topic.replicas) {
        std::vector<std::int32_t>& ids = lists.emplace_back();
        for (const core::BrokerId id : replicas) ids.push_back(id.value);
        for (const std::int32_t id : brokers)
            if (ids.size() < 3 && !std::ranges::contains(ids, id)) ids.push_back(id);
    }
    if (!lists.empty())
        changed.push_back(
            settings.change(Scope::layout, topic.name, "replicas", fmt::format("{}", lists)));
}

/// Whether a client or a fault names what the change takes away: a partition or a group.
bool removes_what_is_named(const ScenarioSettings& settings, const Setting& setting) {
    if (setting.key == "group.id")
        return !setting.was.empty() &&
               std::ranges::any_of(std::array{"group: ", "group ", "owner("},
                                   [&](const char* before) {
                                       return settings.names("faults", before + setting.was);
                                   });
    if (setting.key != "partitions") return false;
    const scenario::Topic& topic = *settings.scenario().topic(setting.target);
    for (std::int32_t index = 1; index < topic.partitions_max(); ++index)
        for (const char* part : {"clients", "faults", "until"})
            if (settings.names(part, fmt::format("{}/{}", topic.name, index))) return true;
    return std::ranges::any_of(settings.clients(), [&](const scenario::Client* client) {
        return client->producer &&
               std::ranges::any_of(client->producer->send, [&](const scenario::Send& send) {
                   return send.topic == topic.name && send.partition > 0;
               });
    });
}

void keep_first_partition(const ScenarioSettings& settings, const scenario::Topic& topic,
                          std::vector<Setting>& changed) {
    if (topic.replicas.empty()) return;
    std::vector<std::int32_t> ids;
    for (const core::BrokerId id : topic.replicas.front()) ids.push_back(id.value);
    changed.push_back(
        settings.change(Scope::layout, topic.name, "replicas", fmt::format("[{}]", ids)));
}

/// librdkafka has its own names for the assignors.
std::string spelled_for(std::string_view profile, std::string value) {
    if (!profile.starts_with("librdkafka")) return value;
    if (value.ends_with("RangeAssignor")) return "range";
    if (value.ends_with("RoundRobinAssignor")) return "roundrobin";
    return value.ends_with("CooperativeStickyAssignor") ? "cooperative-sticky" : value;
}

/// Clients with the same side effect get the same database, so that they share its inbox.
std::string new_database_of(const ScenarioSettings& settings, const std::string& target) {
    std::vector<std::pair<std::string, std::string>> databases;
    for (const scenario::Client* client : settings.clients()) {
        if (!client->consumer) continue;
        const scenario::Process& process = client->consumer->process;
        if (!process.given || !process.emit.empty()) continue;
        const std::string group = client->consumer->group();
        const std::string reader = group.empty() ? client->family : group;
        const std::pair work(process.effect, process.effect.empty() ? reader : "");
        if (!std::ranges::contains(databases, work)) databases.push_back(work);
        if (client->family != target) continue;
        if (const auto number = std::ranges::find(databases, work) - databases.begin(); number > 0)
            return fmt::format("effects-{}", number + 1);
    }
    return "effects";
}

void add_change(const ScenarioSettings& settings, const Remedy& row, const std::string& target,
                Changes& changes) {
    const std::string_view first = row.edits.front().key;
    const std::size_t star = first.find(".*");
    const std::string profile = settings.get(Scope::application, target, "profile").value_or("");
    Change change{.remedy = &row};
    for (const std::string& item : star == std::string_view::npos
                                       ? std::vector<std::string>(1)
                                       : settings.children(target, first.substr(0, star))) {
        const auto lookup = [&](Scope scope, std::string_view key) {
            return settings.get(scope, target, replaced(key, '*', item));
        };
        for (const NewValue& one : changes_of(row, lookup)) {
            const std::string key = replaced(one.key, '*', item);
            std::string value = replaced(one.value, '$', target);
            if (value.contains('@'))
                value = replaced(value, '@', new_database_of(settings, target));
            if (one.value != "null" || change.settings.empty() ||
                settings.is_written(one.scope, target, key))
                change.settings.push_back(
                    settings.change(one.scope, target, key, spelled_for(profile, value)));
        }
    }
    if (change.settings.empty() || change.settings.front().value == change.settings.front().was ||
        removes_what_is_named(settings, change.settings.front()))
        return;
    if (first == "partitions")
        keep_first_partition(settings, *settings.scenario().topic(target), change.settings);
    if (first == "replication.factor")
        add_room_for_replicas(settings, *settings.scenario().topic(target), change.settings);
    if (!std::ranges::contains(changes, change)) changes.push_back(std::move(change));
}

std::vector<std::string> targets_of(Scope scope, const ScenarioSettings& settings,
                                    const Leads& leads) {
    if (scope >= Scope::broker) return {""};
    std::vector<std::string> targets;
    if (scope >= Scope::topic) {
        for (const scenario::Topic& topic : settings.scenario().cluster.topics)
            if (leads.topics.empty() || leads.topics.contains(topic.name))
                targets.push_back(topic.name);
        return targets;
    }
    for (const scenario::Client* client : settings.clients())
        if (leads.topics.empty() || leads.clients.contains(client->family) ||
            std::ranges::any_of(leads.topics, [&](const std::string& topic) {
                return settings.uses(*client, topic);
            }))
            targets.push_back(client->family);
    // Clients that share a database can change it only together.
    const auto database_of = [&](const std::string& name) {
        return settings.get(Scope::application, name, "process.sink.sqlite").value_or("");
    };
    for (const scenario::Client* client : settings.clients())
        if (client->consumer && client->consumer->process.sink &&
            !std::ranges::contains(targets, client->family) &&
            std::ranges::contains(targets, client->consumer->process.sink->table, database_of))
            targets.push_back(client->family);
    std::ranges::stable_partition(
        targets, [&](const std::string& name) { return !leads.clients.contains(name); });
    return targets;
}

/// A throttle belongs to the reassignment itself. A tenth of the bandwidth leaves room for clients.
Changes throttled_moves(const scenario::Scenario& scenario) {
    const std::string rate = fmt::format(
        "{}KB/s", std::max<std::int64_t>(scenario.cluster.network.bandwidth / 10'000, 1));
    Changes changes;
    for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
        const auto* move = std::get_if<scenario::Reassign>(&scenario.faults[i].action.what);
        if (move == nullptr || move->replicas.empty() || move->throttle) continue;
        changes.push_back(
            {.settings = {{.scope = Scope::application,
                           .target = core::to_string(move->partition),
                           .key = "reassign.throttle",
                           .value = rate,
                           .option = fmt::format("faults.{}.do.reassign.throttle={}", i, rate)}}});
    }
    return changes;
}

/// A reset to the start of the log skips nothing.
Changes resets_to_the_start(const scenario::Scenario& scenario) {
    Changes changes;
    for (std::size_t i = 0; i < scenario.faults.size(); ++i)
        if (const auto* reset =
                std::get_if<scenario::ResetOffsets>(&scenario.faults[i].action.what);
            reset != nullptr && reset->to != scenario::ResetOffsets::To::earliest)
            changes.push_back({.settings = {{.scope = Scope::application,
                                             .target = reset->group,
                                             .key = "reset-offsets.to",
                                             .value = "earliest",
                                             .option = fmt::format(
                                                 "faults.{}.do.reset-offsets.to=earliest", i)}}});
    return changes;
}

constexpr std::string_view postponed_key = "shutdown.at";

/// Empty unless the action takes down one broker, which it names.
std::string broker_stopped_by(const scenario::Scenario& scenario, const scenario::Action& action) {
    scenario::NodeRefs nodes;
    if (const auto* shutdown = std::get_if<scenario::Shutdown>(&action.what))
        nodes = shutdown->node;
    if (const auto* crash = std::get_if<scenario::Crash>(&action.what)) nodes = crash->node;
    if (const auto* power = std::get_if<scenario::PowerLoss>(&action.what)) nodes = power->node;
    const bool is_broker =
        nodes.size() == 1 && nodes.front().kind == scenario::NodeRef::Kind::id &&
        std::ranges::contains(scenario.cluster.brokers, nodes.front().name, &scenario::Broker::id);
    return is_broker ? nodes.front().name : "";
}

/// An operator chooses when to stop a broker. Each shutdown that overlaps an earlier outage waits
/// for its end, and for the returning broker to catch up.
Changes separated_outages(const scenario::Scenario& scenario,
                          const std::set<std::int32_t>& needed) {
    constexpr core::Duration catching_up = core::seconds(10);
    struct Outage {
        core::Instant start;
        core::Duration length;
        std::size_t fault = 0;
        std::string broker;
    };
    std::vector<Outage> outages;
    for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
        const scenario::Fault& fault = scenario.faults[i];
        const auto* start = std::get_if<scenario::AtInstant>(&fault.trigger);
        const auto* length = std::get_if<scenario::Latency>(&fault.end);
        const std::string broker = broker_stopped_by(scenario, fault.action);
        if (!broker.empty() && start != nullptr && !start->drawn && length != nullptr &&
            length->shape == scenario::Latency::Shape::constant)
            outages.push_back({start->at, length->first, i, broker});
    }
    // If one outage is enough for the harm, moving it would help only by luck.
    if (std::ranges::count_if(outages, [&](const Outage& one) {
            return needed.contains(static_cast<std::int32_t>(one.fault));
        }) < 2)
        return {};
    std::ranges::stable_sort(outages, {}, &Outage::start);
    Change change;
    std::optional<core::Instant> in_sync;
    for (Outage& outage : outages) {
        if (std::holds_alternative<scenario::Shutdown>(scenario.faults[outage.fault].action.what) &&
            in_sync && outage.start < *in_sync) {
            outage.start = *in_sync;
            const std::string time = scenario::to_string(core::Duration{outage.start.ns});
            change.settings.push_back(
                {.scope = Scope::application,
                 .target = outage.broker,
                 .key = std::string(postponed_key),
                 .value = time,
                 .option = fmt::format("faults.{}.at={}", outage.fault, time)});
        }
        in_sync =
            std::max(in_sync.value_or(outage.start), outage.start + outage.length + catching_up);
    }
    return change.settings.empty() ? Changes{} : Changes{change};
}

/// Consumers with the same side effect join the group of the first, and so use its offsets.
Changes joined_groups(const ScenarioSettings& settings) {
    std::map<std::string, std::string> groups;
    Changes changes;
    for (const scenario::Client* client : settings.clients()) {
        if (!client->consumer || client->consumer->is_share) continue;
        const std::string& effect = client->consumer->process.effect;
        const std::string group = client->consumer->group();
        if (effect.empty() || group.empty()) continue;
        const std::string& first = groups.try_emplace(effect, group).first->second;
        if (first == group) continue;
        const Setting joined = settings.change(Scope::consumer, client->family, "group.id", first);
        if (!removes_what_is_named(settings, joined)) changes.push_back({.settings = {joined}});
    }
    return changes;
}

}  // namespace

std::vector<Changes> changes_for(const ScenarioSettings& settings, const Leads& leads) {
    std::vector<Changes> all{separated_outages(settings.scenario(), leads.faults)};
    if (leads.clues.contains("reassign") && (leads.symptoms & symptom::slow) != 0)
        all.push_back(throttled_moves(settings.scenario()));
    if (leads.clues.contains("skipped-by-reset"))
        all.push_back(resets_to_the_start(settings.scenario()));
    if (leads.clues.contains("two-groups")) all.push_back(joined_groups(settings));
    for (const Remedy& row : remedies()) {
        const auto is_clue = [&](const std::string& clue) { return is_one_of(clue, row.clues); };
        const bool helps = row.helps == symptom::any || (row.helps & leads.symptoms) != 0;
        if (!helps || (!row.clues.empty() && std::ranges::none_of(leads.clues, is_clue))) continue;
        Changes& changes = all.emplace_back();
        for (const std::string& target : targets_of(row.edits.front().scope, settings, leads))
            add_change(settings, row, target, changes);
    }
    std::erase(all, Changes{});
    return all;
}

bool is_postponement(const Setting& setting) { return setting.key == postponed_key; }

std::vector<Setting> settings_of(const Changes& changes) {
    std::vector<Setting> all;
    const auto place_of = [](const Setting& one) {
        return std::tie(one.scope, one.target, one.key);
    };
    for (const Change& change : changes)
        for (const Setting& setting : change.settings)
            if (!std::ranges::contains(all, place_of(setting), place_of)) all.push_back(setting);
    return all;
}

}  // namespace brokerscope::sim::cause
