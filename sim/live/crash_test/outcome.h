#pragma once
// What one run of the program is given, and what comes of it.

#include "core/base/types.h"
#include "sim/live/crash_test/faults.h"
#include "sim/live/crash_test/spec.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::sim::crash_test {

/// How the program behaves without faults. It tells a trial when the program is done.
struct Baseline {
    std::set<core::TopicPartition> inputs;                          ///< it reads them to the end
    std::map<std::string, std::set<core::TopicPartition>> commits;  ///< likewise, by group
    bool is_job = false;             ///< it exits with code 0 when it is done
    bool writes_constantly = false;  ///< to its folder, so that is no sign of work
    bool is_always_busy = false;     ///< it uses a CPU even without work
    bool shows_processing = false;   ///< by a file or a Produce, after it has fetched records
    Seconds startup = 0;             ///< until its first request
    Seconds commit_delay = 0;        ///< from its first records to its first commit
    /// Its longest silence before it had caught up, and after that.
    Seconds working_gap = 0;
    Seconds settling_gap = 0;
    Seconds duration = 0;
};

struct TrialPlan {
    /// Nothing: this is the run without faults, which finds out the baseline.
    std::optional<Fault> fault = std::nullopt;
    Baseline baseline = {};
    /// These groups start with offsets at the beginning of the input.
    std::set<std::string> rewound_groups = {};
    /// Waits much longer before it takes the program to be done.
    bool is_patient = false;
    Seconds time_limit = 0;
};

/// After the first four, the results are collected.
enum class Ending : std::uint8_t {
    caught_up,
    stalled,
    never_idle,
    keeps_exiting,
    never_connects,
    cannot_start,
    query_failed,
    started_at_end,  ///< a consumer skipped the input; `groups` should be rewound
    cannot_serve,    ///< the cluster did not start, or the machine lacks something
    defect,          ///< of Brokerscope
};

struct Moment {
    Seconds at = 0;  ///< since the program's first start
    int instance = 1;
    std::string text;
    bool is_fault = false;
};

/// Each line of a command, or each record of a topic, as printable text.
using Items = std::vector<std::string>;

struct Outcome {
    Ending ending = Ending::defect;
    std::string detail;  ///< on the ending, in the user's language
    bool is_injected = false;
    bool has_committed_all = false;
    bool has_exited = false;      ///< by itself, at least once
    bool needed_restart = false;  ///< it stopped working after a fatal error of its client library
    std::map<std::string, Items> results;  ///< by `ResultCheck::what`
    std::set<std::string> written_topics;
    std::set<std::string> groups;
    std::vector<Step> steps;
    Baseline baseline;
    std::vector<Moment> timeline;
    // What the checks of the simulator found.
    std::int64_t lost_acked = 0;
    std::int64_t duplicated_by_retry = 0;
    Seconds duration = 0;
    Seconds cpu_time = 0;
};

// The files in a trial's folder.
inline constexpr const char* work_folder = "work";
inline constexpr const char* output_file = "output.txt";
inline constexpr const char* recording_file = "recording.trace";
inline constexpr const char* trial_file = "trial.json";

}  // namespace brokerscope::sim::crash_test
