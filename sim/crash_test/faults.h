#pragma once
// The steps of a program, the faults that can hit it there, and the order in which they are tried.

#include <algorithm>
#include <array>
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

/// The steps at which a program can be in the middle of its work, the most telling first.
inline constexpr std::array<std::string_view, 9> working_steps{
    "OffsetCommit", proxy_step,        "Produce",
    "EndTxn",       "TxnOffsetCommit", processing_step,
    "Fetch",        "AddOffsetsToTxn", "AddPartitionsToTxn"};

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

    bool is_starting() const { return std::ranges::count(working_steps, role()) == 0; }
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
    broker_down,
};
inline constexpr std::size_t fault_kind_count =
    static_cast<std::size_t>(FaultKind::broker_down) + 1;
std::string_view name_of(FaultKind kind);

struct Fault {
    FaultKind kind = FaultKind::kill_before;
    Step step;
    /// It exposes a common bug, so the program cannot pass unless it has fired.
    bool is_targeted = false;
    bool is_acks_all = true;   ///< of the Produce, which decides what errors it can get
    bool is_required = false;  ///< it is tried whatever the budget
    /// If the input is written in parts: the one during which it hits, from 1. Its step counts from
    /// the beginning of that part.
    int part = 0;
    int parts = 0;
};
bool fits(FaultKind kind, std::string_view step);

/// The faults of one run, in their order. Several need the input in parts, at most one for each.
using Storm = std::vector<Fault>;
inline constexpr int parts_max = 10;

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
std::string name_of(const Storm& faults);
/// The name of Kafka's error that an error fault responds with.
std::string_view error_of(const Fault& fault);

/// A trial file names only faults, never a program.
std::string to_trial_file(const Storm& faults);
std::expected<Storm, std::string> read_trial_file(std::string_view text);

}  // namespace brokerscope::sim::crash_test
