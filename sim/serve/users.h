#pragma once
// The users of `--user`, as credentials in the cluster.

#include <expected>
#include <string>

namespace brokerscope::sim {

class Server;

/// Stores the SCRAM credentials of the server's users in its cluster, as `kafka-storage
/// --add-scram` does, and lets the gateway check logins against each broker's metadata.
std::expected<void, std::string> add_users(Server& server);

bool has_user(Server& server, const std::string& name);

}  // namespace brokerscope::sim
