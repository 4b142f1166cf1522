#include "sim/judge/verdict/idle_readers.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

using Topics = std::set<std::string, std::less<>>;

/// Adds the topics to which processors write what they read from these.
void add_downstream(const scenario::Scenario& scenario, const Terms& terms, Topics& topics) {
    for (std::size_t known = 0; std::exchange(known, topics.size()) < topics.size();)
        for (const scenario::Client& client : scenario.clients) {
            if (!client.consumer || client.consumer->process.emit.empty()) continue;
            const std::string group = client.consumer->group();
            const GroupTerms* reader = terms.group(group.empty() ? client.id : group);
            if (reader != nullptr && std::ranges::any_of(reader->topics, [&](const auto& topic) {
                    return topics.contains(topic);
                }))
                topics.insert(client.consumer->process.emit);
        }
}

}  // namespace

std::vector<IdleReader> idle_readers(const Terms& terms, const Account& account) {
    const scenario::Scenario& scenario = terms.setup();
    Topics in_use;
    for (const scenario::Client& client : scenario.clients)
        if (client.consumer && !client.consumer->process.dead_letter.empty())
            in_use.insert(client.consumer->process.dead_letter);
    for (const AccountEntry& entry : account) in_use.insert(entry.topic);
    add_downstream(scenario, terms, in_use);

    std::vector<IdleReader> idle;
    for (const GroupTerms& group : terms.groups() | std::views::values) {
        if (std::ranges::any_of(group.members, &scenario::Client::is_real)) continue;
        for (const std::string& topic : group.topics)
            if (!in_use.contains(topic))
                idle.push_back(
                    {group.name, group.effects.empty() ? "" : *group.effects.begin(), topic});
    }
    return idle;
}

bool is_sent_astray(const scenario::Scenario& scenario, std::string_view unread_topic) {
    const scenario::Topic* topic = scenario.topic(unread_topic);
    const auto sends_there = [&](const scenario::Client& client) {
        return client.producer &&
               std::ranges::count(client.producer->send, unread_topic, &scenario::Send::topic) > 0;
    };
    return topic != nullptr && topic->automatic &&
           std::ranges::none_of(scenario.clients, &scenario::Client::is_real) &&
           std::ranges::any_of(scenario.clients, sends_there) &&
           std::ranges::any_of(scenario.clients, [](const scenario::Client& client) {
               return client.consumer.has_value();
           });
}

}  // namespace brokerscope::sim
