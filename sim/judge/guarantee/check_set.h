#pragma once
// A set of checks, for the tables of requirements and exceptions.

#include "sim/scenario/check_table.h"

#include <cstdint>
#include <initializer_list>

namespace brokerscope::sim {

class CheckSet {
public:
    constexpr CheckSet(std::initializer_list<Check> checks) {
        for (const Check check : checks) bits_ |= bit(check);
    }
    constexpr bool contains(Check check) const { return (bits_ & bit(check)) != 0; }
    constexpr CheckSet operator|(CheckSet other) const {
        other.bits_ |= bits_;
        return other;
    }

private:
    static_assert(check_table.size() <= 64);
    static constexpr std::uint64_t bit(Check check) {
        return std::uint64_t{1} << static_cast<unsigned>(check);
    }

    std::uint64_t bits_ = 0;
};

}  // namespace brokerscope::sim
