#include "sim/platform/system.h"
#include "sim/platform/unix.h"

#include <sys/resource.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <numeric>

// NOLINTNEXTLINE(readability-redundant-declaration): macOS does not declare it
extern "C" char** environ;

namespace brokerscope::sim::platform {

namespace {

void (*interruption_callback)() = nullptr;
void (*fatal_callback)() = nullptr;

void on_interrupting_signal(int) { interruption_callback(); }

void on_fatal_signal(int signal) {
    fatal_callback();
    (void)std::signal(signal, SIG_DFL);
    (void)std::raise(signal);
}

}  // namespace

void prepare_process() {
    // These failures are reported by the write that causes them.
    for (const int signal : {SIGPIPE, SIGXFSZ}) (void)std::signal(signal, SIG_IGN);
}

void watch_signals(void (*on_interruption)(), void (*on_fatal)()) {
    interruption_callback = on_interruption;
    fatal_callback = on_fatal;
    // Batch systems end a job with SIGTERM, and a closed terminal sends SIGHUP.
    for (const int signal : {SIGINT, SIGTERM}) (void)std::signal(signal, on_interrupting_signal);
    // A signal that the caller ignores (nohup) stays ignored.
    const auto handle = [](int signal, void (*handler)(int)) {
        if (std::signal(signal, SIG_IGN) != SIG_IGN) (void)std::signal(signal, handler);
    };
    handle(SIGHUP, on_interrupting_signal);
    for (const int signal : {SIGABRT, SIGQUIT, SIGXCPU}) handle(signal, on_fatal_signal);
}

void exit_now(int code, std::string_view message) {
    (void)!::write(STDERR_FILENO, message.data(), message.size());
    ::_exit(code);
}

std::vector<std::string> environment_variables() {
    std::vector<std::string> variables;
    for (char** entry = environ; *entry != nullptr; ++entry) variables.emplace_back(*entry);
    return variables;
}

ProcessId this_process() { return ::getpid(); }

bool is_terminal(std::FILE* stream) { return ::isatty(::fileno(stream)) == 1; }

std::size_t read_standard_input(std::span<char> into) {
    for (pollfd input{STDIN_FILENO, POLLIN, 0};; ::poll(&input, 1, -1)) {
        const ssize_t count = ::read(STDIN_FILENO, into.data(), into.size());
        if (count >= 0) return static_cast<std::size_t>(count);
        if (errno != EINTR && errno != EAGAIN) return 0;
    }
}

bool is_input_closed() {
    // On macOS, poll does not work with a terminal.
    fd_set input{};
    FD_SET(STDIN_FILENO, &input);
    timeval no_wait{};
    const int ready = ::select(1, &input, nullptr, nullptr, &no_wait);
    std::array<char, 4096> ignored{};
    return ready < 0 ? errno == EBADF : ready > 0 && read_standard_input(ignored) == 0;
}

std::int64_t physical_memory() {
    return std::int64_t{::sysconf(_SC_PHYS_PAGES)} * ::sysconf(_SC_PAGESIZE);
}

std::int64_t cpu_ns() {
    timespec now{};
    ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    return std::int64_t{now.tv_sec} * 1'000'000'000 + now.tv_nsec;
}

std::int64_t thread_cpu_ns() {
    timespec now{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return std::int64_t{now.tv_sec} * 1'000'000'000 + now.tv_nsec;
}

std::int64_t workers_cpu_ns() {
    rusage usage{};
    ::getrusage(RUSAGE_CHILDREN, &usage);
    std::int64_t microseconds = 0;
    for (const timeval& time : {usage.ru_utime, usage.ru_stime})
        microseconds += (time.tv_sec * 1'000'000) + time.tv_usec;
    return microseconds * 1000;
}

void allow_many_open_files() {
    constexpr rlim_t macos_max = 10'240;  // it can reject its own hard limit
    rlimit files{};
    if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return;
    for (const rlim_t wanted : {files.rlim_max, std::max(files.rlim_cur, macos_max)}) {
        files.rlim_cur = wanted;
        if (::setrlimit(RLIMIT_NOFILE, &files) == 0) return;
    }
}

std::vector<char*> argument_vector(const std::vector<std::string>& words) {
    std::vector<char*> raw(words.size() + 1);
    std::ranges::transform(words, raw.begin(),
                           [](const std::string& word) { return const_cast<char*>(word.c_str()); });
    return raw;
}

void open_browser(const std::string& address) {
    const char* chosen = std::getenv("BROWSER");
    if (::fork() != 0) return;
    close_above(STDERR_FILENO);
    become({chosen != nullptr ? chosen : browser_command(), address});
    ::_exit(1);
}

void become(const std::vector<std::string>& command) {
    ::execvp(command.front().c_str(), argument_vector(command).data());
}

/// Neither musl nor macOS has closefrom.
void close_above(int last) {
    std::vector<int> numbers;
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator("/dev/fd", ignored))
        numbers.push_back(std::stoi(entry.path().filename()));
    // A minimal container may lack that folder.
    if (numbers.empty()) {
        numbers.resize(FD_SETSIZE);
        std::iota(numbers.begin(), numbers.end(), 0);
    }
    for (const int number : numbers)
        if (number > last) ::close(number);
}

bool open_socket_pair(std::array<int, 2>& ends) {
    if (::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0) return false;
    for (const int end : ends) ::fcntl(end, F_SETFD, FD_CLOEXEC);
    return true;
}

ExitStatus exit_status_of(int wait_status) {
    return WIFEXITED(wait_status) ? WEXITSTATUS(wait_status) : -WTERMSIG(wait_status);
}

}  // namespace brokerscope::sim::platform
