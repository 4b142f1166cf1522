#include "sim/platform/unix.h"

#include <sys/socket.h>
#include <sys/wait.h>

#include <unistd.h>
#include <cerrno>
#include <csignal>
#include <cstring>

namespace brokerscope::sim::platform {

namespace {

/// A byte on it cancels the worker, and its end is the parent's.
constexpr int parent_socket = 3;

Parent state_of_parent() {
    char byte = 0;
    const ssize_t count = ::recv(parent_socket, &byte, 1, MSG_PEEK | MSG_DONTWAIT);
    return count < 0 ? Parent::waits : count > 0 ? Parent::has_canceled : Parent::has_died;
}

[[noreturn]] void become_worker(Worker::Main main, const std::string& input, int socket) noexcept {
    // These reach the whole process group, and must not cut its cleanup short.
    for (const int number : {SIGINT, SIGHUP, SIGQUIT, SIGTERM}) (void)std::signal(number, SIG_IGN);
    ::dup2(socket, parent_socket);
    close_above(parent_socket);
    main(input, state_of_parent);
    ::_exit(0);
}

class ForkedWorker final : public Worker {
public:
    ForkedWorker(ProcessId process, int socket) : process_(process), socket_(socket) {}
    ~ForkedWorker() override {
        cancel();
        while (!end_ && ::waitpid(process_, nullptr, 0) < 0 && errno == EINTR) {
        }
        ::close(socket_);
    }

    void cancel() override { ::send(socket_, "x", 1, MSG_NOSIGNAL); }
    std::optional<End> end() override {
        const std::int64_t before = workers_cpu_ns();
        if (int status = 0; !end_ && ::waitpid(process_, &status, WNOHANG) != 0)
            end_ = {exit_status_of(status), workers_cpu_ns() - before};
        return end_;
    }

private:
    ProcessId process_;
    int socket_;
    std::optional<End> end_;
};

}  // namespace

std::expected<std::unique_ptr<Worker>, std::string> Worker::start(Main main,
                                                                  const std::string& input) {
    std::array<int, 2> sockets{};
    if (!open_socket_pair(sockets)) return std::unexpected(std::strerror(errno));
    const ProcessId process = ::fork();
    const int error = errno;
    ::close(sockets[process == 0 ? 0 : 1]);
    if (process == 0) become_worker(main, input, sockets[1]);
    if (process > 0) return std::make_unique<ForkedWorker>(process, sockets[0]);
    ::close(sockets[0]);
    return std::unexpected(std::strerror(error));
}

void Worker::run_if_asked(Main, std::string_view) {}

}  // namespace brokerscope::sim::platform
