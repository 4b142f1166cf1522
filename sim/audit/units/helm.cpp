// The values of Bitnami's Kafka chart (templates/controller-eligible/configmap.yaml).
#include "sim/audit/units/patches.h"
#include "sim/audit/units/project.h"
#include "sim/scenario/config_files/stated_version.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

/// Values with a key of their own before version 24 of the chart, which names them in camel case.
constexpr auto chart_keys = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"defaultReplicationFactor", "1"},
    {"offsetsTopicReplicationFactor", "1"},
    {"transactionStateLogReplicationFactor", "1"},
    {"transactionStateLogMinIsr", "1"},
    {"numPartitions", "1"},
    {"logRetentionHours", "168"},
});

bool has_any(const YamlNode& node, std::initializer_list<std::string_view> keys) {
    return std::ranges::any_of(keys, [&](std::string_view key) { return node[key].exists(); });
}

/// The chart's values, which are below `kafka` if it is a dependency. Null for another chart.
const YamlNode* chart_values(const YamlNode& root, std::string_view path) {
    for (const YamlNode* values : {&root["kafka"], &root}) {
        const std::string& image = (*values)["image"]["repository"].text;
        if (!image.empty()) {
            if (image.contains("bitnami") && image.ends_with("/kafka")) return values;
            continue;
        }
        const bool is_for_kafka =
            values != &root ||
            contains_any(lowercase(path) + root["extraConfig"].text, {"kafka", "replica"});
        if ((*values)["kraft"]["enabled"].exists() || (*values)["listeners"]["client"].exists() ||
            (*values)["provisioning"]["topics"].exists() ||
            has_any(*values, {"offsetsTopicReplicationFactor", "defaultReplicationFactor",
                              "extraConfigYaml"}) ||
            std::ranges::any_of(flatten((*values)["overrideConfiguration"]),
                                [](const Entry& entry) {
                                    return core::find_config(core::ConfigRole::broker, entry.key) !=
                                           nullptr;
                                }) ||
            (is_for_kafka && ((*values)["extraConfig"].exists() ||
                              (*values)["controller"]["replicaCount"].exists())))
            return values;
    }
    return nullptr;
}

class Chart {
public:
    Chart(Project& project, Reading& reading, const YamlNode& values)
        : project_(project), reading_(reading), values_(values) {}

    void read() {
        reading_.note_version(leading_version(values_["image"]["tag"].text),
                              values_["image"]["tag"].entry(""));
        reading_.assume(
            translations("The version of Bitnami's chart is one that has the keys in this file."));
        if (!has_any(values_, {"controller", "broker"}) &&
            has_any(values_, {"replicaCount", "defaultReplicationFactor",
                              "offsetsTopicReplicationFactor"})) {
            add_pods(values_, 1, "");
        } else {
            const bool has_kraft = values_["kraft"]["enabled"].text != "false";
            if (has_kraft)
                reading_.file.controllers = add_pods(
                    values_["controller"], 3,
                    values_["controller"]["controllerOnly"].text == "true" ? "controller"
                                                                           : "controller,broker");
            add_pods(values_["broker"], 0, has_kraft ? "broker" : "");
        }
        if (reading_.file.brokers.empty())
            reading_.fail(values_.entry(""), "these values start no broker");
        reading_.file.whole_cluster = true;
        if (values_["provisioning"]["enabled"].text == "true")
            for (const YamlNode& topic : values_["provisioning"]["topics"].children)
                add_topic(topic);
    }

private:
    /// Properties are a text or a map, depending on the key and the version of the chart.
    void add(Settings& settings, const YamlNode& node) {
        for (const Entry& entry : node.text.empty()
                                      ? flatten(node)
                                      : project_.embed(node, "server.properties").all_entries())
            reading_.add(settings, entry.key, entry);
    }

    Settings settings_of(const YamlNode& pods) {
        Settings settings;
        const YamlNode& whole = has_content(pods["config"]) ? pods["config"] : values_["config"];
        add(settings, whole);
        if (&pods == &values_ && !has_content(whole))
            for (const auto& [key, otherwise] : chart_keys) {
                const YamlNode& node = values_[key];
                reading_.add(settings, dotted_words(key),
                             {dotted_words(key), node.exists() ? node.text : std::string(otherwise),
                              node.line, node.file, std::string(key)});
            }
        for (const std::string_view key :
             {"extraConfig", "extraConfigYaml", "overrideConfiguration"})
            for (const YamlNode* level : {&values_, &pods})
                if (!has_content(whole) || key.starts_with("override"))
                    add(settings, (*level)[key]);
        for (const YamlNode* level : {&values_, &pods})
            for (const char* key : {"existingConfigmap", "existingSecretConfig"}) {
                if (!has_content((*level)[key])) continue;
                drop_defaults(settings);
                reading_.unknown(key, (*level)[key].entry(key),
                                 translations("the settings are in {}", key));
            }
        // Later versions mount a server.properties, which the image's variables do not change.
        if (&pods == &values_ && !has_content(whole))
            for (const YamlNode& variable : values_["extraEnvVars"].children)
                if (const std::string& name = variable["name"].text; name.starts_with("KAFKA_CFG_"))
                    reading_.add(settings, dotted_words(name.substr(10)),
                                 variable["value"].entry(name));
        return settings;
    }

    static bool has_content(const YamlNode& node) {
        return !node.text.empty() || !node.children.empty();
    }

    std::int32_t add_pods(const YamlNode& pods, std::int32_t count, const std::string& roles) {
        if (const YamlNode& given = pods["replicaCount"]; given.text == "0")
            count = 0;
        else if (given.exists())
            count =
                to_count(reading_.take_count("replicas", given.entry("values.replicaCount"), 1000)
                             .value_or(Setting{})
                             .value)
                    .value_or(3);
        if (count == 0) return 0;
        Settings settings = settings_of(pods);
        if (!roles.empty()) put(settings, {"process.roles", roles});
        if (const YamlNode& enabled = pods["persistence"]["enabled"];
            enabled.text == "false" && roles != "controller")
            reading_.not_modeled("persistence.enabled: false");
        const char* section =
            &pods == &values_ ? "extraEnvVars"
            : has_any(values_, {"extraConfig", "extraConfigYaml"}) || pods["extraConfig"].exists()
                ? "extraConfig"
                : "overrideConfiguration";
        if (&pods == &values_) reading_.file.notation.prefix = "KAFKA_CFG_";
        for (std::int32_t i = 0; i < count; ++i)
            reading_.add_node(settings, fmt::format("{}-{}", roles, i),
                              reading_.block_at(values_.entry(""), section));
        return count;
    }

    void add_topic(const YamlNode& node) {
        reading_.topic = is_topic_name(node["name"].text) ? node["name"].text : "topic";
        const auto count = [&](const char* name, const char* key, const char* common) {
            const YamlNode& value =
                node[key].exists() ? node[key] : values_["provisioning"][common];
            return reading_.take_count(
                name, {fmt::format("topics.{}", key), value.exists() ? value.text : "1", value.line,
                       value.file});
        };
        Topic topic{.name = reading_.topic,
                    .partitions = count("partitions", "partitions", "numPartitions"),
                    .replication_factor =
                        count("replication.factor", "replicationFactor", "replicationFactor"),
                    .block = reading_.block_at(node.entry(""), "topic " + reading_.topic)};
        add(topic.settings, node["config"]);
        reading_.file.topics.push_back(std::move(topic));
        reading_.topic.clear();
    }

    Project& project_;
    Reading& reading_;
    const YamlNode& values_;
};

}  // namespace

void resolve_helm(Project& project) {
    const std::vector<const Document*> pending = project.pending();
    for (const Document* document : pending) {
        if (document->root().type != YamlNode::Type::map ||
            document->name.starts_with("application"))
            continue;
        const auto base =
            !document->name.contains("values")
                ? pending.end()
                : std::ranges::find(pending, folder_of(document->path) + "values.yaml",
                                    &Document::path);
        YamlNode merged = base != pending.end() ? (*base)->root() : YamlNode{};
        merge_into(merged, document->root(), false);
        const YamlNode* values = chart_values(merged, project.name_of(document->path, ""));
        if (values == nullptr) continue;
        project.claim(*document);
        Reading reading = project.start(*document, FileKind::helm);
        if ((*values)["enabled"].text != "false") Chart(project, reading, *values).read();
        if (values != &merged)
            for (const Entry& entry : document->all_entries())
                if (!entry.key.starts_with("kafka.")) note_if_decisive(reading, entry);
        project.finish(std::move(reading), project.name_of(document->path, ""));
    }
}

}  // namespace brokerscope::sim::config_files
