#pragma once
// How to run a scenario again, and what is measured in each run.

#include "sim/explain/rerun/stalls.h"
#include "sim/judge/verdict/report.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::cause {

/// The same error again and again for one client, or the same request without success.
struct RepeatedError {
    std::string client;
    std::string name;  ///< of the error, or of the request's API
    bool is_request = false;
    std::int64_t count = 0;
    trace::EventId first = trace::no_event;
};

/// The result of a run, as far as harms and costs are measured in it.
struct Outcome {
    Report report;
    std::vector<Stall> stalls = {};
    std::vector<RepeatedError> errors = {};  ///< the most frequent first
    /// By client and record number: the time from send() to the acknowledgment. It is negative
    /// without one, and while the process is warming up.
    std::map<std::string, std::vector<core::Duration>> latencies = {};
};

struct Rerun {
    enum class End : std::uint8_t { finished, too_long, no_boot, interrupted };
    End end = End::finished;
    Outcome outcome;         ///< only if finished
    std::uint64_t work = 0;  ///< about one unit per microsecond of CPU time
};

/// Arguments of `--set`, such as `clients.shop.producer.acks=all`.
using Options = std::vector<std::string>;

/// How to run a scenario again. sim/explain/rerun/trial.h supplies it.
struct Reruns {
    /// What ran. Edits come last among its faults, with the numbers that the report gives them.
    scenario::Scenario scenario;
    std::size_t edits = 0;
    /// `scenario` may not reproduce the run (it is from a stored trace, or has edits), so the
    /// first rerun checks that it does.
    bool needs_control = false;
    /// Runs a scenario without recording a trace, for at most `work_max`. Safe on any thread.
    std::function<Rerun(const scenario::Scenario&, std::uint64_t work_max)> run;
    /// Optional: calls `job(0)` to `job(count - 1)`, in parallel if it can, and waits for them.
    /// The results are the same without it.
    std::function<void(std::size_t count, const std::function<void(std::size_t)>& job)> for_each;
    /// Optional: like `run`, but stops at `until` and reports what has happened by then.
    std::function<Rerun(const scenario::Scenario&, std::uint64_t work_max, core::Instant until)>
        run_until = {};
    /// Optional: loads the scenario's own file with more options, exactly as `run` would. Without
    /// it, they apply to `scenario` as it is written out. Safe on any thread.
    std::function<std::optional<scenario::Scenario>(const Options&)> load = {};
};

}  // namespace brokerscope::sim::cause
