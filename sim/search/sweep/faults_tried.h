#pragma once
// What a fault search has injected. A fault that had no effect is not counted.

#include <cstdint>
#include <iosfwd>
#include <map>
#include <string>

namespace brokerscope::sim {

/// Where faults of one sort hit. Without a step, a storm drew their times.
struct CoverageCell {
    std::string topic = {}, client = {}, step = {};
    std::string faults = {};  ///< `crash`, `drop`, `storms`
    friend auto operator<=>(const CoverageCell&, const CoverageCell&) = default;
};

struct CellRuns {
    std::uint64_t runs = 0;
    std::uint64_t failed = 0;
    std::uint64_t first_failed = 0;  ///< its seed
    friend bool operator==(const CellRuns&, const CellRuns&) = default;
};

struct FaultsTried {
    std::uint64_t runs = 0;
    std::uint64_t runs_with_faults = 0;
    std::map<std::string, std::uint64_t> by_model;  ///< `one-broker`
    std::map<std::string, std::uint64_t> by_kind;   ///< `broker-crash`, `message-lose`
    std::map<std::string, std::uint64_t> by_step;   ///< `appended-not-replicated`
    /// Runs with one aimed fault, with several, and with a storm.
    std::uint64_t single_faults = 0, sequences = 0, storms = 0;
    std::uint64_t storm_faults = 0;
    /// An aimed run counts at its last fault, and a storm wherever it had one.
    std::map<CoverageCell, CellRuns> cells = {};

    std::uint64_t faults() const;
    void add(const FaultsTried& other);
    friend bool operator==(const FaultsTried&, const FaultsTried&) = default;
};

/// Carries the counts from a worker process to its parent, as words on one line.
std::string to_words(const FaultsTried& tried);
FaultsTried read_faults_tried(std::istream& words);

}  // namespace brokerscope::sim
