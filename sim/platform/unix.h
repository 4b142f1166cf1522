#pragma once
// Private to this module: what its POSIX sources share, and what Linux and macOS each do their own
// way.

#include "sim/platform/processes.h"

#include <array>
#include <vector>

namespace brokerscope::sim::platform {

struct ProcessEntry {
    ProcessId process = 0;
    ProcessId parent = 0;
    bool is_zombie = false;
};

/// In no particular order.
std::vector<ProcessId> running_processes();
/// The parent is 0 if the process is gone.
ProcessEntry describe_process(ProcessId process);
/// Does one of its threads run, or wait for a CPU or a disk?
bool wants_to_run(ProcessId process);

// Where the system cannot do these, they do nothing.
void adopt_orphans();
void die_with_parent();
/// False only if the space is lacking.
bool reserve_space(int descriptor, std::int64_t size);

/// Closes every descriptor above `last`.
void close_above(int last);
/// A connected pair of sockets that no program inherits.
bool open_socket_pair(std::array<int, 2>& ends);
ExitStatus exit_status_of(int wait_status);

/// For exec. It points into `words`.
std::vector<char*> argument_vector(const std::vector<std::string>& words);
/// The command that opens an address in the default browser.
const char* browser_command();

}  // namespace brokerscope::sim::platform
