#include "sim/picture/scene/partition_nodes.h"

#include "sim/scenario/transactions.h"

#include "sim/scenario/format/forms.h"

#include <algorithm>

#include <fmt/format.h>

#include <tuple>

namespace brokerscope::sim::scene {

bool uses_topic(const scenario::Client& client, std::string_view topic) {
    if (client.is_real()) return true;
    if (client.producer &&
        std::ranges::count(client.producer->send, topic, &scenario::Send::topic) > 0)
        return true;
    if (!client.consumer) return false;
    const scenario::ConsumerSpec& spec = *client.consumer;
    return std::ranges::count(spec.subscribe, topic) > 0 ||
           std::ranges::count(spec.assign, topic, &core::TopicPartition::topic) > 0 ||
           spec.process.emit == topic || spec.process.dead_letter == topic;
}

std::vector<trace::Name> nodes_of(std::string_view partition, const Moment& moment) {
    const trace::NameTable& names = moment.view.names();
    const std::optional<core::TopicPartition> named = scenario::parse_partition(partition);
    if (!named) return {};
    std::vector<trace::Name> nodes;
    for (const ReplicaView& replica : moment.view.replicas())
        if (replica.partition.index == named->partition &&
            names.text(replica.partition.topic) == named->topic)
            nodes.push_back(replica.node);
    if (nodes.empty()) return {};
    const auto add = [&](const std::string& node) {
        if (const trace::Name* name = names.find(node)) nodes.push_back(*name);
    };
    for (const scenario::Client& client : moment.scenario.clients)
        if (uses_topic(client, named->topic)) add(client.id);
    for (const scenario::Controller& one : moment.scenario.cluster.controllers) add(one.id);
    return nodes;
}

std::string partition_text(trace::Partition partition, const trace::NameTable& names) {
    return fmt::format("{}/{}", names.text(partition.topic), partition.index);
}

std::vector<trace::Partition> partitions_in_order(const Moment& moment) {
    const trace::NameTable& names = moment.view.names();
    std::vector<trace::Partition> found;
    const auto add = [&](trace::Partition partition) {
        // Kafka's own topics are no part of the story.
        if (names.text(partition.topic).starts_with("__")) return;
        if (std::ranges::find(found, partition) == found.end()) found.push_back(partition);
    };
    for (const PartitionView& one : moment.view.partitions()) add(one.partition);
    for (const ReplicaView& one : moment.view.replicas()) add(one.partition);
    const auto& topics = moment.scenario.cluster.topics;
    std::ranges::sort(found, {}, [&](trace::Partition partition) {
        const std::string_view name = names.text(partition.topic);
        const auto at = std::ranges::find(topics, name, &scenario::Topic::name);
        return std::tuple(at - topics.begin(), name, partition.index);
    });
    return found;
}

bool waits_for_acks(const scenario::Scenario& scenario, std::string_view client) {
    const scenario::Client* known = scenario.client(client);
    const scenario::Settings* own = known != nullptr ? producer_settings_of(*known) : nullptr;
    return own == nullptr || !own->contains("acks") || own->at("acks") != "0";
}

}  // namespace brokerscope::sim::scene
