// Docker Compose files for the images of Apache, Confluent, Bitnami and wurstmeister.

#include "sim/scenario/config_files/reading.h"
#include "sim/scenario/config_files/stated_version.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {
namespace {

constexpr std::string_view plain_prefix = "KAFKA_";
constexpr std::string_view bitnami_prefix = "KAFKA_CFG_";

struct Service {
    std::string name;
    std::string image;  ///< without its tag
    Entry version;      ///< of Kafka, from the tag
    Entries environment;
    bool has_list = false;  ///< the environment is written as a list
    std::string command;    ///< with the entrypoint
    std::int32_t command_line = 0;
    bool has_other_sources = false;  ///< settings may come from a file that is not read
    const YamlNode* replicas = nullptr;
};

/// The images write a dot as `_`, an underscore as `__` and a dash as `___`.
std::string setting_of_variable(std::string_view variable) {
    variable.remove_prefix(
        (variable.starts_with(bitnami_prefix) ? bitnami_prefix : plain_prefix).size());
    std::string name;
    while (!variable.empty()) {
        const std::size_t run =
            std::min({variable.find_first_not_of('_'), variable.size(), std::size_t{3}});
        name += run == 0 ? variable[0] : "._-"[run - 1];
        variable.remove_prefix(std::max<std::size_t>(run, 1));
    }
    return lowercase(name);
}

/// A variable without a value takes it from the shell.
void add_variables(Service& service, const YamlNode& environment) {
    service.has_list = service.has_list || environment.type == YamlNode::Type::list;
    for (const YamlNode& item : environment.children) {
        Entry entry{item.key, item.text, item.line};
        bool has_value = item.exists();
        if (environment.type == YamlNode::Type::list) {
            const std::size_t sign = item.text.find('=');
            has_value = sign != std::string::npos;
            entry.key = trim(std::string_view(item.text).substr(0, sign));
            if (has_value) entry.value = item.text.substr(sign + 1);
        }
        if (!has_value) entry.value = "${" + entry.key + "}";
        if (entry.key.starts_with(plain_prefix)) service.environment.push_back(std::move(entry));
    }
}

void add_definition(Service& service, const YamlNode& services, const YamlNode& node, int depth) {
    const YamlNode& extends = node["extends"];
    if (extends["file"].exists())
        service.has_other_sources = true;
    else if (extends.exists() && depth < 10)
        add_definition(service, services,
                       services[extends.text.empty() ? extends["service"].text : extends.text],
                       depth + 1);
    if (node["image"].exists()) {
        const std::string image = lowercase(node["image"].text);
        service.image = image.substr(0, image.find_first_of(":@", image.rfind('/') + 1));
        service.version = {.value = version_of_image(image), .line = node["image"].line};
    }
    add_variables(service, node["environment"]);
    for (const YamlNode* part : {&node["entrypoint"], &node["command"]}) {
        if (!part->exists()) continue;
        service.command_line = part->line;
        service.command += " " + part->text;
        for (const YamlNode& word : part->children) service.command += " " + word.text;
    }
    service.has_other_sources = service.has_other_sources || node["env_file"].exists();
    for (const YamlNode& volume : node["volumes"].children)
        if (volume.text.contains("server.properties") || volume.text.contains("/mnt/shared/config"))
            service.has_other_sources = true;
    for (const YamlNode* count : {&node["scale"], &node["deploy"]["replicas"]})
        if (count->exists()) service.replicas = count;
}

bool has_broker_image(const Service& service) {
    return is_one_of(split(service.image, '/').back(),
                     {"kafka", "kafka-native", "cp-kafka", "cp-server", "cp-enterprise-kafka",
                      "confluent-local"});
}

/// Tools and setup jobs use the broker's image and some of its variables, but have no listeners.
bool is_broker_service(const Service& service) {
    bool knows_zookeeper = false;
    for (const Entry& entry : service.environment) {
        if (entry.value == "ignored") continue;  // Confluent's idiom for a setup job
        const std::string name = setting_of_variable(entry.key);
        if (is_one_of(name, {"node.id", "broker.id", "process.roles", "listeners",
                             "advertised.listeners", "advertised.host.name"}))
            return !service.command.contains("zookeeper-server-start");
        knows_zookeeper = knows_zookeeper || name == "zookeeper.connect";
    }
    if (!service.command.empty()) return service.command.contains("kafka-server-start");
    return has_broker_image(service) || (service.image.empty() && knows_zookeeper);
}

/// Whether the image turns this variable into a broker setting.
bool image_reads(const Service& service, const Entry& variable) {
    const bool is_bitnami_form = variable.key.starts_with(bitnami_prefix);
    if (!service.image.contains("bitnami"))
        return !is_bitnami_form ||
               !contains_any(service.image, {"apache/", "confluentinc/", "wurstmeister/"});
    // The aliases in Bitnami's libkafka.sh that can affect delivery.
    return is_bitnami_form ||
           is_one_of(
               setting_of_variable(variable.key),
               {"broker.id", "node.id", "process.roles", "default.replication.factor",
                "num.partitions", "offsets.topic.replication.factor", "auto.create.topics.enable",
                "log.flush.interval.messages", "log.flush.interval.ms", "log.retention.bytes",
                "log.retention.hours", "log.segment.bytes", "message.max.bytes"});
}

/// wurstmeister's KAFKA_CREATE_TOPICS: `name:partitions:replicas[:cleanup.policy],…`.
void read_topic_list(Reading& reading, const Entry& entry) {
    const auto list = reading.take("topics", entry);
    if (!list) return;
    for (const std::string_view item : tokens(list->value, ", \n")) {
        const std::vector<std::string_view> parts = split(item, ':');
        if (parts.size() < 3 || !is_topic_name(parts[0]))
            return reading.fail(entry.line, entry.key + ": expected name:partitions:replicas");
        if (std::ranges::count(reading.file.topics, parts[0], &Topic::name) > 0) continue;
        const auto part = [&](std::size_t i) {
            return Entry{entry.key, std::string(parts[i]), entry.line};
        };
        Topic topic{std::string(parts[0]), reading.take_count("partitions", part(1)),
                    reading.take_count("replication.factor", part(2))};
        if (parts.size() > 3) reading.add(topic.settings, "cleanup.policy", part(3));
        reading.file.topics.push_back(std::move(topic));
    }
}

/// The `--option value` pairs of a shell command.
Entries options_of(std::string_view command, std::int32_t line) {
    const std::vector<std::string_view> words = tokens(command, " \t\n\\\"'");
    Entries options;
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (!words[i].starts_with("--")) continue;
        const std::size_t sign = words[i].find('=');
        std::string_view value = i + 1 < words.size() ? words[i + 1] : std::string_view();
        if (sign != std::string_view::npos) value = words[i].substr(sign + 1);
        options.push_back({std::string(words[i].substr(0, sign)),
                           std::string(value.substr(0, value.find_first_of(";&"))), line});
    }
    return options;
}

/// An option whose value is `name=value`.
void add_assignment(Reading& reading, Settings& settings, const Entry& option) {
    const std::size_t sign = option.value.find('=');
    if (sign == std::string::npos) return;
    const std::string name = option.value.substr(0, sign);
    reading.add(settings, name, {name, option.value.substr(sign + 1), option.line});
}

/// Topics that a service creates with `kafka-topics --create`.
void read_created_topics(Reading& reading, const Service& service) {
    constexpr std::string_view tool = "kafka-topics";
    const std::string_view text = service.command;
    for (std::size_t at = text.find(tool); at != std::string_view::npos;) {
        const std::size_t next = text.find(tool, at + 1);
        const std::string_view command = text.substr(at, next - at);
        at = next;
        if (!command.contains("--create")) continue;
        Topic topic;
        for (const Entry& option : options_of(command, service.command_line)) {
            // `$$name` is a variable of the script, whose value is not known.
            const Entry entry{option.key,
                              option.value.substr(option.value.starts_with("$$") ? 1 : 0),
                              option.line};
            if (entry.key == "--topic")
                topic.name = is_topic_name(entry.value) ? entry.value : "topic";
            if (entry.key == "--partitions")
                topic.partitions = reading.take_count("partitions", entry);
            if (entry.key == "--replication-factor")
                topic.replication_factor = reading.take_count("replication.factor", entry);
            if (entry.key == "--config") add_assignment(reading, topic.settings, entry);
        }
        if (!topic.name.empty()) reading.file.topics.push_back(std::move(topic));
    }
}

Settings read_variables(Reading& reading, const Service& service) {
    Settings settings;
    for (const Entry& entry : service.environment) {
        const std::string name = setting_of_variable(entry.key);
        const core::ConfigKey* known = core::find_config(core::ConfigRole::broker, name);
        if (name == "create.topics") {
            read_topic_list(reading, entry);
        } else if (known == nullptr &&
                   contains_any(name, {"opts", "jmx", "log4j", "kraft", "cluster.id"})) {
            reading.ignore(entry);  // read by the image's scripts
        } else if (image_reads(service, entry)) {
            reading.add(settings, name, entry);
        } else {
            reading.ignore(entry);
            if (known == nullptr || !known->modelled) continue;
            const std::string_view prefix = reading.file.notation.prefix;
            reading.assume(
                fmt::format("{} has no effect, because this image reads {}* variables.", entry.key,
                            prefix),
                fmt::format("{} 不起作用：该镜像读取的是 {}* 变量。", entry.key, prefix));
        }
    }
    return settings;
}

void read_broker_service(Reading& reading, const Service& service) {
    const bool uses_bitnami_form =
        std::ranges::any_of(service.environment, [&](const Entry& entry) {
            return entry.key.starts_with(bitnami_prefix) && image_reads(service, entry);
        });
    const bool is_bitnami = uses_bitnami_form || service.image.contains("bitnami");
    reading.file.notation = {std::string(is_bitnami ? bitnami_prefix : plain_prefix),
                             service.has_list ? "=" : ": "};
    reading.note_version(service.version.value, service.version.line);
    Settings settings = read_variables(reading, service);
    for (const Entry& option : options_of(service.command, service.command_line))
        if (option.key == "--override") add_assignment(reading, settings, option);
    // These images start from the server.properties of Kafka's distribution.
    constexpr std::string_view offsets = "offsets.topic.replication.factor";
    const bool has_stock_file = is_bitnami || service.image.contains("wurstmeister") ||
                                (service.image.contains("apache/") && settings.empty());
    if (has_stock_file && find_setting(settings, offsets) == nullptr) {
        settings.push_back({std::string(offsets), "1", {reading.file.path}});
        reading.assume("offsets.topic.replication.factor is 1, the default of this image.",
                       "offsets.topic.replication.factor 取该镜像的默认值 1。");
    }
    if (service.has_other_sources)
        reading.assume(
            fmt::format("Service {} also takes settings from another file, which is read only if "
                        "it is given too.",
                        service.name),
            fmt::format("服务 {} 还从另一个文件读取配置；只有一并给出，该文件才会被读取。",
                        service.name));
    std::int32_t count = 1;
    if (service.replicas != nullptr)
        if (const auto replicas = reading.take_count(
                "replicas", {"deploy.replicas", service.replicas->text, service.replicas->line},
                1000))
            count = to_count(replicas->value).value_or(1);
    for (std::int32_t i = 1; i <= count; ++i)
        reading.add_node(settings,
                         count == 1 ? service.name : fmt::format("{}-{}", service.name, i));
}

}  // namespace

bool read_compose(Reading& reading, const YamlNode& root) {
    // The first version of the format has its services at the top level.
    const YamlNode& services = root["services"].exists() ? root["services"] : root;
    if (std::ranges::none_of(services.children, [](const YamlNode& node) {
            return node["image"].exists() || node["build"].exists() || node["environment"].exists();
        }))
        return false;
    reading.file.kind = FileKind::compose;
    reading.file.whole_cluster = true;
    reading.placeholder_syntax = PlaceholderSyntax::compose;
    std::vector<std::string> others;
    for (const YamlNode& node : services.children) {
        if (node.key.starts_with("x-") || node.type != YamlNode::Type::map) continue;
        Service service{.name = node.key};
        add_definition(service, services, node, 0);
        read_created_topics(reading, service);
        if (is_broker_service(service))
            read_broker_service(reading, service);
        else
            others.push_back(node.key);
    }
    if (reading.file.brokers.empty())
        reading.fail(0,
                     "no service in this Compose file is a Kafka broker. A broker has a Kafka "
                     "image, or a variable such as KAFKA_NODE_ID or KAFKA_CFG_LISTENERS. "
                     "Supported files:\n" +
                         supported_kinds());
    if (!others.empty())
        reading.assume(
            fmt::format("These services are not brokers, and their variables are not read: {}.",
                        fmt::join(others, ", ")),
            fmt::format("以下服务不是 broker，未读取其变量：{}。", fmt::join(others, "、")));
    return true;
}

bool read_environment_file(Reading& reading, const Entries& entries) {
    Service service{.has_list = true};
    bool has_settings = false;
    for (Entry entry : entries) {
        if (!entry.key.starts_with(plain_prefix)) continue;
        const std::string value(trim(entry.value));
        if (value.size() >= 2 && value.front() == value.back() &&
            (value[0] == '"' || value[0] == '\''))
            entry.value = value.substr(1, value.size() - 2);
        const std::string name = setting_of_variable(entry.key);
        has_settings =
            has_settings || (core::find_config(core::ConfigRole::broker, name) != nullptr &&
                             core::find_config(core::ConfigRole::producer, name) == nullptr);
        service.environment.push_back(std::move(entry));
    }
    if (!has_settings) return false;
    reading.file.kind = FileKind::compose;
    reading.placeholder_syntax = PlaceholderSyntax::compose;
    read_broker_service(reading, service);
    return true;
}

}  // namespace brokerscope::sim::config_files
