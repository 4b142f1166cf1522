#pragma once
// The steps of a program, the faults that can hit it there, and the order in which they are tried.

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::crash_test {

/// The step at which the program first shows that it works on fetched records.
inline constexpr std::string_view processing_step = "processing";
/// A request to a dependency, through a proxy.
inline constexpr std::string_view proxy_step = "request";

/// A request that changes something, or that fetches records; or one of the two above.
struct Step {
    /// A share consumer's steps get the faults of the consumer's steps that they replace.
    std::string_view role() const {
        if (name == "ShareAcknowledge") return "OffsetCommit";
        if (name == "ShareFetch") return "Fetch";
        return name == "ShareGroupHeartbeat" ? "ConsumerGroupHeartbeat" : std::string_view(name);
    }

    std::string name;        ///< of Kafka's API
    std::string topic = {};  ///< of a Produce
    int nth = 1;             ///< among the steps of its kind, over all instances
    std::string proxy = {};
    std::string service = {};  ///< empty: the main program

    Step kind() const { return {name, topic, 0, proxy, service}; }
    friend auto operator<=>(const Step&, const Step&) = default;
};

enum class FaultKind : std::uint8_t {
    kill_after,
    kill_before,
    fatal_error,
    terminate,
    lose_response,
    failover,
    pause,
    rebalance,
    lose_request,
    retriable_error,
    stall_then_kill,
    error_then_kill,
    outage,
    http_error,
};
std::string_view name_of(FaultKind kind);

struct Fault {
    FaultKind kind = FaultKind::kill_before;
    Step step;
    /// Its trial has to run before the program can pass, whatever the budget.
    bool is_targeted = false;
    bool is_acks_all = true;  ///< of the Produce, which decides what errors it can get
};

/// `--skip FAULT[:STEP]`.
struct Waiver {
    std::string text;
    FaultKind kind = FaultKind::kill_before;
    std::string step = {};  ///< or a proxy; empty: all

    bool covers(const Fault& fault) const {
        return fault.kind == kind &&
               (step.empty() || step == fault.step.name || step == fault.step.proxy);
    }
};
std::expected<Waiver, std::string> read_waiver(const std::string& text,
                                               const std::vector<std::string>& proxies);

/// Such as `kill-after-offsetcommit-1`: fit for a file name.
std::string name_of(const Fault& fault);
/// The name of Kafka's error that an error fault responds with.
std::string_view error_of(const Fault& fault);

/// Every fault at each of `steps`. The targeted ones, which expose the most common bugs, come
/// first. Then each kind of step comes once before any comes again. A commit on a timer may
/// overtake the processing of its records, so then that is tried before all else. The steps lead to
/// `items` results.
std::vector<Fault> plan_faults(const std::vector<Step>& steps, bool commits_on_timer,
                               std::size_t items);

/// A trial file names only a fault, never a program.
std::string to_trial_file(const Fault& fault);
std::expected<Fault, std::string> read_trial_file(std::string_view text);

}  // namespace brokerscope::sim::crash_test
