#include "sim/platform/unix.h"

#include <sys/resource.h>

#include <fcntl.h>
#include <libproc.h>
#include <unistd.h>
#include <algorithm>
#include <bit>
#include <cerrno>

namespace brokerscope::sim::platform {

namespace {

/// A list of proc_pidinfo, which cuts it to the size of the buffer.
template <class Entry>
std::vector<Entry> list_of(ProcessId process, int flavor) {
    for (std::vector<Entry> entries(256);; entries.resize(4 * entries.size())) {
        const int bytes = ::proc_pidinfo(process, flavor, 0, entries.data(),
                                         static_cast<int>(entries.size() * sizeof(Entry)));
        const std::size_t count = static_cast<std::size_t>(std::max(bytes, 0)) / sizeof(Entry);
        if (count == entries.size()) continue;
        entries.resize(count);
        return entries;
    }
}

bool has_connection(ProcessId process, std::uint16_t client_port, std::uint16_t server_port) {
    return std::ranges::any_of(
        list_of<proc_fdinfo>(process, PROC_PIDLISTFDS), [&](const proc_fdinfo& open) {
            socket_fdinfo socket{};
            const in_sockinfo& ends = socket.psi.soi_proto.pri_tcp.tcpsi_ini;
            return open.proc_fdtype == PROX_FDTYPE_SOCKET &&
                   ::proc_pidfdinfo(process, open.proc_fd, PROC_PIDFDSOCKETINFO, &socket,
                                    sizeof socket) > 0 &&
                   socket.psi.soi_kind == SOCKINFO_TCP &&
                   ends.insi_lport == std::byteswap(client_port) &&
                   ends.insi_fport == std::byteswap(server_port);
        });
}

}  // namespace

std::vector<ProcessId> running_processes() {
    std::vector<ProcessId> processes(
        2 * static_cast<std::size_t>(std::max(::proc_listallpids(nullptr, 0), 1)));
    const int count = ::proc_listallpids(processes.data(),
                                         static_cast<int>(processes.size() * sizeof(ProcessId)));
    processes.resize(static_cast<std::size_t>(std::max(count, 0)));
    std::erase(processes, 0);  // the kernel; to `kill` and `getsid`, 0 means the caller
    return processes;
}

ProcessEntry describe_process(ProcessId process) {
    proc_bsdshortinfo about{};
    const bool is_alive =
        ::proc_pidinfo(process, PROC_PIDT_SHORTBSDINFO, 0, &about, sizeof about) > 0;
    return {process, static_cast<ProcessId>(about.pbsi_ppid), !is_alive};
}

bool wants_to_run(ProcessId process) {
    proc_taskinfo task{};
    return ::proc_pidinfo(process, PROC_PIDTASKINFO, 0, &task, sizeof task) > 0 &&
           task.pti_numrunning > 0;
}

ProcessId socket_owner(std::uint16_t client_port, std::uint16_t server_port,
                       const std::vector<ProcessId>& likely) {
    for (const std::vector<ProcessId>& candidates : {likely, running_processes()})
        for (const ProcessId process : candidates)
            if (has_connection(process, client_port, server_port)) return process;
    return 0;
}

/// Orphans are found by their session.
void adopt_orphans() {}

/// A worker ends when it next writes to its parent.
void die_with_parent() {}

bool reserve_space(int descriptor, std::int64_t size) {
    fstore_t wanted{.fst_flags = F_ALLOCATEALL, .fst_posmode = F_PEOFPOSMODE, .fst_length = size};
    return ::fcntl(descriptor, F_PREALLOCATE, &wanted) != -1 || errno != ENOSPC;
}

Abilities abilities() { return {.refuses_at_bound_port = false}; }

std::string executable_path() {
    std::array<char, PROC_PIDPATHINFO_MAXSIZE> path{};
    ::proc_pidpath(::getpid(), path.data(), sizeof path);
    return path.data();
}

std::int64_t peak_memory() {
    rusage usage{};
    ::getrusage(RUSAGE_SELF, &usage);
    return usage.ru_maxrss;
}

int usable_cores() { return std::max(1, static_cast<int>(::sysconf(_SC_NPROCESSORS_ONLN))); }

const char* browser_command() { return "open"; }

}  // namespace brokerscope::sim::platform
