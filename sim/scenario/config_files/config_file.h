#pragma once
// A real Kafka configuration file, read as it is, as plain values.
//
// This module knows file formats. It does not decide which settings can be simulated: every Kafka
// setting in a file is returned, under its dotted name. Secrets are the exception. Only their names
// are returned, so no caller can print one.

#include "core/config/config_table.h"
#include "sim/language/speech.h"

#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::config_files {

enum class FileKind : std::uint8_t {
    broker,      ///< server.properties
    producer,    ///< Java producer properties
    consumer,    ///< Java consumer properties
    client,      ///< Java properties for both a producer and a consumer, or for either
    librdkafka,  ///< properties with librdkafka's own names
    spring,      ///< Spring Boot's application.yml or application.properties
    compose,     ///< a Docker Compose file
    strimzi,     ///< Strimzi's Kafka, KafkaNodePool and KafkaTopic resources
    topics,      ///< the output of kafka-topics.sh --describe
    snapshot,    ///< from `audit --snapshot`
    // Only sim/audit/units reads the rest.
    log,
    kubernetes,
    helm,
    terraform,
    cloud_stream,
    quarkus,
    micronaut,
    streams,
    connect,
    dotnet,
    code,  ///< a library's defaults, and literals in source code
};

/// The enumerator's name.
std::string_view to_string(FileKind kind);

/// Where a value is written.
struct Origin {
    std::string file;
    std::int32_t line = 0;  ///< from 1; 0 for a default of the framework or image
    std::string
        spelling;  ///< the key as written: `KAFKA_CFG_NUM_PARTITIONS`; a YAML path is dotted
    std::string leaf = {};  ///< in YAML and JSON: the part of the key that is on this line
};

struct Setting {
    /// Kafka's dotted name. In a librdkafka file, it is librdkafka's name, as written.
    std::string name;
    /// Kafka's text for the value: milliseconds, bytes, lowercase booleans. Placeholders are filled
    /// in.
    std::string value;
    Origin origin;
};

/// In file order. Each name occurs once: the last value wins.
using Settings = std::vector<Setting>;

/// nullptr if there is none.
const Setting* find_setting(const Settings& settings, std::string_view name);

/// Where a setting that is missing would be added.
struct Block {
    std::string file;
    std::int32_t line = 0;
    std::string section;  ///< `service kafka-1`
    std::string prefix;   ///< of a new key
};

struct Broker {
    std::optional<std::int32_t> id;  ///< broker.id or node.id; these are not in `settings`
    std::string rack;                ///< broker.rack; not in `settings`
    std::string name;                ///< the Compose service or Strimzi node pool, if any
    Settings settings;
    Block block;
    bool is_unread = false;  ///< nothing is known of its settings
};

struct Topic {
    std::string name;
    std::optional<Setting> partitions;          ///< a positive number
    std::optional<Setting> replication_factor;  ///< a positive number
    /// The broker IDs of each partition, preferred leader first; empty if the file does not say.
    std::vector<std::vector<std::int32_t>> replicas;
    Settings settings;
    Block block;
    /// The size of each partition's ISR, or 0 without a leader; empty if the file does not say.
    std::map<std::int32_t, std::int32_t> in_sync;
};

enum class Library : std::uint8_t { java, librdkafka };

struct Client {
    Library library = Library::java;
    Settings settings;
    Block block;
    std::string profile;    ///< of a scenario's client; empty: the library's usual one
    bool is_guess = false;  ///< nothing shows which library reads the settings
};

using scenario::Text;

/// A `${…}` in the value of a setting.
struct Placeholder {
    Origin origin;
    std::string setting;   ///< as in `Setting::name`
    std::string variable;  ///< without its default
    bool filled = false;   ///< from its default; otherwise the setting is omitted
    std::string topic;     ///< if it concerns only that one
};

/// Something that can decide the answer, and could not be read.
struct Unknown {
    std::string key;  ///< by which the user can accept it
    Origin origin;
    Text why;
    std::string topic;          ///< if it concerns only that one
    bool is_unmodeled = false;  ///< its value is known, so a startup log would not help
    std::string entry = {};     ///< of the audit file, which answers it; empty: it can be accepted
    bool keeps_defaults = false;  ///< a finding may rest on the library's defaults despite it
};

/// How a file writes a setting.
struct Notation {
    std::string prefix;           ///< of a Compose variable: `KAFKA_` or `KAFKA_CFG_`
    std::string separator = "=";  ///< `=` or `: `
};

struct ConfigFile {
    std::string path;
    FileKind kind = FileKind::broker;
    Notation notation;

    /// The brokers that the file configures. Controller-only nodes are not among them.
    std::vector<Broker> brokers;
    /// True if these are all the brokers (Compose, Strimzi), false for one broker's own file.
    bool whole_cluster = false;
    bool has_custom_image = false;  ///< its defaults may differ from Kafka's
    /// The number of controller.quorum.voters, if this broker is one of them; otherwise 0.
    std::int32_t voters = 0;
    std::vector<Broker> controller_nodes;  ///< those that are no brokers

    std::vector<Topic> topics;  ///< including internal ones, such as __consumer_offsets
    std::optional<Client> producer;
    std::optional<Client> consumer;
    /// Spring's listener container, if there is a consumer: `ack-mode` (always present, lowercase:
    /// record, batch, time, count, count_time, manual or manual_immediate), and, if they are set,
    /// `concurrency`, `ack-count`, `async-acks` and `type`.
    Settings listener;

    /// Keys, as written, that are secrets or are not settings of a broker, topic or client.
    std::vector<std::string> ignored;
    /// Keys, as written, that affect delivery but have no Kafka name, such as Spring's retry
    /// topics.
    std::vector<std::string> not_modeled;
    std::vector<Placeholder> placeholders;
    std::vector<Text> assumptions;
    std::vector<Unknown> unknowns;
    std::vector<Text> warnings;
    /// How the framework itself can drop a record, whatever Kafka does.
    std::optional<Text> skips_records;
    /// The versions of Kafka that the file states for its brokers, such as `3.9.1`, `3.9` or `3`.
    Settings versions;
    std::int32_t controllers = 0;  ///< the voters of the quorum; 0 if the file does not say
    /// For settings that only source code can change: the code for the safe value, by name.
    std::map<std::string, std::string, std::less<>> safe_code;

    bool has_nodes() const { return !brokers.empty() || !controller_nodes.empty(); }
    bool has_clients() const { return producer || consumer; }
};

struct ReadOptions {
    std::vector<std::string>
        profiles;                  ///< Spring profiles; by default those that the file activates
    core::ConfigMap variables;     ///< values for placeholders; the environment is never read
    std::optional<FileKind> kind;  ///< overrides detection for a properties file
};

/// `bytes` is the content of the file. `path` is used in origins and messages, and as a hint to the
/// kind. An error is a complete message that starts with the path and never quotes a value.
std::expected<ConfigFile, std::string> parse_config_file(std::string_view path,
                                                         std::string_view bytes,
                                                         const ReadOptions& options = {});

/// Reads the file at `path` and parses it.
std::expected<ConfigFile, std::string> read_config_file(const std::string& path,
                                                        const ReadOptions& options = {});

/// The supported kinds of file, one per line, indented.
std::string supported_kinds();

/// A setting as the user would write it in a given file.
struct Spelled {
    std::string text;       ///< `acks=all`, `KAFKA_MIN_INSYNC_REPLICAS: 2`, or a command
    std::string section;    ///< where it belongs, if the text does not say: `spec.kafka.config`
    std::int32_t line = 0;  ///< the line that it replaces, or 0 if it is new
    std::string file;
    std::int32_t block_line = 0;  ///< if it is new
};

/// `name` is as in `Setting::name`. A topic's `name` may also be `replication.factor`, and a Spring
/// consumer's may be a key of `ConfigFile::listener`.
Spelled spell_setting(const ConfigFile& file, core::ConfigRole role, std::string_view name,
                      std::string_view value, std::string_view topic = {});

/// `node` is one of the file's brokers or controllers.
Spelled spell_node_setting(const ConfigFile& file, const Broker& node, std::string_view name,
                           std::string_view value);

}  // namespace brokerscope::sim::config_files
