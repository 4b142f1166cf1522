#include "sim/scenario/pipelines.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace brokerscope::sim::scenario {
namespace {

/// A consumer group, or a consumer without one.
struct Stage {
    std::set<std::string> inputs;
    /// By input topic, then output topic: the client that emits there.
    std::map<std::string, std::map<std::string, std::string>> outputs;
};

std::map<std::string, Stage> stages_of(const std::vector<Client>& clients) {
    std::map<std::string, Stage> stages;
    for (const Client& client : clients) {
        if (!client.consumer) continue;
        const ConsumerSpec& consumer = *client.consumer;
        const std::string group = consumer.group();
        Stage& stage = stages[group.empty() ? client.id : "group " + group];
        std::vector<std::string> inputs = consumer.subscribe;
        for (const core::TopicPartition& partition : consumer.assign)
            inputs.push_back(partition.topic);
        for (const std::string& input : inputs) {
            stage.inputs.insert(input);
            if (!consumer.process.emit.empty())
                stage.outputs[input].emplace(consumer.process.emit, client.family);
        }
    }
    return stages;
}

struct Rejoin {
    std::string client;  ///< whose `emit` completes the second path
    std::string message;
};

/// Follows the records of `source`, and stops where they arrive for the second time.
std::optional<Rejoin> find_rejoin(const std::map<std::string, Stage>& stages,
                                  const std::string& source) {
    std::set<std::string> topics{source};
    std::set<std::string> readers;
    std::vector<std::pair<std::string, std::string>> open{{source, ""}};  // topic, its emitter
    for (std::size_t next = 0; next < open.size(); ++next) {
        const std::string topic = open[next].first;
        for (const auto& [name, stage] : stages) {
            if (!stage.inputs.contains(topic)) continue;
            if (!readers.insert(name).second)
                return Rejoin{open[next].second,
                              fmt::format("{} would receive each record of {} a second time, "
                                          "through {}; this is not modeled yet, so give each of "
                                          "its topics a separate group",
                                          name, source, topic)};
            const auto outputs = stage.outputs.find(topic);
            if (outputs == stage.outputs.end()) continue;
            for (const auto& [output, client] : outputs->second) {
                if (!topics.insert(output).second)
                    return Rejoin{client,
                                  fmt::format("each record of {} would reach {} a second time; "
                                              "this is not modeled yet, so emit to another topic",
                                              source, output)};
                open.emplace_back(output, client);
            }
        }
    }
    return std::nullopt;
}

}  // namespace

void check_pipelines(const ShapedValue& view, const std::vector<Client>& clients,
                     Diagnostics& diagnostics) {
    const auto emits = [](const Client& client) {
        return client.consumer && !client.consumer->process.emit.empty();
    };
    if (std::ranges::none_of(clients, emits)) return;
    const std::map<std::string, Stage> stages = stages_of(clients);
    std::set<std::string> sources;
    for (const auto& [name, stage] : stages)
        for (const auto& [input, outputs] : stage.outputs) sources.insert(input);
    for (const std::string& source : sources) {
        const std::optional<Rejoin> rejoin = find_rejoin(stages, source);
        if (!rejoin) continue;
        for (const NamedValue& entry : view.own_entries())
            if (*entry.name == rejoin->client)
                diagnostics.add(entry.value["process"]["emit"].place(), rejoin->message);
        return;
    }
}

}  // namespace brokerscope::sim::scenario
