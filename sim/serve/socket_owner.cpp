#include "sim/serve/socket_owner.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <functional>
#include <sstream>
#include <string>

namespace brokerscope::sim {

namespace {

/// What a descriptor of this socket links to, such as `socket:[1234]`; empty if there is none.
std::string socket_name(std::uint16_t client_port, std::uint16_t server_port) {
    const std::string from = fmt::format(":{:04X}", client_port);
    const std::string to = fmt::format(":{:04X}", server_port);
    // Java connects to IPv4 addresses from IPv6 sockets.
    for (const char* path : {"/proc/net/tcp", "/proc/net/tcp6"}) {
        std::ifstream table(path);
        for (std::string line; std::getline(table, line);) {
            if (!line.contains(from)) continue;
            // See proc_net(5) for the columns.
            std::istringstream columns(line);
            std::string local, remote, inode, other;
            columns >> other >> local >> remote >> other >> other >> other >> other >> other >>
                other >> inode;
            if (local.ends_with(from) && remote.ends_with(to) && inode != "0")
                return fmt::format("socket:[{}]", inode);
        }
    }
    return {};
}

bool has_descriptor(pid_t process, const std::string& target) {
    std::error_code error, ignored;
    for (std::filesystem::directory_iterator entry(fmt::format("/proc/{}/fd", process), error), end;
         !error && entry != end; entry.increment(error))
        if (std::filesystem::read_symlink(entry->path(), ignored).native() == target) return true;
    return false;
}

}  // namespace

std::vector<pid_t> running_processes() {
    std::vector<pid_t> processes;
    std::error_code error;
    for (std::filesystem::directory_iterator entry("/proc", error), end; !error && entry != end;
         entry.increment(error)) {
        const std::string name = entry->path().filename().string();
        pid_t process = 0;
        if (std::from_chars(name.data(), name.data() + name.size(), process).ec == std::errc{})
            processes.push_back(process);
    }
    return processes;
}

pid_t socket_owner(std::uint16_t client_port, std::uint16_t server_port,
                   const std::vector<pid_t>& likely) {
    const std::string name = client_port == 0 ? "" : socket_name(client_port, server_port);
    if (name.empty()) return 0;
    for (const pid_t process : likely)
        if (has_descriptor(process, name)) return process;
    std::vector<pid_t> newest_first = running_processes();
    std::ranges::sort(newest_first, std::greater{});
    for (const pid_t process : newest_first)
        if (has_descriptor(process, name)) return process;
    return 0;
}

}  // namespace brokerscope::sim
