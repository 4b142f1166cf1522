#pragma once
// How often each value was seen, for percentiles. Whole numbers only: a percentile is a value that
// was seen, the smallest that at least so many percent of all do not exceed.

#include <cstdint>
#include <span>
#include <vector>

namespace brokerscope::sim {

class Distribution {
public:
    /// `value` was seen `count` times. Pre: count > 0.
    void add(std::int64_t value, std::int64_t count = 1) { seen_.push_back({value, count}); }
    bool is_empty() const { return seen_.empty(); }
    /// The value at each of `percents`, which ascend; 100 is the largest. Pre: not empty.
    std::vector<std::int64_t> at(std::span<const int> percents) const;

private:
    struct Seen {
        std::int64_t value = 0;
        std::int64_t count = 0;
    };
    std::vector<Seen> seen_;
};

}  // namespace brokerscope::sim
