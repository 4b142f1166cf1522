#pragma once
// One file while it is being read, and the reader for each kind of file. Every value enters the
// result through `Reading::take`, which keeps secrets out.

#include "sim/scenario/config_files/config_file.h"
#include "sim/scenario/config_files/document.h"
#include "sim/scenario/config_files/placeholders.h"

#include <functional>
#include <set>

namespace brokerscope::sim::config_files {

class Reading {
public:
    /// `document` is the main file. If it has a syntax error, so does this.
    Reading(const Document& document, const ReadOptions& options);

    ConfigFile file;
    ReadOptions options;
    PlaceholderSyntax placeholder_syntax = PlaceholderSyntax::kafka;
    std::string error;  ///< the first one, with its place
    Unknown failure;    ///< the same in parts
    std::string topic;  ///< the one that is being read
    /// A file that this one refers to, or null.
    std::function<const Document*(const std::string& path)> open = [](const std::string&) {
        return nullptr;
    };

    Origin origin_of(const Entry& entry) const;
    Block block_at(const Entry& entry, std::string section = {}, std::string prefix = {}) const;
    void unknown(std::string key, const Entry& at, Text why);
    /// Assumes it, and says so in the summary.
    void warn(Text sentence);

    /// The entry as the setting `name`. Returns nothing if it is a secret or has a placeholder
    /// without a value, and records that in the file.
    std::optional<Setting> take(std::string_view name, const Entry& entry);
    /// `take`, for a number from 1 to `max`. Anything else is an error.
    std::optional<Setting> take_count(std::string_view name, const Entry& entry,
                                      std::int32_t max = INT32_MAX);
    /// `take`, then `put`.
    void add(Settings& settings, std::string_view name, const Entry& entry);
    /// Adds a node to the brokers, or to the controller if `process.roles` says that it is only
    /// that.
    void add_node(Settings settings, std::string name, Block block);

    /// Does nothing if `version` is empty.
    void note_version(const std::string& version, const Entry& at);
    void ignore(const Entry& entry);
    void not_modeled(const std::string& key);
    void assume(Text sentence);
    /// `line` is 0 for the whole file.
    void fail(std::int32_t line, std::string_view message);
    void fail(const Entry& at, std::string_view message);

private:
    std::set<std::string> ignored_;
};

/// Replaces the setting of the same name, or appends it.
void put(Settings& settings, Setting setting);
/// Removes the defaults of a platform. Settings that were not read may replace them, and no finding
/// may rest on a guess.
void drop_defaults(Settings& settings);
/// Removes the setting and returns it.
std::optional<Setting> extract(Settings& settings, std::string_view name);

/// Whether Kafka allows this name for a topic.
bool is_topic_name(std::string_view name);

// Each reader returns false, and changes nothing, if the file is not of its kind.
bool read_kafka_properties(Reading& reading, const Entries& entries);
bool read_spring(Reading& reading, const std::vector<Entries>& documents);
bool read_compose(Reading& reading, const YamlNode& root);
/// A Compose `env_file` for one broker.
bool read_environment_file(Reading& reading, const Entries& entries);
bool read_strimzi(Reading& reading, const std::vector<YamlNode>& documents);
bool read_snapshot(Reading& reading, const YamlNode& root);
bool read_topic_descriptions(Reading& reading, std::string_view text);

/// Spring Boot's own property for a Kafka client setting, such as `max-poll-records`; empty if the
/// setting can be given only in a `properties` map.
std::string_view spring_property(core::ConfigRole role, std::string_view name);

}  // namespace brokerscope::sim::config_files
