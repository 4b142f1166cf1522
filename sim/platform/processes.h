#pragma once
// Other processes of this machine.

#include "sim/platform/system.h"

#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace brokerscope::sim::platform {

/// The exit code, or minus the number of the signal that has ended the process.
using ExitStatus = std::int64_t;
/// Such as `Killed`.
std::string signal_name(int number);

enum class Signal : std::uint8_t {
    pause,
    resume,
    terminate,  ///< it kills, unless `Abilities::has_sigterm`
    kill,
};

struct Launch {
    std::vector<std::string> command;
    std::string folder;
    std::vector<std::pair<std::string, std::string>> environment;  ///< added to our own
    /// Files to which stdout and stderr are appended. Empty: it is discarded.
    std::string output;
    std::string errors;
};

/// For /bin/sh, or for cmd.exe. The script is the last word.
std::vector<std::string> shell_command(const std::string& script);
bool is_in_path(const std::string& program);

/// A program and all its descendants, which cannot outlive this object or this process.
class ProcessTree {
public:
    /// Pre: this process has one thread. The error is the system's reason.
    static std::expected<std::unique_ptr<ProcessTree>, std::string> start(const Launch& launch);
    /// Kills them all, and returns when they are gone.
    virtual ~ProcessTree() = default;

    /// Signals them all, whatever their process group.
    virtual void signal(Signal signal) = 0;
    /// The program's, once it has ended.
    virtual std::optional<ExitStatus> status() = 0;
    /// Have its descendants ended, too?
    virtual bool is_empty() = 0;
    virtual bool contains(ProcessId process) const = 0;
    /// Does one of the threads run, or wait for a CPU or a disk?
    virtual bool is_busy() = 0;
};

enum class Parent : std::uint8_t { waits, has_canceled, has_died };

/// A function of this executable in another process, which Ctrl-C does not reach.
class Worker {
public:
    /// It knows nothing but `input`, and should return soon once its parent no longer waits.
    using Main = void (*)(const std::string& input, const std::function<Parent()>& parent);
    struct End {
        ExitStatus status = 0;
        std::int64_t cpu_ns = 0;  ///< including its programs; 0 if it is unknown
    };

    /// Pre: this process has one thread, and has called `run_if_asked` with the same function.
    static std::expected<std::unique_ptr<Worker>, std::string> start(Main main,
                                                                     const std::string& input);
    /// Does not return if `start` has started this process, as it must where there is no fork.
    static void run_if_asked(Main main, std::string_view first_argument);
    /// Cancels it, and waits for its end.
    virtual ~Worker() = default;

    virtual void cancel() = 0;
    /// Does not wait.
    virtual std::optional<End> end() = 0;
};

/// The process at the client's end of a TCP connection. 0 if it is on another machine, belongs to
/// another user, or has closed the connection. The processes in `likely` are searched first.
ProcessId socket_owner(std::uint16_t client_port, std::uint16_t server_port,
                       const std::vector<ProcessId>& likely);
/// Tries `socket_owner` on a connection of this process to itself.
bool can_find_socket_owners();

}  // namespace brokerscope::sim::platform
