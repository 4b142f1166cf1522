#pragma once
// What a crash test is asked to do.

#include "sim/crash_test/results/result_check.h"
#include "sim/judge/trace/files/trace_file.h"
#include "sim/platform/processes.h"
#include "sim/scenario/config_files/secret_values.h"
#include "sim/scenario/scenario.h"
#include "sim/serve/security/security.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::crash_test {

using platform::ExitStatus;
using platform::Launch;
using platform::ProcessTree;
using platform::shell_command;
using platform::Signal;

/// Real time.
using Seconds = double;

inline Seconds clock_now() {
    return std::chrono::duration<Seconds>(std::chrono::steady_clock::now().time_since_epoch())
        .count();
}

using Variables = std::map<std::string, std::string>;

/// The user's shell commands that no fault hits. Each may be empty.
struct HookCommands {
    std::vector<std::string> with;
    std::string setup;
    std::string ready;
    std::string drive;
    std::string teardown;
};

/// trial_worker.cpp lists what a trial gets of it.
struct Spec {
    scenario::Scenario scenario;  ///< without faults
    TraceHeader header;           ///< for recordings
    /// The program as it was typed, and with absolute paths for an empty folder.
    std::vector<std::string> typed_command;
    std::vector<std::string> command;
    Variables services;  ///< further programs, as shell commands by name
    security::Security security;
    std::vector<std::string> client_certificates;
    std::vector<security::PortRules> port_rules;  ///< of each broker
    config_files::Secrets secrets;                ///< what no report or kept file may show
    HookCommands hooks;
    Variables environment;
    Variables templates;                                      ///< their contents by file name
    Variables proxies;                                        ///< HOST:PORT by name
    std::map<std::string, std::vector<StoredRecord>> inputs;  ///< by topic
    /// Empty: at-least-once for every topic that the program writes to.
    std::vector<ResultCheck> checks;
    std::vector<std::string> dead_letters;  ///< topics
    bool has_default_checks = false;  ///< they were empty, and the reference has filled them in

    std::string project;         ///< the folder of the test file, or else the current one
    std::string cwd;             ///< empty: each trial has its own
    bool needs_project = false;  ///< an empty folder is not worth trying
    /// False if the test has no option that takes placeholders. Braces in its queries and inline
    /// code, as in `jq '{host}'`, are then the user's own.
    bool fills_code = false;
    std::uint16_t port = 0;  ///< of the first broker; 0: any

    int instances = 1;
    /// How long a program that has caught up must do nothing before it is stopped.
    Seconds settle = 0.5;
    /// How long a program that has not caught up may do nothing.
    Seconds patience = 10;
    Seconds start_timeout = 120;
    /// How long a program may do nothing before it has connected.
    Seconds start_patience = 120;
    Seconds outage = 15;
    std::string language = "en";

    /// Do records arrive while the program runs?
    bool has_live_input() const { return !hooks.drive.empty() || !services.empty(); }
};

}  // namespace brokerscope::sim::crash_test
