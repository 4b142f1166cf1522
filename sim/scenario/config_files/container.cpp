// Brokers in the images of Apache, Confluent, Bitnami and wurstmeister.

#include "sim/scenario/config_files/container.h"
#include "sim/scenario/config_files/stated_version.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {
namespace {

constexpr std::string_view plain_prefix = "KAFKA_";
constexpr std::string_view bitnami_prefix = "KAFKA_CFG_";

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

bool has_broker_image(const Container& service) {
    return is_one_of(split(service.image, '/').back(),
                     {"kafka", "kafka-native", "cp-kafka", "cp-server", "cp-enterprise-kafka",
                      "confluent-local"});
}

/// Whether the image turns this variable into a broker setting.
bool image_reads(const Container& service, const Entry& variable) {
    // Bitnami leaves a mounted file as it is.
    if (service.image.contains("bitnami") && !service.properties.empty()) return false;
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
                "log.retention.hours", "log.segment.bytes", "message.max.bytes",
                "transaction.state.log.replication.factor", "transaction.state.log.min.isr"});
}

/// wurstmeister's KAFKA_CREATE_TOPICS: `name:partitions:replicas[:cleanup.policy],…`.
void read_topic_list(Reading& reading, const Entry& entry) {
    const auto list = reading.take("topics", entry);
    if (!list) return;
    for (const std::string_view item : tokens(list->value, ", \n")) {
        const std::vector<std::string_view> parts = split(item, ':');
        if (parts.size() < 3 || !is_topic_name(parts[0]))
            return reading.fail(entry, entry.key + ": expected name:partitions:replicas");
        if (std::ranges::count(reading.file.topics, parts[0], &Topic::name) > 0) continue;
        const auto part = [&](std::size_t i) {
            return Entry{entry.key, std::string(parts[i]), entry.line, entry.file};
        };
        Topic topic{std::string(parts[0]), reading.take_count("partitions", part(1)),
                    reading.take_count("replication.factor", part(2))};
        topic.block = reading.block_at(entry);
        if (parts.size() > 3) reading.add(topic.settings, "cleanup.policy", part(3));
        reading.file.topics.push_back(std::move(topic));
    }
}

/// The `--option value` pairs of a shell command.
Entries options_of(std::string_view command, const Entry& at) {
    const std::vector<std::string_view> words = tokens(command, " \t\n\\\"'");
    Entries options;
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (!words[i].starts_with("--")) continue;
        const std::size_t sign = words[i].find('=');
        std::string_view value = i + 1 < words.size() ? words[i + 1] : std::string_view();
        if (sign != std::string_view::npos) value = words[i].substr(sign + 1);
        options.push_back({std::string(words[i].substr(0, sign)),
                           std::string(value.substr(0, value.find_first_of(";&"))), at.line,
                           at.file});
    }
    return options;
}

/// An option whose value is `name=value`.
void add_assignment(Reading& reading, Settings& settings, const Entry& option) {
    const std::size_t sign = option.value.find('=');
    if (sign == std::string::npos) return;
    const std::string name = option.value.substr(0, sign);
    reading.add(settings, name, {name, option.value.substr(sign + 1), option.line, option.file});
}

/// The start of a script, up to the end of its first command.
std::string_view first_command(std::string_view script) {
    script = script.substr(0, script.find_first_of(";&|"));
    for (std::size_t at = 0; (at = script.find('\n', at + 1)) != std::string_view::npos;)
        if (!trim(script.substr(0, at)).ends_with('\\') &&
            !trim(script.substr(at + 1)).starts_with("--"))
            return script.substr(0, at);
    return script;
}

/// `1:2,2:3` lists the brokers of each partition.
void read_assignment(Reading& reading, Topic& topic, const Entry& option) {
    const auto assignment = reading.take("replicas", option);
    if (!assignment) return;
    std::size_t fewest = SIZE_MAX;
    for (const std::string_view partition : split(assignment->value, ',')) {
        std::vector<std::int32_t>& ids = topic.replicas.emplace_back();
        for (const std::string_view id : split(partition, ':')) {
            if (!to_count(id)) return reading.fail(option, option.key + ": expected 1:2,2:3");
            ids.push_back(to_count(id).value_or(0));
        }
        fewest = std::min(fewest, ids.size());
    }
    topic.replication_factor = {"replication.factor", std::to_string(fewest), assignment->origin};
}

void read_topic_command(Reading& reading, std::string_view command, const Entry& at) {
    Topic topic{.block = reading.block_at(at)};
    Entries options = options_of(command, at);
    for (Entry& option : options) {
        // `$$name` is a variable of the script, whose value is not known.
        if (option.value.starts_with("$$")) option.value.erase(0, 1);
        if (option.key == "--topic")
            topic.name = is_topic_name(option.value) ? option.value : "topic";
    }
    if (topic.name.empty()) return;
    reading.topic = topic.name;
    for (const Entry& option : options) {
        if (option.key == "--partitions")
            topic.partitions = reading.take_count("partitions", option);
        else if (option.key == "--replication-factor")
            topic.replication_factor = reading.take_count("replication.factor", option);
        else if (option.key == "--replica-assignment")
            read_assignment(reading, topic, option);
        else if (option.key == "--config")
            add_assignment(reading, topic.settings, option);
        else if (!is_one_of(option.key, {"--create", "--topic", "--if-not-exists", "--zookeeper",
                                         "--bootstrap-server", "--command-config"}))
            reading.unknown(option.key, option,
                            translations("the option {} of kafka-topics is not read", option.key));
    }
    reading.topic.clear();
    reading.file.topics.push_back(std::move(topic));
}

/// Topics that a service creates with `kafka-topics --create`.
void read_created_topics(Reading& reading, const Container& service) {
    constexpr std::string_view tool = "kafka-topics";
    const std::string_view text = service.command.value;
    for (std::size_t at = text.find(tool); at != std::string_view::npos;) {
        const std::size_t next = text.find(tool, at + 1);
        const std::string_view command = first_command(text.substr(at, next - at));
        at = next;
        if (command.contains("--create")) read_topic_command(reading, command, service.command);
    }
}

Settings read_variables(Reading& reading, const Container& service) {
    Settings settings;
    for (const Entry& entry : service.properties) reading.add(settings, entry.key, entry);
    for (const Entry& entry : service.variables()) {
        if (!entry.key.starts_with(plain_prefix)) continue;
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
            reading.warn(translations("{} has no effect, because this image reads {}* variables.",
                                      entry.key, prefix));
        }
    }
    return settings;
}

void read_broker_service(Reading& reading, const Container& service) {
    const bool uses_bitnami_form =
        std::ranges::any_of(service.variables(), [&](const Entry& entry) {
            return entry.key.starts_with(bitnami_prefix) && image_reads(service, entry);
        });
    const bool is_bitnami = uses_bitnami_form || service.image.contains("bitnami");
    reading.file.notation = {std::string(is_bitnami ? bitnami_prefix : plain_prefix),
                             service.has_list ? "=" : ": "};
    reading.note_version(service.version.value, service.version);
    Settings settings = read_variables(reading, service);
    for (const Entry& option : options_of(service.command.value, service.command))
        if (option.key == "--override") add_assignment(reading, settings, option);
    // These images start from the server.properties of Kafka's distribution.
    const bool has_stock_file = is_bitnami || service.image.contains("wurstmeister") ||
                                (service.image.contains("apache/") && settings.empty());
    for (const std::string name :
         {"offsets.topic.replication.factor", "transaction.state.log.replication.factor",
          "transaction.state.log.min.isr"}) {
        if (!has_stock_file || !service.missing.empty() || find_setting(settings, name) != nullptr)
            continue;
        settings.push_back({name, "1", {reading.file.path}});
        reading.assume(translations("{} is 1, the default of this image.", name));
    }
    if (!has_stock_file &&
        !contains_any(service.image, {"apache/", "confluentinc/cp-", "strimzi/"})) {
        reading.file.has_custom_image = true;
        reading.assume(translations("The brokers' image has Kafka's defaults."));
    }
    for (const Entry& source : service.missing)
        reading.unknown(source.key, source,
                        translations("{} also takes settings from {}, which was not found",
                                     service.name, source.value));
    std::int32_t count = 1;
    if (service.replicas)
        if (const auto replicas = reading.take_count("replicas", *service.replicas, 1000))
            count = to_count(replicas->value).value_or(1);
    for (std::int32_t i = 1; i <= count; ++i)
        reading.add_node(settings,
                         count == 1 ? service.name : fmt::format("{}-{}", service.name, i),
                         service.block);
}

}  // namespace

/// Tools and setup jobs use the broker's image and some of its variables, but have no listeners.
bool is_broker(const Container& service) {
    bool knows_zookeeper = false;
    for (const Entry& entry : service.environment) {
        if (!entry.key.starts_with(plain_prefix)) continue;
        if (entry.value == "ignored") continue;  // Confluent's idiom for a setup job
        const std::string name = setting_of_variable(entry.key);
        if (is_one_of(name, {"node.id", "broker.id", "process.roles", "listeners",
                             "advertised.listeners", "advertised.host.name"}))
            return !service.command.value.contains("zookeeper-server-start");
        knows_zookeeper = knows_zookeeper || name == "zookeeper.connect";
    }
    if (!service.command.value.empty()) return service.command.value.contains("kafka-server-start");
    return has_broker_image(service) || (service.image.empty() && knows_zookeeper);
}

void Container::set_image(const YamlNode& node) {
    const std::string whole = lowercase(node.text);
    image = whole.substr(0, whole.find_first_of(":@", whole.rfind('/') + 1));
    version = {"image", version_of_image(whole), node.line, node.file};
}

void Container::set_command(const YamlNode& entrypoint, const YamlNode& arguments) {
    for (const YamlNode* part : {&entrypoint, &arguments}) {
        if (!part->exists()) continue;
        command = {"command", command.value + " " + part->text, part->line, part->file};
        for (const YamlNode& word : part->children) command.value += " " + word.text;
    }
}

Entries Container::variables() const {
    Entries all;
    std::set<std::string_view> seen;
    for (const Entries* source : {&environment, &inherited})
        for (auto entry = source->rbegin(); entry != source->rend(); ++entry)
            if (seen.insert(entry->key).second) all.push_back(*entry);
    std::ranges::reverse(all);
    return all;
}

std::vector<Container> read_containers(Reading& reading, const std::vector<Container>& containers) {
    std::vector<Container> others;
    for (const Container& container : containers) {
        read_created_topics(reading, container);
        if (is_broker(container))
            read_broker_service(reading, container);
        else
            others.push_back(container);
    }
    reading.file.whole_cluster = !reading.file.brokers.empty();
    return others;
}

bool read_environment_file(Reading& reading, const Entries& entries) {
    Container service{.block = reading.block_at({.line = 1}), .has_list = true};
    bool has_settings = false;
    for (Entry entry : entries) {
        if (!entry.key.starts_with(plain_prefix)) continue;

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
