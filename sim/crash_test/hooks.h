#pragma once
// The user's commands around one trial. No fault hits them, and their failure is never a finding.

#include "sim/crash_test/workspace.h"
#include "sim/language/speech.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace brokerscope::sim::crash_test {

class Hooks {
public:
    struct Failure {
        std::string message;
        std::string output;
    };

    /// `serve` lets the cluster work briefly, and returns false if the trial is canceled.
    Hooks(const Spec& spec, Workspace& workspace, std::function<bool()> serve)
        : spec_(spec), say_(spec.language), workspace_(workspace), serve_(std::move(serve)) {}

    /// Starts each --with, and runs --setup to its end.
    void set_up();
    /// Runs --ready again and again, without waiting. Returns true once it has succeeded.
    bool poll_ready();
    void start_driver();
    bool is_driving();
    /// Notices a --with or a driver that has failed.
    void supervise();
    /// Takes it as a failure that --ready or --drive has not come to its end.
    void time_out(Seconds limit);
    void stop_driver();
    /// Runs --teardown, even in a canceled trial, and then ends all hooks' processes.
    void tear_down();

    bool has_processes();
    bool contains(platform::ProcessId process) const;
    /// The first one.
    const std::optional<Failure>& failure() const { return failure_; }

private:
    struct Hook {
        std::string option;
        std::string script;
        std::string output;
        /// Stays after the script's end, so that a server which it has started lives on.
        std::unique_ptr<ProcessTree> process;
        bool is_running() const { return process && !process->status(); }
    };
    Hook& start(const std::string& option, const std::string& script,
                const std::string& suffix = {});
    void run(const std::string& option, const std::string& script, bool may_cancel);
    void check_exit(const Hook& hook);
    void fail(const Hook& hook, const std::string& how);

    const Spec& spec_;
    const Speech say_;
    Workspace& workspace_;
    const std::function<bool()> serve_;
    std::map<std::string, Hook> hooks_;  ///< by the name of its output file
    Seconds next_poll_ = 0;
    std::string last_poll_;  ///< its output
    std::optional<Failure> failure_;
};

}  // namespace brokerscope::sim::crash_test
