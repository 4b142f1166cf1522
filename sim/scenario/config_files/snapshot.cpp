// The settings of a live cluster, as `audit --snapshot` saves them (docs/reference/json.md).
#include "sim/scenario/config_files/reading.h"
#include "sim/scenario/config_files/text.h"

namespace brokerscope::sim::config_files {

namespace {

/// The keys `config` and `error` of a broker or topic.
Settings described_settings(Reading& reading, const YamlNode& node) {
    if (const std::string& error = node["error"].text; !error.empty())
        reading.unknown("config", node.entry(""),
                        translations("the settings could not be read: {}", error));
    Settings settings;
    for (const Entry& entry : flatten(node["config"])) reading.add(settings, entry.key, entry);
    return settings;
}

Topic described_topic(Reading& reading, const YamlNode& node) {
    reading.topic = node["name"].text;
    Topic topic{.name = reading.topic,
                .settings = described_settings(reading, node),
                .block = reading.block_at(node.entry(""))};
    bool is_valid = is_topic_name(topic.name) &&
                    node["replicas"].children.size() == node["in_sync"].children.size();
    for (const YamlNode& partition : node["replicas"].children) {
        std::vector<std::int32_t>& ids = topic.replicas.emplace_back();
        for (const YamlNode& id : partition.children) ids.push_back(to_count(id.text).value_or(-1));
        is_valid = is_valid && !ids.empty() && std::ranges::count(ids, -1) == 0;
    }
    for (std::int32_t index = 0; const YamlNode& count : node["in_sync"].children)
        topic.in_sync[index++] = to_count(count.text).value_or(0);
    if (!is_valid || (topic.replicas.empty() && !node["error"].exists()))
        reading.fail(node.line, "this topic of the snapshot is damaged. Take a new one.");
    if (topic.replicas.empty()) return topic;
    const Origin origin = reading.origin_of(node.entry("replicas"));
    topic.partitions = {"partitions", std::to_string(topic.replicas.size()), origin};
    topic.replication_factor = {
        "replication.factor",
        std::to_string(std::ranges::min(topic.replicas, {}, std::ranges::size).size()), origin};
    return topic;
}

}  // namespace

bool read_snapshot(Reading& reading, const YamlNode& root) {
    const YamlNode& format = root["brokerscope_snapshot"];
    if (!format.exists()) return false;
    if (format.text != "1")
        reading.fail(format.line, "this snapshot has a newer format. Upgrade Brokerscope.");
    ConfigFile& file = reading.file;
    file.kind = FileKind::snapshot;
    file.whole_cluster = true;
    file.controllers = to_count(root["controllers"].text).value_or(0);
    reading.note_version(root["version"].text, root["version"].entry(""));
    for (const YamlNode& node : root["brokers"].children)
        file.brokers.push_back(
            {.id = to_count(node["id"].text),
             .rack = node["rack"].text,
             .settings = described_settings(reading, node),
             .block = reading.block_at(root["brokers"].entry(""), "every broker and controller"),
             .is_unread = node["error"].exists()});
    if (file.brokers.empty()) reading.fail(0, "this snapshot has no brokers. Take a new one.");
    for (const YamlNode& node : root["topics"].children)
        file.topics.push_back(described_topic(reading, node));
    reading.topic.clear();
    if (file.topics.empty())
        reading.unknown("topics", root["topics"].entry(""),
                        translations("no topic is visible; the user may lack Describe"));
    return true;
}

}  // namespace brokerscope::sim::config_files
