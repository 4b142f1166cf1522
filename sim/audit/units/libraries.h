#pragma once
// The client libraries that an audit knows: how a project names each, and its defaults. Internal to
// this module.

#include "sim/scenario/config_files/config_file.h"

#include <span>

namespace brokerscope::sim::config_files {

enum class Ecosystem : std::uint8_t { jvm, go, node, python, dotnet, rust, other };

/// The defaults of some versions. The settings have the Java client's names, and are those that
/// differ from `profile`.
struct LibraryVersions {
    std::string_view id;       ///< for `--client` and the audit file
    std::string_view below;    ///< the first version that differs; empty for the newest
    std::string_view profile;  ///< the nearest that scenarios have; empty for Java 4.1
    std::string_view producer = {}, consumer = {};
};

/// Lists in a text are separated by `|`.
struct ClientLibrary {
    std::string_view name;
    Ecosystem ecosystem;
    std::string_view packages;              ///< as a manifest names it
    std::string_view imports;               ///< in a source file that uses it
    std::string_view producers, consumers;  ///< in such a file that has this role
    std::vector<LibraryVersions> versions;  ///< the oldest first
    std::string_view safe_code = {};        ///< `acks→acks="all"`: how source code sets a value
    /// The kind of file that it takes its settings from, or `code`.
    FileKind files = FileKind::code;

    /// An empty or invalid `version` is the newest. `<3` is the newest before 3.
    const LibraryVersions* defaults_of(std::string_view version) const;
};

std::span<const ClientLibrary> client_library_table();
/// Null if there is none.
const LibraryVersions* find_library_versions(std::string_view id);

/// Gives the client these defaults where it has no value.
void use_defaults(Client& client, core::ConfigRole role, const LibraryVersions& library);
/// The same for both clients of a file, whose library is then no guess.
void use_defaults(ConfigFile& file, const LibraryVersions& library);

}  // namespace brokerscope::sim::config_files
