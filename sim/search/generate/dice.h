#pragma once
// Draws as whoever makes up a scenario needs them.
//
// No two draws in one expression: compilers would make them in opposite orders.

#include "core/base/random.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

class Dice {
public:
    /// What is drawn for one `purpose` shifts nothing of another.
    explicit Dice(std::uint64_t seed, std::string_view purpose = "ordinary")
        : stream_(core::RandomStream::named(seed, purpose)) {}

    /// Both ends included.
    std::int64_t between(std::int64_t least, std::int64_t most) {
        return least + static_cast<std::int64_t>(
                           stream_.below(static_cast<std::uint64_t>(most - least + 1)));
    }
    /// True so many times of a hundred.
    bool chance(std::int64_t percent) { return between(1, 100) <= percent; }

    /// An entry may stand there several times to come more often.
    template <std::size_t N>
    std::string pick(const std::string_view (&from)[N]) {
        return std::string(from[stream_.below(N)]);
    }
    template <class T>
    const T& pick(const std::vector<T>& from) {
        return from[stream_.below(from.size())];
    }

private:
    core::RandomStream stream_;
};

}  // namespace brokerscope::sim
