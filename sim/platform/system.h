#pragma once
// This process and its machine.

#include <cstdint>
#include <cstdio>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::platform {

using ProcessId = int;

struct Abilities {
    bool has_sigterm = true;
    bool has_posix_shell = true;
    /// On Windows, SO_REUSEADDR would take over a port on which another process listens.
    bool needs_reuse_address = true;
    /// On macOS, a connection hangs if its port is bound but does not listen.
    bool refuses_at_bound_port = true;
};
Abilities abilities();

/// Call it first. From then on, all streams are binary, and all text is UTF-8.
void prepare_process();
/// The callbacks must be safe in a signal handler. The process ends after `on_fatal`.
void watch_signals(void (*on_interruption)(), void (*on_fatal)());
/// Writes to standard error, and runs no destructor. Safe in a signal handler.
[[noreturn]] void exit_now(int code, std::string_view message);

ProcessId this_process();
/// Each as `NAME=VALUE`.
std::vector<std::string> environment_variables();
/// Empty if it is unknown.
std::string executable_path();
bool is_terminal(std::FILE* stream);
/// Waits for standard input. Returns 0 at its end.
std::size_t read_standard_input(std::span<char> into);
/// Discards what standard input has, without waiting.
bool is_input_closed();

/// In bytes; 0 or less if it is unknown.
std::int64_t physical_memory();
std::int64_t peak_memory();
int usable_cores();
/// The CPU time of this process, and that of the workers that have exited.
std::int64_t cpu_ns();
std::int64_t workers_cpu_ns();
/// Of the calling thread alone.
std::int64_t thread_cpu_ns();
/// A shell's limit is too low for a thousand connections.
void allow_many_open_files();

/// Uses $BROWSER, if it is set. A failure is silent.
void open_browser(const std::string& address);
/// Runs a program in place of this one. If that fails, it returns with errno set.
void become(const std::vector<std::string>& command);

}  // namespace brokerscope::sim::platform
