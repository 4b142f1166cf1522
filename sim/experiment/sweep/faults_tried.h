#pragma once
// What a fault search has injected. A fault that had no effect is not counted.

#include <cstdint>
#include <iosfwd>
#include <map>
#include <string>

namespace brokerscope::sim {

struct FaultsTried {
    std::uint64_t runs = 0;
    std::uint64_t runs_with_faults = 0;
    std::map<std::string, std::uint64_t> by_model;  ///< `one-broker`
    std::map<std::string, std::uint64_t> by_kind;   ///< `broker-crash`, `message-lose`
    std::map<std::string, std::uint64_t> by_step;   ///< `appended-not-replicated`

    void add(const FaultsTried& other);
    friend bool operator==(const FaultsTried&, const FaultsTried&) = default;
};

/// Carries the counts from a worker process to its parent, as words on one line.
std::string to_words(const FaultsTried& tried);
FaultsTried read_faults_tried(std::istream& words);

}  // namespace brokerscope::sim
