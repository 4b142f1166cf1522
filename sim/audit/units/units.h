#pragma once
// Turns many files into units that can be audited, with each platform's own precedence and defaults
// (docs/reference/audited-files.md). Units never override each other.

#include "sim/scenario/config_files/config_file.h"

#include <array>
#include <functional>
#include <set>

namespace brokerscope::sim::config_files {

struct Source {
    std::string path;
    std::string bytes;
    bool is_named = true;  ///< by the user, and not found in a folder
};

/// Parsing is slow, and most files of a repository have nothing to do with Kafka. Only the path of
/// such a file is used.
bool is_worth_parsing(const Source& source);

inline constexpr std::array<std::string_view, 5> client_libraries{"java", "java-2.8", "librdkafka",
                                                                  "kafkajs", "sarama"};

inline constexpr std::string_view audit_file_name = "brokerscope.audit.yaml";
/// In the audit file and in reports: no cluster of the project.
inline constexpr std::string_view assumed_cluster = "assumed";

struct UnitOptions {
    ReadOptions read;
    std::string client;  ///< the library that reads plain properties; empty: detect it
    std::string root;    ///< a folder with its final slash, which the names of units omit
    /// The bytes of a file that a source refers to. May be empty.
    std::function<std::optional<std::string>(const std::string& path)> open;
    bool is_partial = false;  ///< files were left out, so the audit file may name other rows
};

/// One line of the inventory.
struct Row {
    enum class Kind : std::uint8_t {
        application,
        cluster,
        development,  ///< a Compose file with one broker, which is not audited
        topics,
        file,  ///< one that can decide delivery, and was not read
    };
    Kind kind = Kind::application;
    std::string name;     ///< unique among applications, and among the other kinds
    std::string library;  ///< or platform
    Origin origin;
    /// The user's reasons, by rule or unknown key. `RULE/TOPIC` is for one topic.
    std::map<std::string, std::string> accepted = {};
};

/// The evidence that a unit runs on a cluster.
enum class Link : std::uint8_t { none, label, deployment, audit_file, command_line };

/// A cluster, a folder of topics, or an application with one profile. Files that the user names
/// form one unit, if they describe no more than one cluster and one application.
struct Unit {
    std::string name;
    std::vector<ConfigFile> files;
    std::optional<Unknown> failure;  ///< it could not be read, and has no files
    std::size_t row = 0;
    std::vector<std::size_t> clusters = {};  ///< other units; it is audited on each
    Link linked_by = Link::none;
    std::set<std::string> topics = {};  ///< those that its settings name
};

/// `# brokerscope:ignore RULE REASON`
struct Suppression {
    std::string file;
    std::int32_t line = 0;  ///< its own, or else the next that is no comment
    std::string rule;
    std::string reason;
};

struct Units {
    std::vector<Unit> all;  ///< by name
    std::vector<Row> rows;
    std::vector<Suppression> suppressions;
};

/// An error is a complete message about each named source that cannot be used.
std::expected<Units, std::string> resolve_units(const std::vector<Source>& sources,
                                                const UnitOptions& options);

/// Whether a file with this path is worth opening in a scan. Tests and dependencies are not.
bool may_have_settings(std::string_view path);

}  // namespace brokerscope::sim::config_files
