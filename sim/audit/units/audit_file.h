#pragma once
// brokerscope.audit.yaml: what the user knows and no other file says. Internal to this module.

#include "sim/audit/units/libraries.h"
#include "sim/audit/units/project.h"

namespace brokerscope::sim::config_files {

/// What the audit file says about one row of the inventory.
struct Statement {
    bool is_application = true;
    std::string row;
    Origin origin;
    std::string folder;  ///< of the audit file, as the start of a row's name
    Entries clusters = {};
    std::string log = {};  ///< its path
    const LibraryVersions* library = nullptr;
    std::optional<Settings> settings = {};
    std::map<std::string, std::string> accepted = {};  ///< the reasons
};

using Statements = std::vector<Statement>;

/// Claims the audit files, and adds the logs that they name. An error is a complete message.
std::expected<Statements, std::string> read_audit_files(Project& project);

/// Null if there is none.
const Statement* find_statement(const Statements& all, bool is_application, std::string_view row);

/// Whether a client of this role reads the setting. A key that neither knows goes to both, so that
/// the audit reports it.
bool is_for_role(std::string_view name, core::ConfigRole role);

/// Gives the file the stated settings. A client takes all of them, because code overrides files.
/// Nodes and topics take those for which they have a placeholder without a value.
void use_settings(ConfigFile& file, const Settings& stated);

}  // namespace brokerscope::sim::config_files
