// Sections of appsettings.json with the properties of Confluent.Kafka (Config_gen.cs).
#include "sim/audit/units/frameworks.h"

namespace brokerscope::sim::config_files {

namespace {

/// The members and numbers of the library's enums that differ from librdkafka's values.
constexpr auto enum_values = std::to_array<std::array<std::string_view, 3>>({
    {"acks", "none", "0"},
    {"acks", "leader", "1"},
    {"auto.offset.reset", "0", "latest"},
    {"auto.offset.reset", "1", "earliest"},
    {"auto.offset.reset", "2", "error"},
    {"isolation.level", "0", "read_uncommitted"},
    {"isolation.level", "1", "read_committed"},
    {"partition.assignment.strategy", "round_robin", "roundrobin"},
    {"partition.assignment.strategy", "cooperative_sticky", "cooperative-sticky"},
    {"partition.assignment.strategy", "0", "range"},
    {"partition.assignment.strategy", "1", "roundrobin"},
    {"partition.assignment.strategy", "2", "cooperative-sticky"},
    {"partitioner", "murmur2random", "murmur2_random"},
    {"partitioner", "0", "random"},
    {"partitioner", "1", "consistent"},
    {"partitioner", "2", "consistent_random"},
    {"partitioner", "3", "murmur2"},
    {"partitioner", "4", "murmur2_random"},
    {"compression.type", "0", "none"},
    {"compression.type", "1", "gzip"},
    {"compression.type", "2", "snappy"},
    {"compression.type", "3", "lz4"},
    {"compression.type", "4", "zstd"},
    {"group.protocol", "0", "classic"},
    {"group.protocol", "1", "consumer"},
});

Entry as_librdkafka(Entry entry, std::string_view property) {
    entry.written = entry.is_variable ? entry.written : property;
    entry.key = dotted_words(property);
    if (is_alphanumeric(entry.value, "")) {
        entry.value = dotted_words(entry.value);
        std::ranges::replace(entry.value, '.', '_');
    }
    for (const auto& [name, member, value] : enum_values)
        if (entry.key == name && entry.value == member) {
            entry.value = value;
            break;
        }
    return entry;
}

}  // namespace

std::vector<NamedReading> read_dotnet_clients(Project& project, const Document& main,
                                              const Entries& entries) {
    std::map<std::string, Entries> sections;
    for (const Entry& entry : entries) {
        if (entry.value.empty()) continue;  // null leaves the default
        // A section can also have librdkafka's own dotted names.
        std::size_t start = entry.key.rfind('.') + 1;
        for (std::size_t dot = entry.key.find('.'); dot < start;
             dot = entry.key.find('.', dot + 1)) {
            const std::string name = entry.key.substr(dot + 1);
            if (decisive_setting(name, false) == name ||
                core::find_config(core::ConfigRole::producer, name) != nullptr ||
                core::find_config(core::ConfigRole::consumer, name) != nullptr)
                start = dot + 1;
        }
        sections[lowercase(entry.key.substr(0, start))].push_back(
            as_librdkafka(entry, entry.key.substr(start)));
    }
    std::vector<NamedReading> clients;
    Reading rest = project.start(main, FileKind::dotnet);
    const Entry* address = nullptr;
    for (const auto& [section, settings] : sections) {
        const auto is_decisive = [](const Entry& entry) {
            return decisive_setting(entry.key, false) == entry.key &&
                   entry.key != "replication.factor";
        };
        for (const Entry& entry : settings) {
            if (entry.key == "bootstrap.servers") address = &entry;
            if (!is_decisive(entry))
                note_if_decisive(rest, {section + entry.key, entry.value, entry.line, entry.file,
                                        entry.written});
        }
        Reading reading = project.start(main, FileKind::dotnet);
        reading.options.kind = FileKind::librdkafka;
        // With only an address, the application probably sets the rest in its code.
        const bool is_client = std::ranges::any_of(settings, is_decisive) ||
                               (contains_any(section, {"producer", "consumer"}) &&
                                std::ranges::count(settings, "bootstrap.servers", &Entry::key) > 0);
        if (!is_client || !read_kafka_properties(reading, settings)) continue;
        reading.file.kind = FileKind::dotnet;
        if (section.contains("producer") && reading.file.producer) reading.file.consumer.reset();
        if (section.contains("consumer") && reading.file.consumer) reading.file.producer.reset();
        for (std::optional<Client>* client : {&reading.file.producer, &reading.file.consumer})
            if (*client && !section.empty())
                (*client)->block.section = section.substr(0, section.size() - 1);
        reading.assume(
            translations("The application binds this section to Confluent.Kafka's configuration."));
        clients.push_back({"/" + section.substr(0, section.size() - 1), std::move(reading)});
    }
    if (clients.size() == 1) clients.front().suffix.clear();
    if (clients.empty() && address != nullptr)
        rest.unknown("BootstrapServers", *address,
                     translations("only the address is here; the other settings are in the code"));
    clients.push_back({"", std::move(rest)});
    return clients;
}

}  // namespace brokerscope::sim::config_files
