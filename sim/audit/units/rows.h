#pragma once
// The rows of the inventory, and the cluster that each unit runs on. Internal to this module.

#include "sim/audit/units/audit_file.h"

namespace brokerscope::sim::config_files {

/// A unit before it has a row.
struct Draft {
    std::string name;
    std::vector<Part*> parts;
};

/// A Compose file with one broker that a scan has found.
bool is_for_development(const Project& project, const Part& part);

/// Moves the files out of the parts. An error is a complete message about the audit file.
std::expected<Units, std::string> assemble_units(const Project& project, std::vector<Draft> drafts,
                                                 const Statements& statements);

}  // namespace brokerscope::sim::config_files
