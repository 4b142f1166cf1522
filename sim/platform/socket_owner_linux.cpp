#include "sim/platform/unix.h"

#include <fmt/format.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <sstream>
#include <string>
#include <utility>

namespace brokerscope::sim::platform {

namespace {

/// The inode of a loopback socket, asked from the kernel directly; 0 if it is not found. See
/// sock_diag(7). An IPv6 socket that is connected to an IPv4 address, as Java's are, is found too.
std::uint32_t loopback_inode(std::uint16_t client_port, std::uint16_t server_port) {
    const int diagnostics = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    if (diagnostics < 0) return 0;
    struct {
        nlmsghdr header;
        inet_diag_req_v2 body;
    } request{};
    request.header.nlmsg_len = sizeof request;
    request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
    request.header.nlmsg_flags = NLM_F_REQUEST;
    request.body.sdiag_family = AF_INET;
    request.body.sdiag_protocol = IPPROTO_TCP;
    request.body.idiag_states = ~0U;
    inet_diag_sockid& id = request.body.id;
    id.idiag_sport = htons(client_port);
    id.idiag_dport = htons(server_port);
    id.idiag_src[0] = id.idiag_dst[0] = htonl(INADDR_LOOPBACK);
    id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
    struct {
        nlmsghdr header;
        inet_diag_msg body;
    } response{};
    const bool is_found =
        send(diagnostics, &request, sizeof request, 0) > 0 &&
        std::cmp_equal(recv(diagnostics, &response, sizeof response, MSG_DONTWAIT),
                       sizeof response) &&
        response.header.nlmsg_type == SOCK_DIAG_BY_FAMILY &&
        response.body.id.idiag_dport == id.idiag_dport;
    close(diagnostics);
    return is_found ? response.body.idiag_inode : 0;
}

/// What a descriptor of this socket links to, such as `socket:[1234]`; empty if there is none.
std::string socket_name(std::uint16_t client_port, std::uint16_t server_port) {
    if (const std::uint32_t inode = loopback_inode(client_port, server_port))
        return fmt::format("socket:[{}]", inode);
    // These tables have every address, but reading them stops the server for about 10 ms.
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

}  // namespace brokerscope::sim::platform
