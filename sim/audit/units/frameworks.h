#pragma once
// How frameworks turn their properties into Kafka clients. Internal to this module.

#include "sim/audit/units/project.h"

namespace brokerscope::sim::config_files {

/// One source of a client's settings. In a key, `~` stands for the framework's root and `*` for the
/// client's name.
struct Layer {
    enum class Kind : std::uint8_t {
        fixed,      ///< `setting` has `value`
        prefix,     ///< Kafka's names follow `key`
        alias,      ///< `key` sets `setting`, to `value` or else to its own
        unmodeled,  ///< `key` changes delivery in a way that is not simulated
        absent,     ///< with `key`, there is no such client
        spring,     ///< the properties below `spring.kafka`
    };
    Kind kind;
    std::string_view key = {};
    std::string_view setting = {};
    std::string_view value = {};
    std::string_view when = {};  ///< only for these values of `key`, or after `!` for all others
};

struct ClientRules {
    std::string_view lists;       ///< prefixes that the names of clients follow
    std::string_view other_role;  ///< words in the names of clients of the other role
    std::vector<Layer> layers;    ///< the last has the highest precedence; none: no such client
};

struct Framework {
    struct Root {
        std::string_view prefix;
        std::string_view needs;  ///< the framework is in use if keys start with each of these
    };
    FileKind kind;
    std::vector<Root> roots;  ///< the first that is in use counts
    ClientRules producer, consumer;
    std::optional<Text> skips_records = {};
};

const std::vector<Framework>& frameworks();

struct NamedReading {
    std::string suffix;  ///< tells the clients of one application apart; may be empty
    Reading reading;
    std::set<std::string> topics = {};  ///< those that the application's settings name
};

/// The clients that an application's effective properties configure. If there are none, the result
/// can still have a reading with what is unknown.
std::vector<NamedReading> read_clients(Project& project, const Document& main,
                                       const Entries& entries);
/// The same for `appsettings.json`.
std::vector<NamedReading> read_dotnet_clients(Project& project, const Document& main,
                                              const Entries& entries);
/// Whether `read_clients` would find any.
bool has_framework(const Entries& entries);

}  // namespace brokerscope::sim::config_files
