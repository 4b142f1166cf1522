#pragma once
// What a crash test is asked to do.

#include "sim/judge/trace/trace_file.h"
#include "sim/scenario/scenario.h"

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::crash_test {

/// Real time.
using Seconds = double;

inline Seconds clock_now() {
    return std::chrono::duration<Seconds>(std::chrono::steady_clock::now().time_since_epoch())
        .count();
}

inline constexpr std::string_view topic_prefix = "topic:";
inline constexpr std::string_view command_prefix = "cmd:";

/// A result of the program that is compared with the run without faults.
struct ResultCheck {
    std::string what;  ///< `topic:NAME` or `cmd:COMMAND`
    bool is_exactly_once = false;

    bool is_topic() const { return what.starts_with(topic_prefix); }
    std::string argument() const { return what.substr(what.find(':') + 1); }
};

struct Spec {
    scenario::Scenario scenario;  ///< without faults
    TraceHeader header;           ///< for recordings
    std::vector<std::string> command;
    /// Empty: at-least-once for every topic that the program writes to.
    std::vector<ResultCheck> checks;
    int instances = 1;
    /// How long a program that has caught up must do nothing before it is stopped.
    Seconds settle = 0.5;
    /// How long a program that has not caught up may do nothing.
    Seconds patience = 10;
    std::string language = "en";
};

}  // namespace brokerscope::sim::crash_test
