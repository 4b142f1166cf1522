#include "sim/run/consumer_rules.h"

#include "sim/judge/guarantee/promises.h"
#include "sim/scenario/transactions.h"

#include <algorithm>
#include <tuple>

namespace brokerscope::sim {

namespace {

struct GroupMember {
    const scenario::Client* client;
    const scenario::ConsumerSpec* consumer;
};
using GroupMembers = std::vector<GroupMember>;

bool is_scaled_up(const scenario::Scenario& scenario, const scenario::Client& client) {
    return std::ranges::any_of(scenario.faults, [&](const scenario::Fault& fault) {
        const auto* scale = std::get_if<scenario::Scale>(&fault.action.what);
        return scale != nullptr && scale->client == client.family && scale->instances > 0;
    });
}

bool is_processed(const scenario::Scenario& scenario, const std::string& topic) {
    return std::ranges::any_of(scenario.clients, [&](const scenario::Client& client) {
        return client.consumer && client.consumer->process.given &&
               (std::ranges::count(client.consumer->subscribe, topic) > 0 ||
                std::ranges::count(client.consumer->assign, topic, &core::TopicPartition::topic) >
                    0);
    });
}

ScopeRule rule_for(const scenario::Scenario& scenario, trace::NameTable& names,
                   const GroupMembers& members) {
    const GroupMember first = members.front();
    const std::string group = first.consumer->group();
    ScopeRule rule{.name = group.empty() ? first.client->id : group,
                   .members = members.size(),
                   .is_group = !group.empty(),
                   .processes = true,
                   .begins_at_start = resets_to_earliest(*first.client),
                   .effect = first.consumer->process.effect,
                   .is_share = first.consumer->is_share};
    // A group may have a thousand members, and its topics as many partitions.
    std::set<trace::Partition> assigned;
    std::set<trace::Name> subscribed;
    std::set<std::string> outputs;
    const auto add = [&](trace::Partition partition) {
        if (assigned.insert(partition).second) rule.assigned.push_back(partition);
    };
    for (const auto& [client, consumer] : members) {
        rule.nodes.push_back(names.intern(client->id));
        rule.processes &= consumer->process.given;
        rule.emits |= !consumer->process.emit.empty();
        outputs.insert(consumer->process.emit);
        if (scenario::reads_committed(*client)) rule.read_committed.insert(rule.nodes.back());
        for (const core::TopicPartition& partition : consumer->assign)
            add({names.intern(partition.topic), partition.partition});
        for (const std::string& topic : consumer->subscribe) {
            const trace::Name name = names.intern(topic);
            if (!subscribed.insert(name).second) continue;
            for (std::int32_t i = 0; i < scenario.topic(topic)->partitions_max(); ++i)
                add({name, i});
        }
    }
    rule.passes_on = rule.emits && rule.effect.empty() &&
                     std::ranges::all_of(outputs, [&](const std::string& topic) {
                         return is_processed(scenario, topic);
                     });
    return rule;
}

/// Empty if all members do the same, or if one is a real client, whose work is unknown.
std::vector<ScopeRule> parts_for(const scenario::Scenario& scenario, trace::NameTable& names,
                                 const GroupMembers& members) {
    std::map<std::tuple<bool, std::string, std::string>, GroupMembers> by_work;
    for (const GroupMember& member : members) {
        if (member.client->is_real()) return {};
        const scenario::Process& process = member.consumer->process;
        by_work[{process.given, process.effect, process.effect.empty() ? process.emit : ""}]
            .push_back(member);
    }
    std::vector<ScopeRule> parts;
    if (by_work.size() > 1)
        for (const auto& [work, alike] : by_work) parts.push_back(rule_for(scenario, names, alike));
    return parts;
}

std::string reader_of(const GroupMember& member) {
    const std::string group = member.consumer->group();
    return group.empty() ? member.client->id : group;
}

std::vector<ScopeRule> rules_for(const scenario::Scenario& scenario, trace::NameTable& names,
                                 const GroupMembers& consumers) {
    std::vector<GroupMembers> groups;
    std::map<std::string, std::size_t> places;
    for (const GroupMember& member : consumers) {
        const auto [place, is_new] = places.try_emplace(reader_of(member), groups.size());
        if (is_new) groups.emplace_back();
        groups[place->second].push_back(member);
    }
    std::vector<ScopeRule> rules;
    for (const GroupMembers& members : groups) {
        rules.push_back(rule_for(scenario, names, members));
        rules.back().parts = parts_for(scenario, names, members);
    }
    return rules;
}

}  // namespace

ConsumerRules rules_of_consumers(const scenario::Scenario& scenario, trace::NameTable& names,
                                 const std::set<trace::Name>& started) {
    GroupMembers present, absent;
    std::set<std::string> readers, families;
    for (const scenario::Client& client : scenario.clients) {
        if (!client.consumer) continue;
        const trace::Name* node = names.find(client.id);
        if (client.dormant && !client.is_real() && (node == nullptr || !started.contains(*node)) &&
            !is_scaled_up(scenario, client)) {
            absent.push_back({&client, &*client.consumer});
            continue;
        }
        present.push_back({&client, &*client.consumer});
        readers.insert(reader_of(present.back()));
        families.insert(client.family);
    }
    std::erase_if(absent, [&](const GroupMember& member) {
        return readers.contains(reader_of(member)) || families.contains(member.client->family);
    });
    return {rules_for(scenario, names, present), rules_for(scenario, names, absent)};
}

}  // namespace brokerscope::sim
