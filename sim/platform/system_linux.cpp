#include "sim/platform/unix.h"

#include <fmt/format.h>
#include <sys/prctl.h>
#include <sys/resource.h>

#include <fcntl.h>
#include <sched.h>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace brokerscope::sim::platform {

namespace {

struct ProcessState {
    char state = '?';
    pid_t parent = 0;
};

/// See proc_pid_stat(5). The name in parentheses may contain anything.
ProcessState read_state(const std::string& folder) {
    std::string line;
    std::getline(std::ifstream(folder + "/stat"), line, '\0');
    ProcessState found;
    if (const std::size_t name_end = line.rfind(')'); name_end != std::string::npos)
        std::istringstream(line.substr(name_end + 1)) >> found.state >> found.parent;
    return found;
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

ProcessEntry describe_process(ProcessId process) {
    const ProcessState found = read_state(fmt::format("/proc/{}", process));
    return {process, found.parent, found.state == 'Z'};
}

bool wants_to_run(ProcessId process) {
    std::error_code error;
    for (std::filesystem::directory_iterator thread(fmt::format("/proc/{}/task", process), error),
         end;
         !error && thread != end; thread.increment(error))
        if (const char state = read_state(thread->path()).state; state == 'R' || state == 'D')
            return true;
    return false;
}

void adopt_orphans() {
    ::prctl(PR_SET_NAME, "trial-keeper");  // so that `pkill brokerscope` spares it
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
}

void die_with_parent() { ::prctl(PR_SET_PDEATHSIG, SIGKILL); }

bool reserve_space(int descriptor, std::int64_t size) {
    return size == 0 || ::fallocate(descriptor, FALLOC_FL_KEEP_SIZE, 0, size) == 0 ||
           errno == EOPNOTSUPP;
}

Abilities abilities() { return {}; }

std::string executable_path() {
    std::error_code ignored;
    return std::filesystem::read_symlink("/proc/self/exe", ignored);
}

std::int64_t peak_memory() {
    rusage usage{};
    ::getrusage(RUSAGE_SELF, &usage);
    return usage.ru_maxrss * 1024;
}

int usable_cores() {
    cpu_set_t set;
    return ::sched_getaffinity(0, sizeof set, &set) == 0 ? CPU_COUNT(&set) : 1;
}

const char* browser_command() { return "xdg-open"; }

}  // namespace brokerscope::sim::platform
