// server.properties, and the properties of Java and librdkafka clients.

#include "sim/scenario/config_files/reading.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {
namespace {

/// Which programs read a key.
struct Readers {
    bool broker = false;
    bool producer = false;
    bool consumer = false;
    bool only_librdkafka = false;
};

/// librdkafka's names are from the C/P column of its CONFIGURATION.md.
Readers readers_of(std::string_view key) {
    if (key.starts_with("queue.buffering.") ||
        is_one_of(key, {"request.required.acks", "message.timeout.ms", "message.send.max.retries",
                        "compression.codec", "compression.level", "batch.num.messages",
                        "partitioner", "enable.gapless.guarantee", "delivery.report.only.error",
                        "sticky.partitioning.linger.ms", "queuing.strategy"}))
        return {.producer = true, .only_librdkafka = true};
    if (key.starts_with("offset.store.") ||
        is_one_of(key, {"enable.auto.offset.store", "auto.commit.enable", "enable.partition.eof",
                        "queued.min.messages", "queued.max.messages.kbytes", "fetch.wait.max.ms",
                        "fetch.message.max.bytes", "fetch.error.backoff.ms",
                        "fetch.queue.backoff.ms", "coordinator.query.interval.ms"}))
        return {.consumer = true, .only_librdkafka = true};
    if (key.starts_with("topic.metadata.") || key.starts_with("api.version.") ||
        key.starts_with("broker.address.") || key.starts_with("ssl.ca.") ||
        is_one_of(key, {"metadata.broker.list", "max.in.flight", "sasl.mechanisms", "sasl.username",
                        "sasl.password", "socket.timeout.ms", "socket.keepalive.enable",
                        "socket.nagle.disable", "socket.max.fails", "statistics.interval.ms",
                        "broker.version.fallback", "receive.message.max.bytes", "log_level",
                        "log.connection.close", "ssl.certificate.location", "ssl.key.location",
                        "enable.ssl.certificate.verification"}))
        return {.producer = true, .consumer = true, .only_librdkafka = true};
    // Brokers and librdkafka both have these.
    if (is_one_of(key,
                  {"message.max.bytes", "socket.send.buffer.bytes", "socket.receive.buffer.bytes"}))
        return {.broker = true, .producer = true, .consumer = true};
    return {.broker = core::find_config(core::ConfigRole::broker, key) != nullptr ||
                      key.starts_with("zookeeper.connect"),
            .producer = core::find_config(core::ConfigRole::producer, key) != nullptr,
            .consumer = core::find_config(core::ConfigRole::consumer, key) != nullptr};
}

/// librdkafka and its tools accept `topic.` before a per-topic setting.
std::string_view without_topic_prefix(std::string_view key) {
    constexpr std::string_view prefix = "topic.";
    if (!key.starts_with(prefix)) return key;
    const Readers rest = readers_of(key.substr(prefix.size()));
    return rest.producer != rest.consumer ? key.substr(prefix.size()) : key;
}

struct KeyCounts {
    int broker = 0;    ///< keys that only a broker has
    int client = 0;    ///< keys that only clients have
    int producer = 0;  ///< those among them that only a producer has
    int consumer = 0;
    int shared = 0;
    bool librdkafka = false;
    bool java = false;
    bool group = false;
    bool is_kafka = false;  ///< a key that other programs are unlikely to have
};

KeyCounts count_keys(const Entries& entries) {
    KeyCounts counts;
    for (const Entry& entry : entries) {
        const Readers readers = readers_of(without_topic_prefix(entry.key));
        const bool client = readers.producer || readers.consumer;
        counts.is_kafka =
            counts.is_kafka ||
            ((client || readers.broker) &&
             !is_one_of(entry.key, {"retries", "log_level", "port", "listeners", "partitioner",
                                    "client.id", "group.id", "batch.size", "log.dir"}));
        counts.broker += readers.broker && !client ? 1 : 0;
        counts.client += client && !readers.broker ? 1 : 0;
        counts.shared += client && readers.broker ? 1 : 0;
        counts.producer += readers.producer && !readers.consumer && !readers.broker ? 1 : 0;
        // Hosted services put session.timeout.ms into the file that they give to every client.
        if (entry.key == "session.timeout.ms") continue;
        counts.consumer += readers.consumer && !readers.producer && !readers.broker ? 1 : 0;
        counts.librdkafka = counts.librdkafka || readers.only_librdkafka;
        counts.java = counts.java || contains_any(entry.key, {"serializer", "jaas", "truststore"});
        counts.group = counts.group || entry.key == "group.id";
    }
    return counts;
}

/// Programs whose files contain client keys, but mean something else by them.
std::string_view other_program(const Entries& entries) {
    for (const Entry& entry : entries) {
        if (is_one_of(entry.key, {"key.converter", "connector.class", "offset.storage.topic"}))
            return "Kafka Connect";
        if (entry.key == "application.id") return "Kafka Streams";
        if (entry.key == "clusters") return "MirrorMaker";
        if (entry.key.starts_with("kafkastore.")) return "Schema Registry";
    }
    return {};
}

/// The kind of a client's file, whatever its library.
FileKind client_kind(const KeyCounts& counts, std::string_view file_name) {
    const bool named_producer = file_name.contains("producer");
    const bool named_consumer = file_name.contains("consumer");
    if (named_producer && !named_consumer && !counts.group) return FileKind::producer;
    if (named_consumer && !named_producer && counts.producer == 0) return FileKind::consumer;
    if ((counts.producer > 0) == (counts.consumer > 0)) return FileKind::client;
    return counts.producer > 0 ? FileKind::producer : FileKind::consumer;
}

void read_client(Reading& reading, const Entries& entries, FileKind kind, Library library,
                 bool is_guess) {
    Client producer{.library = library,
                    .block = reading.block_at(entries.empty() ? Entry{} : entries.front()),
                    .is_guess = is_guess};
    Client consumer = producer;
    const bool produces = kind != FileKind::consumer;
    const bool consumes = kind != FileKind::producer;
    for (const Entry& entry : entries) {
        const std::string_view name =
            library == Library::librdkafka ? without_topic_prefix(entry.key) : entry.key;
        const Readers readers = readers_of(name);
        const bool to_producer = produces && (readers.producer || !readers.consumer);
        const bool to_consumer = consumes && (readers.consumer || !readers.producer);
        if (to_producer) reading.add(producer.settings, name, entry);
        if (to_consumer) reading.add(consumer.settings, name, entry);
        if (!to_producer && !to_consumer) reading.ignore(entry);
    }
    reading.file.kind = library == Library::librdkafka ? FileKind::librdkafka : kind;
    if (produces) reading.file.producer = std::move(producer);
    if (consumes) reading.file.consumer = std::move(consumer);
}

}  // namespace

bool read_kafka_properties(Reading& reading, const Entries& entries) {
    const KeyCounts counts = count_keys(entries);
    // This kind names only the library: the keys still decide between broker, producer and
    // consumer.
    const bool wants_librdkafka = reading.options.kind == FileKind::librdkafka;
    const bool wanted = reading.options.kind.has_value() && !wants_librdkafka;
    const std::string name = lowercase(split(reading.file.path, '/').back());
    const bool named_broker = contains_any(name, {"server", "broker", "controller"});
    const bool named_client = contains_any(name, {"producer", "consumer", "client", "rdkafka"});
    if (!wanted && counts.broker + counts.client == 0 &&
        (counts.shared == 0 || !(named_broker || named_client)))
        return false;
    if (!wanted && !counts.is_kafka && !named_client &&
        counts.broker + counts.client + counts.shared < std::ssize(entries))
        return false;
    if (const std::string_view program = other_program(entries); !program.empty() && !wanted) {
        reading.fail(0, fmt::format("this is a configuration of {}, which is not modeled. "
                                    "Supported files:\n{}",
                                    program, supported_kinds()));
        return true;
    }
    const bool is_broker =
        wanted ? reading.options.kind == FileKind::broker
               : counts.broker > counts.client || (counts.broker == counts.client && named_broker);
    if (is_broker) {
        Settings settings;
        for (const Entry& entry : entries) reading.add(settings, entry.key, entry);
        reading.file.kind = FileKind::broker;
        reading.add_node(std::move(settings), "",
                         reading.block_at(entries.empty() ? Entry{} : entries.front()));
        return true;
    }
    const bool is_librdkafka =
        wants_librdkafka || (!counts.java && (counts.librdkafka ||
                                              contains_any(name, {"rdkafka", "kcat", "kafkacat"})));
    if (!is_librdkafka && !counts.java)
        reading.assume(translations(
            "The client is the Java client. librdkafka has the same keys, but other defaults."));
    const FileKind detected = client_kind(counts, name);
    read_client(
        reading, entries, wants_librdkafka ? detected : reading.options.kind.value_or(detected),
        is_librdkafka ? Library::librdkafka : Library::java, !is_librdkafka && !counts.java);
    return true;
}

}  // namespace brokerscope::sim::config_files
