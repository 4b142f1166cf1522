#include "sim/platform/crew.h"

#include "core/base/assert.h"
#include "sim/platform/unix.h"

#include <fmt/format.h>

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <exception>
#include <new>
#include <string_view>
#include <system_error>
#include <vector>

namespace brokerscope::sim {

namespace {

constexpr std::uint64_t no_piece = UINT64_MAX;
/// The exit code of a worker that ran out of memory. Workers inherit the command's allocator hook,
/// which uses the same code.
constexpr int out_of_memory_code = 2;

/// What goes before a text in a pipe.
struct Head {
    std::uint64_t piece = 0;
    std::uint32_t bytes = 0;
    std::uint32_t died = 0;
};

bool write_all(int fd, const char* data, std::size_t size) {
    while (size > 0) {
        const ssize_t written = ::write(fd, data, size);
        if (written < 0 && errno == EINTR) continue;
        if (written <= 0) return false;
        data += written;
        size -= static_cast<std::size_t>(written);
    }
    return true;
}

bool tell(int fd, std::uint64_t piece, bool died, std::string_view text) {
    const Head head{piece, static_cast<std::uint32_t>(text.size()), died ? 1u : 0u};
    std::string frame(sizeof head, '\0');
    std::memcpy(frame.data(), &head, sizeof head);
    frame += text;
    return write_all(fd, frame.data(), frame.size());
}

/// What the worker that this process is tells when an assertion fails; the reporter of assertions
/// is a plain function and knows nothing else.
struct Self {
    int fd = -1;
    std::uint64_t piece = no_piece;
};
Self& self() {
    static Self own;
    return own;
}

void tell_assertion(std::string_view failure) {
    // From the project's root on: where it was built is nobody's business.
    for (const std::string_view folder : {"/core/", "/sim/"}) {
        const std::size_t at = failure.substr(0, failure.find(':')).rfind(folder);
        if (at != std::string_view::npos) failure.remove_prefix(at + 1);
    }
    tell(self().fd, self().piece, true, failure);
}

using Counter = std::atomic<std::uint64_t>;
static_assert(Counter::is_always_lock_free, "several processes count on it");

class Crew {
public:
    Crew(std::uint64_t pieces, int workers, const std::function<std::string(std::uint64_t)>& work)
        : pieces_(pieces), work_(work), workers_(static_cast<std::size_t>(workers)) {
        const std::size_t bytes = sizeof(Counter) * (workers_.size() + 1);
        void* memory =
            ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
        if (memory == MAP_FAILED) throw std::bad_alloc();
        counters_ = static_cast<Counter*>(memory);
        for (std::size_t i = 0; i <= workers_.size(); ++i) new (&counters_[i]) Counter(no_piece);
        next() = 0;
    }
    ~Crew() {
        for (const Worker& worker : workers_) {
            if (worker.process == 0) continue;
            ::kill(worker.process, SIGKILL);
            while (::waitpid(worker.process, nullptr, 0) < 0 && errno == EINTR) {
            }
            ::close(worker.fd);
        }
        ::munmap(counters_, sizeof(Counter) * (workers_.size() + 1));
    }
    Crew(const Crew&) = delete;
    Crew& operator=(const Crew&) = delete;

    void run(const std::function<bool(const PieceDone*)>& on_done) {
        for (std::size_t i = 0; i < workers_.size(); ++i)
            if (!hire(i)) break;
        while (true) {
            std::vector<pollfd> waiting;
            std::vector<std::size_t> who;
            for (std::size_t i = 0; i < workers_.size(); ++i) {
                if (workers_[i].process == 0) continue;
                waiting.push_back({.fd = workers_[i].fd, .events = POLLIN, .revents = 0});
                who.push_back(i);
            }
            if (waiting.empty()) {
                if (hire_error_ == 0 || next() >= pieces_) return;
                throw std::system_error(hire_error_, std::generic_category(),
                                        "cannot start a worker process");
            }
            constexpr int tick_ms = 200;
            const int ready = ::poll(waiting.data(), static_cast<nfds_t>(waiting.size()), tick_ms);
            if (ready <= 0 && !on_done(nullptr)) return;
            for (std::size_t i = 0; ready > 0 && i < waiting.size(); ++i)
                if (waiting[i].revents != 0 && !listen(who[i], on_done)) return;
        }
    }

private:
    struct Worker {
        pid_t process = 0;  ///< 0: it has gone
        int fd = -1;
        std::string read;  ///< not yet a whole frame
        std::uint64_t last = no_piece;
    };

    Counter& next() { return counters_[0]; }
    /// The piece that worker `i` is at.
    Counter& piece_of(std::size_t i) { return counters_[i + 1]; }

    /// Returns false if the system has no process or file descriptor left.
    bool hire(std::size_t i) {
        int ends[2];
        if (::pipe(ends) != 0) {
            hire_error_ = errno;
            return false;
        }
        piece_of(i) = no_piece;
        std::fflush(nullptr);
        const pid_t process = ::fork();
        if (process == 0) {
            ::close(ends[0]);
            for (const Worker& other : workers_)
                if (other.process != 0) ::close(other.fd);
            become_worker(i, ends[1]);
        }
        if (process < 0) {
            hire_error_ = errno;
            ::close(ends[0]);
        } else {
            workers_[i] = {.process = process, .fd = ends[0]};
        }
        ::close(ends[1]);
        return process > 0;
    }

    /// Runs a worker and exits. An exception must not unwind into the parent's code.
    [[noreturn]] void become_worker(std::size_t i, int fd) {
        try {
            toil(i, fd);
        } catch (const std::bad_alloc&) {
            ::_exit(out_of_memory_code);
        } catch (...) {
            std::terminate();
        }
        ::_exit(0);
    }

    /// The life of a worker, in its own process.
    void toil(std::size_t i, int fd) {
        // Ctrl-C is for the one that keeps the books; without it there is nothing to do. Nobody
        // wants hundreds of core files.
        std::signal(SIGINT, SIG_IGN);
        platform::die_with_parent();
        const rlimit no_core{0, 0};
        ::setrlimit(RLIMIT_CORE, &no_core);
        if (const int nowhere = ::open("/dev/null", O_WRONLY); nowhere >= 0) {
            ::dup2(nowhere, STDOUT_FILENO);
            ::dup2(nowhere, STDERR_FILENO);
        }
        self().fd = fd;
        std::set_new_handler([] { ::_exit(out_of_memory_code); });
        core::set_assert_reporter(tell_assertion);
        while (true) {
            const std::uint64_t piece = next().fetch_add(1);
            if (piece >= pieces_) return;
            piece_of(i) = self().piece = piece;
            if (!tell(fd, piece, false, work_(piece))) return;
        }
    }

    /// False if `on_done` wants no more.
    bool listen(std::size_t i, const std::function<bool(const PieceDone*)>& on_done) {
        Worker& worker = workers_[i];
        char buffer[16384];
        const ssize_t count = ::read(worker.fd, buffer, sizeof buffer);
        if (count < 0) return errno == EINTR;
        if (count == 0) return bury(i, on_done);
        worker.read.append(buffer, static_cast<std::size_t>(count));
        std::size_t at = 0;
        Head head;
        while (worker.read.size() - at >= sizeof head) {
            std::memcpy(&head, worker.read.data() + at, sizeof head);
            if (worker.read.size() - at < sizeof head + head.bytes) break;
            const PieceDone done{head.piece, head.died != 0,
                                 worker.read.substr(at + sizeof head, head.bytes)};
            at += sizeof head + head.bytes;
            worker.last = done.piece;
            if (!on_done(&done)) return false;
        }
        worker.read.erase(0, at);
        return true;
    }

    /// A worker has ended: because nothing is left to do, or in the middle of a piece.
    bool bury(std::size_t i, const std::function<bool(const PieceDone*)>& on_done) {
        Worker& worker = workers_[i];
        int status = 0;
        while (::waitpid(worker.process, &status, 0) < 0 && errno == EINTR) {
        }
        ::close(worker.fd);
        worker.process = 0;
        if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return true;
        // Not a property of the piece: it must not be reported as a failed run.
        if (WIFEXITED(status) && WEXITSTATUS(status) == out_of_memory_code) throw std::bad_alloc();
        const std::uint64_t piece = piece_of(i);
        const bool is_told = piece == no_piece || piece == worker.last;
        const std::string why = WIFSIGNALED(status)
                                    ? fmt::format("killed by signal {} ({})", WTERMSIG(status),
                                                  ::strsignal(WTERMSIG(status)))
                                    : fmt::format("exited with code {}", WEXITSTATUS(status));
        const PieceDone done{piece, true, why};
        if (!is_told && !on_done(&done)) return false;
        if (next() < pieces_) hire(i);
        return true;
    }

    std::uint64_t pieces_;
    const std::function<std::string(std::uint64_t)>& work_;
    std::vector<Worker> workers_;
    Counter* counters_ = nullptr;
    int hire_error_ = 0;  ///< errno of the last worker that could not be started
};

}  // namespace

void do_apart(std::uint64_t pieces, int workers,
              const std::function<std::string(std::uint64_t)>& work,
              const std::function<bool(const PieceDone*)>& on_done) {
    if (pieces == 0) return;
    const auto most = static_cast<int>(std::min<std::uint64_t>(pieces, 1024));
    Crew(pieces, std::clamp(workers, 1, most), work).run(on_done);
}

bool workers_are_copies() { return true; }

int workers_of_this_machine() { return platform::usable_cores(); }

}  // namespace brokerscope::sim
