#pragma once
// The applications of a project: each folder whose manifest or code uses a Kafka client. Internal
// to this module.

#include "sim/audit/units/audit_file.h"
#include "sim/audit/units/manifests.h"
#include "sim/audit/units/source_code.h"

namespace brokerscope::sim::config_files {

/// One client library in one application.
struct Use {
    const ClientLibrary* library = nullptr;  ///< null if the table does not have it
    std::string name;                        ///< with its version, if that is stated
    std::string version;                     ///< that decides the defaults
    Origin origin;                           ///< in the manifest, or else in the code
    bool is_imported = false;
    bool has_unknown_version = false;  ///< its build fixes one, but not in the files that were read
    std::optional<Origin> producer = {}, consumer = {};  ///< where the code has that role

    const std::optional<Origin>& role(core::ConfigRole which) const {
        return which == core::ConfigRole::producer ? producer : consumer;
    }
    bool has_role() const { return producer || consumer; }
};

struct Application {
    std::string home;  ///< its folder, or a file that belongs to no application
    Ecosystem ecosystem = Ecosystem::other;
    std::vector<Use> uses = {};
    std::vector<Assignment> assignments = {};
    bool has_code = false;                ///< also if none of it is about Kafka
    std::vector<std::size_t> parts = {};  ///< its settings and logs, in `Project::parts`
};

/// Claims the manifests, so that no other reader takes one for settings.
std::vector<const Document*> claim_manifests(Project& project);

/// Claims the source code. Pre: all other resolvers have run.
std::vector<Application> find_applications(Project& project,
                                           const std::vector<const Document*>& manifests,
                                           const Statements& statements);

/// Puts the application's parts into its row, and adds parts for what no file of settings shows:
/// the library's defaults, the literals in its code, and what is unknown.
void complete_application(Project& project, const Application& application,
                          const Statements& statements);

}  // namespace brokerscope::sim::config_files
