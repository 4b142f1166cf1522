// The guard against a false pass: settings that decide delivery, in places that no reader knows.
#include "sim/audit/units/project.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

struct Decisive {
    std::string_view words;  ///< as `dotted_words` gives them
    std::string_view safe;   ///< values
    std::string_view name = words;
};

constexpr auto decisive = std::to_array<Decisive>({
    {"acks", "all minus1"},
    {"enable.idempotence", "true"},
    {"auto.offset.reset", "earliest"},
    {"enable.auto.commit", "false"},
    {"enable.auto.offset.store", "false"},
    {"min.insync.replicas", "2 3"},
    {"min.in.sync.replicas", "2 3", "min.insync.replicas"},
    {"unclean.leader.election.enable", "false"},
    {"replication.factor", "3 4 5"},
});

/// Formats that are recognized by a text in the file, and not supported.
constexpr auto unsupported = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"AWS::MSK::", "CloudFormation"},
    {"platform.confluent.io/", "Confluent for Kubernetes"},
    {"kafka.banzaicloud.io/", "Koperator"},
    {"kafka_broker_custom_properties", "Ansible"},
    {"kafkastore.bootstrap.servers", "Schema Registry"},
    {"akka.kafka.", "Alpakka"},
    {"pekko.kafka.", "Pekko Connectors"},
    {"\"kafka_topic\":", "Terraform's JSON syntax"},
});

bool is_comment(std::string_view line) {
    line = trim(line);
    return line.starts_with('#') || line.starts_with("//") || line.starts_with("/*") ||
           line.starts_with('*');
}

/// Whether a file that cannot be parsed would otherwise have been read.
bool looks_like_settings(const Document& document, std::string_view lower) {
    return contains_any(lower, {"kind: kafka\n", "kind: kafkatopic", "kind: kafkanodepool",
                                "kind: kafkaconnect", "spring.kafka", "mp.messaging",
                                "config values:", "\"kafka_topic\"", "aws_msk_",
                                "advertised_listeners", "brokerscope_snapshot"}) ||
           (lower.contains("kafka") &&
            contains_any(document.name, {"application", "appsettings", "compose"}));
}

void reject_if_decisive(Project& project, const Document& document) {
    const std::string lower = lowercase(document.text);
    for (const auto& [mark, format] : unsupported)
        if (document.text.contains(mark))
            return project.reject({.line = 1, .file = document.path}, "file",
                                  translations("{} is not supported", format));
    bool is_relevant = looks_like_settings(document, lower);
    const bool mentions_kafka =
        contains_any(lower + lowercase(project.name_of(document.path, "")), {"kafka", "sarama"});
    std::set<std::string_view> seen;
    std::int32_t number = 0;
    for (const std::string_view line : split(document.text, '\n')) {
        ++number;
        const std::string_view name = is_comment(line) ? "" : decisive_setting(line, false);
        if (name.empty() || (!mentions_kafka && is_ambiguous(name))) continue;
        is_relevant = true;
        if (document.error || !seen.insert(name).second) continue;
        project.reject({.line = number, .file = document.path}, std::string(name),
                       translations("{} is in a format that is not supported", name));
    }
    if (document.error && is_relevant)
        project.finish(project.start(document, {}), project.name_of(document.path, ""));
}

}  // namespace

std::string_view decisive_setting(std::string_view text, bool unless_safe) {
    std::string line(text.substr(0, std::min(text.find(" #"), text.find(" //"))));
    if (const std::size_t at = line.find("-1"); at != std::string::npos)
        line.replace(at, 1, " minus");
    const std::string words = "." + dotted_words(line) + ".";
    for (const Decisive& one : decisive) {
        const std::size_t at = words.find(fmt::format(".{}.", one.words));
        if (at == std::string::npos) continue;
        const std::vector<std::string_view> rest =
            tokens(std::string_view(words).substr(at + 1 + one.words.size()), ".");
        const bool is_safe =
            rest.size() == 1 && std::ranges::count(tokens(one.safe), rest.front()) > 0;
        if (!unless_safe || !is_safe) return one.name;
    }
    return {};
}

void note_if_decisive(Reading& reading, const Entry& entry) {
    const std::string_view name = decisive_setting(entry.key, false);
    if (name.empty() || decisive_setting(entry.key + "=" + entry.value, true).empty()) return;
    if (name == "replication.factor" && !contains_any(lowercase(entry.key), {"kafka", "topic"}))
        return;
    reading.unknown(entry.spelling(), entry,
                    translations("only the application knows what {} does", entry.spelling()));
}

void note_decisive_below(Reading& reading, const YamlNode& node, const std::string& path) {
    for (const YamlNode& child : node.children)
        note_decisive_below(reading, child, child.key.empty() ? path : path + "." + child.key);
    if (!node.children.empty()) return;
    note_if_decisive(reading, node.entry(path));
    if (const std::string_view name = decisive_setting(node.text, false);
        !name.empty() && contains_any(lowercase(path + node.text), {"kafka", "insync"}))
        reading.unknown(std::string(name), node.entry(path),
                        translations("{} is in {}, which is not read", name, path));
}

void reject_unread(Project& project) {
    for (const Document* document : project.pending()) {
        if (document->root()["scenario"].exists() || document->root()["lesson"].exists() ||
            document->text.contains("Counterexamples: add"))
            continue;
        reject_if_decisive(project, *document);
    }
}

}  // namespace brokerscope::sim::config_files
