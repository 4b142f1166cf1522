#pragma once
// What one run of the program is given, and what comes of it.

#include "core/base/types.h"
#include "sim/crash_test/faults.h"
#include "sim/crash_test/results/input_match.h"
#include "sim/crash_test/spec.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::sim::crash_test {

/// How the program behaves without faults. It tells a trial when the program is done.
struct Baseline {
    std::set<core::TopicPartition> inputs;                          ///< it reads them to the end
    std::map<std::string, std::set<core::TopicPartition>> commits;  ///< likewise, by group
    /// Proxies that it uses even without work, and "" if it always writes to its folder.
    std::set<std::string> constant_signs;
    std::set<std::string> written_topics;
    std::set<std::string> http_proxies;  ///< it sends them HTTP/1 without TLS
    bool is_job = false;                 ///< it exits with code 0 when it is done
    bool has_input = false;       ///< its work begins with fetched records, or with the driver
    bool is_always_busy = false;  ///< it uses a CPU even without work
    Seconds startup = 0;          ///< until its first request
    Seconds commit_delay = 0;     ///< from its first records to its first commit
    /// Its longest silence before it had caught up, and after that.
    Seconds working_gap = 0;
    Seconds settling_gap = 0;
    Seconds duration = 0;
    /// From a service's first records to the file, Produce or proxy request that shows their
    /// processing.
    std::map<std::string, Seconds> processing_delays;

    /// So late a first commit is probably automatic: auto.commit.interval.ms is 5 s by default.
    bool commits_on_timer() const { return commit_delay > 2; }
};

struct TrialPlan {
    /// Without both, this is the run that finds out the baseline.
    Storm faults = {};
    int parts = 0;  ///< of the input; 0: all of it is there from the start
    Baseline baseline = {};
    /// These groups start with offsets at the beginning of the input.
    std::set<std::string> rewound_groups = {};
    std::set<std::string> share_groups = {};  ///< a commit would take their names
    bool may_rewind = true;                   ///< further groups
    /// Waits much longer before it takes the program to be done.
    bool is_patient = false;
    Seconds time_limit = 0;
    /// These topics get their input files only when the program has begun to fetch from them.
    std::set<std::string> late_topics = {};
    bool mirrors_project = false;  ///< see Workspace::mirror_project
    bool awaits_commits = true;    ///< false once a run has waited for them in vain
    bool is_probe = false;         ///< runs the hooks and the queries, but no program
    std::int64_t number = 0;       ///< for `{trial}`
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
    started_at_end,  ///< a consumer skipped the input of `skipped_topics`
    rejected,        ///< a broker closed the connection of a client with TLS or SASL
    hook_failed,
    cannot_serve,  ///< the cluster did not start, or the machine lacks something
    defect,        ///< of Brokerscope
};

struct Moment {
    Seconds at = 0;  ///< since the program's first start
    int instance = 1;
    std::string text;
    bool is_fault = false;
    std::string service = {};
};

/// What a record's history is made of.
struct Happening {
    enum class Kind : std::uint8_t {
        start,
        end,
        fault,
        join,
        position,  ///< a process first asks for `partition`, at `from`
        fetch,     ///< it may get the records from `from` to before `to`
        send,      ///< a Produce, or a request to a dependency
        offsets_in_transaction,
        commit,  ///< has taken effect, with the offset `to`
        deduplicated,
    };
    enum class Fate : std::uint8_t { served, rejected, unanswered, cut_off };

    Kind kind = Kind::start;
    std::int64_t time_ns = 0;  ///< in the recording
    int life = 0;              ///< of the process, from 1; 0: the cluster
    std::string text = {};
    core::TopicPartition partition = {};
    std::int64_t from = 0, to = 0;
    Items contents = {};  ///< of a send
    Fate fate = Fate::served;

    bool has_arrived() const { return fate == Fate::served || fate == Fate::unanswered; }
};

struct Outcome {
    Ending ending = Ending::defect;
    std::string detail;  ///< on the ending, in the user's language
    Storm fired;
    int steps_like_fault = 0;   ///< of the kind that its last fault was for
    bool is_cut_short = false;  ///< a part of the input could not be written
    bool is_acks_all = true;    ///< of its latest Produce
    bool is_idempotent = false;
    bool has_committed_all = false;
    bool has_jumped_ahead = false;  ///< a restarted consumer skipped a late topic
    bool has_backlog = false;       ///< input that it commits without faults is not committed
    bool has_exited = false;        ///< by itself, at least once
    /// The parts in which it stopped working after a fatal error of its client library.
    std::set<int> restarts;
    std::map<std::string, Items> results;  ///< by `ResultCheck::what`
    Items dead_letters;
    std::vector<InputRecord> inputs;
    std::set<std::string> written_topics;
    /// It writes and reads them, as for retries, and has not committed all of their records.
    std::set<std::string> unfinished_topics;
    std::set<std::string> skipped_topics;
    std::map<std::string, std::size_t> unchecked_records;  ///< by written topic
    std::map<std::string, std::map<std::string, std::size_t>>
        fields;  ///< identifying_fields by check
    std::set<std::string> groups;
    std::set<std::string> share_groups;   ///< those of `groups`
    std::set<std::string> silent_groups;  ///< they got records, but never committed
    std::set<std::string> clients;        ///< client IDs and library names
    std::string hook_output;
    Variables proxy_errors;
    std::vector<Step> steps;
    Baseline baseline;
    std::vector<Moment> timeline;
    std::vector<Happening> history;  ///< in the order of time
    // What the checks of the simulator found.
    std::int64_t lost_acked = 0;
    bool has_lost_acked_results = false;  ///< some of those were in a checked topic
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
