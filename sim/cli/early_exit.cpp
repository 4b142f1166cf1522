#include "sim/cli/early_exit.h"

#include "sim/cli/command.h"
#include "sim/judge/trace/files/output_target.h"
#include "sim/platform/files.h"
#include "sim/platform/system.h"

#include <fmt/format.h>
#include <boost/system/system_error.hpp>

#include <array>
#include <atomic>
#include <chrono>
#include <exception>
#include <mutex>
#include <new>
#include <system_error>

namespace brokerscope::sim::cli {

namespace {

/// Fixed storage, because signal handlers read it.
struct TemporaryFile {
    std::atomic<platform::ProcessId> owner{
        0};  ///< 0: free. A forked worker must not remove its parent's files.
    std::array<char, 4096> path{};
};
constinit std::array<TemporaryFile, 8> temporary_files;
constinit std::mutex temporary_files_mutex;  // for changes; signal handlers only read

constexpr std::int64_t no_signal = INT64_MIN;
constinit std::atomic<std::int64_t> first_signal_ms{no_signal};
constinit std::atomic<bool> interrupted{false};
constinit std::atomic<bool> exits_on_interruption{false};

void add_temporary(const std::string& path) {
    const std::scoped_lock lock(temporary_files_mutex);
    for (TemporaryFile& file : temporary_files) {
        if (file.owner != 0 || path.size() >= file.path.size()) continue;
        file.path[path.copy(file.path.data(), path.size())] = '\0';
        file.owner = platform::this_process();
        return;
    }
}

void drop_temporary(const std::string& path) {
    const std::scoped_lock lock(temporary_files_mutex);
    for (TemporaryFile& file : temporary_files) {
        if (file.owner == 0 || path != file.path.data()) continue;
        file.owner = 0;
        return;
    }
}

void remove_temporary_files() {
    for (const TemporaryFile& file : temporary_files)
        if (file.owner == platform::this_process()) platform::remove_file(file.path.data());
}

/// Safe in a signal handler.
[[noreturn]] void exit_with(int code, std::string_view message) {
    remove_temporary_files();
    platform::exit_now(code, message);
}

[[noreturn]] void exit_as_interrupted() {
    exit_with(exit_interrupted, "brokerscope: interrupted\n");
}

void on_interruption() {
    using namespace std::chrono;
    // `timeout` and `npx` pass on a signal that the process has also got through its group.
    constexpr std::int64_t echo_ms = 50;
    const std::int64_t now =
        duration_cast<milliseconds>(steady_clock::now().time_since_epoch()).count();
    std::int64_t first = no_signal;
    const bool is_first = first_signal_ms.compare_exchange_strong(first, now);
    if (exits_on_interruption || (!is_first && now - first > echo_ms)) exit_as_interrupted();
    if (is_first) interrupted = true;
}

bool is_lack_of_resources(const std::error_code& code) {
    return code == std::errc::resource_unavailable_try_again ||
           code == std::errc::not_enough_memory || code == std::errc::too_many_files_open ||
           code == std::errc::too_many_files_open_in_system;
}

}  // namespace

void exit_out_of_memory() {
    exit_with(exit_bad_input,
              "brokerscope: out of memory. Use fewer or smaller records or fewer partitions, or "
              "raise the memory limit (ulimit -v).\n");
}

void exit_on_exception() {
    std::error_code cause;
    std::string what = "unknown error";
    try {
        if (const std::exception_ptr error = std::current_exception())
            std::rethrow_exception(error);
    } catch (const std::bad_alloc&) {
        exit_out_of_memory();
    } catch (const std::system_error& error) {
        cause = error.code();
        what = error.what();
    } catch (const boost::system::system_error& error) {
        cause = error.code();
        what = error.what();
    } catch (const std::exception& error) {
        what = error.what();
    } catch (...) {
        what = "unknown exception";
    }
    (void)std::fflush(stdout);
    if (is_lack_of_resources(cause)) {
        report_problem(
            fmt::format("out of memory, processes or file descriptors ({}). Check the "
                        "limits with ulimit -a.",
                        what));
        exit_with(exit_bad_input, "");
    }
    report_problem(fmt::format("internal error: {}. This is a bug in Brokerscope.", what));
    exit_with(exit_broken, "");
}

void exit_on_bad_input(std::string_view problem) {
    report_problem(problem);
    exit_with(exit_bad_input, "");
}

void exit_immediately_on_interruption() {
    exits_on_interruption = true;
    if (interrupted) exit_as_interrupted();
}

bool was_interrupted() { return interrupted; }
void forget_interruption() { interrupted = false; }

void watch_for_interruption() {
    output_hooks().add_temporary = add_temporary;
    output_hooks().drop_temporary = drop_temporary;
    platform::watch_signals(on_interruption, remove_temporary_files);
}

void watch_for_lack_of_memory() {
    std::set_new_handler(exit_out_of_memory);
    std::set_terminate(exit_on_exception);
}

}  // namespace brokerscope::sim::cli
