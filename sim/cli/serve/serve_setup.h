#pragma once
// From the options of `serve` and its data folder to a cluster with listeners and security. All
// that can be rejected is rejected here, before a port opens or a data file changes.

#include "sim/cli/serve/security_flags.h"
#include "sim/serve/listener_settings.h"
#include "sim/serve/server.h"

namespace brokerscope::sim::cli {

struct ClusterFlags {
    ScenarioChoice choice;
    std::vector<std::string> overrides;  ///< `NAME=VALUE`
    ListenerFlags ports;
    SecurityFlags security;
    std::string data;
    bool may_repair = false;
    std::vector<std::string> dropped;  ///< protections that the data folder need not keep

    void add_to(CLI::App& command);
};

struct ServeSetup {
    LoadedScenario loaded;
    ServerOptions server;
};

/// Prints every error, and returns nothing. `flags` gains what the data folder has stored.
std::optional<ServeSetup> set_up_server(const Common& common, ClusterFlags& flags);

}  // namespace brokerscope::sim::cli
