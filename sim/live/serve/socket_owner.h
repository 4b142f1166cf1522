#pragma once
// Which process of this machine is at the other end of a TCP connection, according to /proc.

#include <sys/types.h>

#include <cstdint>
#include <vector>

namespace brokerscope::sim {

/// 0 if the client is on another machine, belongs to another user, or has closed the connection.
/// The processes in `likely` are searched first.
pid_t socket_owner(std::uint16_t client_port, std::uint16_t server_port,
                   const std::vector<pid_t>& likely);

/// All processes, in no particular order.
std::vector<pid_t> running_processes();

}  // namespace brokerscope::sim
