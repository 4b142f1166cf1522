// Strimzi's Kafka, KafkaNodePool and KafkaTopic resources.

#include "sim/scenario/config_files/reading.h"
#include "sim/scenario/config_files/stated_version.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {
namespace {

void collect_resources(const YamlNode& node, std::vector<const YamlNode*>& resources) {
    if (node["apiVersion"].text.starts_with("kafka.strimzi.io/")) resources.push_back(&node);
    for (const YamlNode& item : node["items"].children) collect_resources(item, resources);
}

Settings read_config_map(Reading& reading, const YamlNode& config) {
    if (config.type == YamlNode::Type::scalar)
        reading.fail(config.entry(""),
                     "this is a template. Render it first, for example with helm template.");
    Settings settings;
    for (const Entry& entry : flatten(config)) reading.add(settings, entry.key, entry);
    return settings;
}

std::optional<Setting> read_count(Reading& reading, const YamlNode& node, std::string_view name,
                                  std::string spelling, std::int32_t max = INT32_MAX) {
    if (!node.exists()) return std::nullopt;
    return reading.take_count(name, node.entry(std::move(spelling)), max);
}

/// Adds the brokers of `spec.kafka` or of a node pool's `spec`.
void add_pods(Reading& reading, const YamlNode& spec, const std::string& name,
              const Broker& model) {
    const YamlNode& storage = spec["storage"];
    bool is_ephemeral = storage["type"].text == "ephemeral";
    for (const YamlNode& volume : storage["volumes"].children)
        is_ephemeral = is_ephemeral || volume["type"].text == "ephemeral";
    if (is_ephemeral) reading.not_modeled("storage.type: ephemeral");
    if (spec["replicas"].text == "0") return;
    const auto replicas = read_count(reading, spec["replicas"], "replicas", "spec.replicas", 1000);
    const std::int32_t count = replicas ? to_count(replicas->value).value_or(0) : 0;
    for (std::int32_t i = 0; i < count; ++i) {
        reading.file.brokers.push_back(model);
        reading.file.brokers.back().name = fmt::format("{}-{}", name, i);
    }
}

void read_topic_resource(Reading& reading, const YamlNode& resource) {
    const YamlNode& spec = resource["spec"];
    const YamlNode& name =
        spec["topicName"].exists() ? spec["topicName"] : resource["metadata"]["name"];
    reading.topic = is_topic_name(name.text) ? name.text : "topic";
    reading.file.topics.push_back(
        {.name = reading.topic,
         .partitions = read_count(reading, spec["partitions"], "partitions", "spec.partitions"),
         .replication_factor =
             read_count(reading, spec["replicas"], "replication.factor", "spec.replicas"),
         .settings = read_config_map(reading, spec["config"]),
         .block = reading.block_at(spec.entry(""))});
    reading.topic.clear();
}

}  // namespace

bool read_strimzi(Reading& reading, const std::vector<YamlNode>& documents) {
    std::vector<const YamlNode*> resources;
    for (const YamlNode& document : documents) collect_resources(document, resources);
    std::erase_if(resources, [](const YamlNode* resource) {
        return !is_one_of((*resource)["kind"].text, {"Kafka", "KafkaNodePool", "KafkaTopic"});
    });
    if (resources.empty()) return false;
    ConfigFile& file = reading.file;
    file.kind = FileKind::strimzi;
    const YamlNode* kafka = nullptr;
    std::vector<const YamlNode*> pools;
    for (const YamlNode* resource : resources) {
        const YamlNode& kind = (*resource)["kind"];
        if (kind.text == "KafkaTopic") read_topic_resource(reading, *resource);
        if (kind.text == "KafkaNodePool") pools.push_back(resource);
        if (kind.text != "Kafka") continue;
        if (kafka != nullptr)
            reading.fail(kind.line, "a second Kafka cluster. Put each cluster in its own file.");
        kafka = &(*resource)["spec"]["kafka"];
    }
    Broker model;
    if (kafka != nullptr) model.settings = read_config_map(reading, (*kafka)["config"]);
    if (kafka != nullptr) model.block = reading.block_at(kafka->entry(""));
    for (const YamlNode* pool : pools) {
        const YamlNode& spec = (*pool)["spec"];
        if (std::ranges::count(spec["roles"].children, "broker", &YamlNode::text) > 0)
            add_pods(reading, spec, (*pool)["metadata"]["name"].text, model);
        if (std::ranges::count(spec["roles"].children, "controller", &YamlNode::text) > 0)
            file.controllers += std::min(to_count(spec["replicas"].text).value_or(0), 1000);
    }
    if (kafka != nullptr && pools.empty()) add_pods(reading, *kafka, "kafka", model);
    file.whole_cluster = !file.brokers.empty();
    if (kafka == nullptr) return true;
    reading.note_version(leading_version((*kafka)["version"].text), (*kafka)["version"].entry(""));
    if (file.brokers.empty()) file.brokers.push_back(model);  // the node pools are in another file
    if (file.whole_cluster && (*kafka)["rack"].exists()) {
        for (std::size_t i = 0; i < file.brokers.size(); ++i)
            file.brokers[i].rack = fmt::format("zone-{}", (i % 3) + 1);
        reading.assume(translations("The brokers are spread evenly over three racks."));
    }
    return true;
}

}  // namespace brokerscope::sim::config_files
