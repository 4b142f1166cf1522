//   Brokerscope ── socket ── keeper ── program ── its children
//
// The keeper is a small forked process that leads a session, and on Linux also adopts orphans. When
// the socket closes, for whatever reason, it kills every process below itself.
#include "sim/platform/unix.h"

#include <sys/select.h>
#include <sys/wait.h>

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <map>
#include <sstream>

namespace brokerscope::sim::platform {

namespace {

constexpr int keeper_socket = 3;
constexpr std::chrono::milliseconds listing_interval{500};

/// The processes of the keeper's session, and the descendants of all of them.
std::vector<ProcessEntry> members_of(ProcessId keeper) {
    std::map<ProcessId, std::vector<ProcessEntry>> children;
    for (const ProcessId process : running_processes())
        if (const ProcessEntry entry = describe_process(process); process != keeper)
            children[::getsid(process) == keeper ? keeper : entry.parent].push_back(entry);
    std::vector<ProcessEntry> found = children[keeper];
    for (std::size_t i = 0; i < found.size(); ++i)
        if (const auto more = children.extract(found[i].process))
            found.insert(found.end(), more.mapped().begin(), more.mapped().end());
    return found;
}

bool has_orphans() {
    return !std::ranges::all_of(members_of(::getpid()), &ProcessEntry::is_zombie);
}

void tell(int descriptor, int value) { (void)!::write(descriptor, &value, sizeof value); }

std::optional<int> receive(int descriptor) {
    int value = 0;
    ssize_t size = 0;
    do size = ::read(descriptor, &value, sizeof value);
    while (size < 0 && errno == EINTR);
    if (size != sizeof value) return std::nullopt;
    return value;
}

bool redirect(int descriptor, const std::string& path) {
    if (path.empty()) return true;
    const int opened = ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    return opened >= 0 && ::dup2(opened, descriptor) >= 0;
}

/// Writes errno to `failure` if it cannot.
[[noreturn]] void become_program(const Launch& launch, int failure) {
    ::setpgid(0, 0);
    die_with_parent();
    for (int number = 1; number < NSIG; ++number) (void)std::signal(number, SIG_DFL);
    sigset_t none;
    sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    for (const auto& [name, value] : launch.environment) ::setenv(name.c_str(), value.c_str(), 1);
    ::setenv("PWD", launch.folder.c_str(), 1);
    if (redirect(STDOUT_FILENO, launch.output) && redirect(STDERR_FILENO, launch.errors) &&
        ::chdir(launch.folder.c_str()) == 0)
        become(launch.command);
    tell(failure, errno);
    ::_exit(127);
}

/// Returns when all processes have ended or the socket has closed.
void await_end(ProcessId program) {
    sigset_t all_but_children;
    sigfillset(&all_but_children);
    sigdelset(&all_but_children, SIGCHLD);
    // An orphan that was not adopted ends without a signal to us.
    const timespec interval{.tv_nsec = 100'000'000};
    for (bool is_running = true;;) {
        int status = 0;
        ProcessId ended = 0;
        while ((ended = ::waitpid(-1, &status, WNOHANG)) > 0)
            if (ended == program && std::exchange(is_running, false)) tell(keeper_socket, status);
        if (ended < 0 && !has_orphans()) return;
        fd_set socket{};
        FD_SET(keeper_socket, &socket);
        if (::pselect(keeper_socket + 1, &socket, nullptr, nullptr, &interval, &all_but_children) <=
            0)
            continue;
        // Where orphans are not adopted, one in another session loses its link to us when its
        // parent dies.
        if (is_running) ::kill(-program, SIGSTOP);
        for (const ProcessEntry& member : members_of(::getpid())) ::kill(member.process, SIGKILL);
        if (is_running) ::kill(-program, SIGKILL);
        return;
    }
}

/// Tells the program's process ID or a negative errno, and later the program's wait status.
[[noreturn]] void become_keeper(const Launch& launch, int socket) {
    // Neither Ctrl-C nor a signal to Brokerscope's process group may end it before its work is
    // done.
    sigset_t signals;
    sigfillset(&signals);
    ::sigprocmask(SIG_SETMASK, &signals, nullptr);
    (void)std::signal(SIGCHLD, [](int) {});
    ::setsid();
    adopt_orphans();
    ::dup2(socket, keeper_socket);
    ::fcntl(keeper_socket, F_SETFD, FD_CLOEXEC);
    close_above(keeper_socket);
    const int nothing = ::open("/dev/null", O_RDWR | O_CLOEXEC);
    for (const int standard : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        ::dup2(nothing, standard);
    std::array<int, 2> failure{};
    const ProcessId program = open_socket_pair(failure) ? ::fork() : -1;
    if (program == 0) become_program(launch, failure[1]);
    if (program < 0) {
        tell(keeper_socket, -errno);
        ::_exit(0);
    }
    ::close(failure[1]);
    const std::optional<int> error = receive(failure[0]);
    tell(keeper_socket, error ? -*error : program);

    await_end(program);
    // The next round finds those that were born in the meantime.
    for (bool has_hit = true; has_hit;) {
        has_hit = false;
        for (const ProcessEntry& member : members_of(::getpid()))
            has_hit |= ::kill(member.process, SIGKILL) == 0 && !member.is_zombie;
        has_hit |= ::waitpid(-1, nullptr, 0) > 0;
    }
    ::_exit(0);
}

class KeptTree final : public ProcessTree {
public:
    KeptTree(ProcessId keeper, int socket, ProcessId program)
        : keeper_(keeper), socket_(socket), program_(program) {}
    ~KeptTree() override {
        ::close(socket_);
        while (keeper_ > 0 && ::waitpid(keeper_, nullptr, 0) < 0 && errno == EINTR) {
        }
    }

    void signal(Signal signal) override {
        const int number =
            std::array{SIGSTOP, SIGCONT, SIGTERM, SIGKILL}[std::to_underlying(signal)];
        // The group comes first, because listing the others takes milliseconds.
        if (!status_) ::kill(-program_, number);
        for (const ProcessEntry& member : members_of(keeper_))
            if (status_ || ::getpgid(member.process) != program_) ::kill(member.process, number);
    }
    std::optional<ExitStatus> status() override {
        if (!status_ && is_readable()) status_ = exit_status_of(receive(socket_).value_or(SIGKILL));
        return status_;
    }
    bool is_empty() override { return status() && is_readable(); }
    bool contains(ProcessId process) const override {
        while (process > 1 && ::getsid(process) != keeper_)
            process = describe_process(process).parent;
        return process > 1;
    }
    bool is_busy() override {
        if (const auto now = std::chrono::steady_clock::now();
            members_.empty() || now > listed_at_ + listing_interval) {
            members_ = members_of(keeper_);
            listed_at_ = now;
        }
        return std::ranges::any_of(members_, wants_to_run, &ProcessEntry::process);
    }

private:
    bool is_readable() const {
        pollfd watched{socket_, POLLIN, 0};
        return ::poll(&watched, 1, 0) > 0;
    }

    ProcessId keeper_;
    int socket_;
    ProcessId program_;
    std::optional<ExitStatus> status_;
    std::vector<ProcessEntry> members_;
    std::chrono::steady_clock::time_point listed_at_;
};

}  // namespace

std::expected<std::unique_ptr<ProcessTree>, std::string> ProcessTree::start(const Launch& launch) {
    std::array<int, 2> sockets{};
    if (!open_socket_pair(sockets)) return std::unexpected(std::strerror(errno));
    const ProcessId keeper = ::fork();
    if (keeper == 0) become_keeper(launch, sockets[1]);
    const int error = errno;
    ::close(sockets[1]);
    const int program = keeper < 0 ? -error : receive(sockets[0]).value_or(-ECHILD);
    auto tree = std::make_unique<KeptTree>(keeper, sockets[0], program);
    if (program < 0) return std::unexpected(std::strerror(-program));
    return tree;
}

std::string signal_name(int number) { return ::strsignal(number); }

std::vector<std::string> shell_command(const std::string& script) {
    return {"/bin/sh", "-c", script};
}

bool is_in_path(const std::string& program) {
    const char* path = std::getenv("PATH");
    std::istringstream folders(path != nullptr ? path : "");
    for (std::string folder; std::getline(folders, folder, ':');)
        if (::access((std::filesystem::path(folder) / program).c_str(), X_OK) == 0) return true;
    return false;
}

}  // namespace brokerscope::sim::platform
