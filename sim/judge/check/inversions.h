#pragma once
// How far a sequence is from order: the number of pairs that stand the wrong way round.

#include <cstdint>
#include <vector>

namespace brokerscope::sim {

/// A growing collection of numbers that knows how many of them are not below a bound (a Fenwick
/// tree: both in O(log n)).
class Standings {
public:
    /// `all`: whatever will be added.
    explicit Standings(std::vector<std::uint64_t> all);
    /// Pre: it is one of `all`.
    void add(std::uint64_t number);
    std::int64_t count_from(std::uint64_t least) const;

private:
    std::size_t place(std::uint64_t number) const;  ///< how many of `all` are below it

    std::vector<std::uint64_t> sorted_;
    std::vector<std::int64_t> sums_;
    std::int64_t size_ = 0;
};

}  // namespace brokerscope::sim
