#include "sim/scenario/read/pipelines.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace brokerscope::sim::scenario {
namespace {

/// A consumer group, or a consumer without one.
struct Stage {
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
    std::vector<std::string> open{source};
    for (std::size_t next = 0; next < open.size(); ++next) {
        const std::string topic = open[next];
        for (const auto& [name, stage] : stages) {
            const auto outputs = stage.outputs.find(topic);
            if (outputs == stage.outputs.end()) continue;
            for (const auto& [output, client] : outputs->second) {
                if (!topics.insert(output).second)
                    return Rejoin{client,
                                  fmt::format("each record of {} would reach {} a second time; "
                                              "this is not modeled yet, so emit to another topic",
                                              source, output)};
                open.push_back(output);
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
