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

/// A request that changes something, or that fetches records; or `processing_step`.
struct Step {
    std::string name;        ///< of Kafka's API
    std::string topic = {};  ///< of a Produce
    int nth = 1;             ///< among the steps with this name and topic, over all instances
    friend bool operator==(const Step&, const Step&) = default;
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
};
std::string_view name_of(FaultKind kind);

struct Fault {
    FaultKind kind = FaultKind::kill_before;
    Step step;
};

/// Such as `kill-after-offsetcommit-1`: fit for a file name.
std::string name_of(const Fault& fault);
/// The name of Kafka's error that an error fault responds with.
std::string_view error_of(const Fault& fault);

/// Every fault at each of `steps`. Each kind of step comes once before any comes again, and the
/// faults that expose the most common bugs come first. A commit on a timer may overtake the
/// processing of its records, so then that is tried before all else.
std::vector<Fault> plan_faults(const std::vector<Step>& steps, bool commits_on_timer = false);

/// A trial file names only a fault, never a program.
std::string to_trial_file(const Fault& fault);
std::expected<Fault, std::string> read_trial_file(std::string_view text);

}  // namespace brokerscope::sim::crash_test
