#pragma once
// What is wrong with a run, as words that two runs can have in common. Internal to this folder.

#include "sim/scenario/scenario.h"
#include "sim/search/sweep/shrink.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

struct Symptom {
    enum class Kind : std::uint8_t {
        death,      ///< an assertion failed
        invariant,  ///< one broke that may not
        broken,     ///< a check found something that it may not find
        unjudged,   ///< a check that the scenario asks for could not be judged
        found,      ///< a check found something, as it should
        watched     ///< `ShrinkHooks::fails` is true
    };
    Kind kind = Kind::found;
    std::string name;
    friend bool operator==(const Symptom&, const Symptom&) = default;
};

struct Examined {
    bool is_valid = false;
    std::uint64_t inputs = 0;
    std::int64_t firings = 0;  ///< of all faults
    std::int64_t virtual_time_ns = 0;
    std::vector<Symptom> symptoms;  ///< the worst first
    std::int64_t breaches = 0;      ///< see `ShrinkHooks::finish`
    bool has(const Symptom& symptom) const;
};

/// Reads `text` as a scenario and runs it, at most so many inputs (0: to its end). Called in a
/// worker; `pack` and `unpack` bring it home.
Examined examine(std::string_view text, std::uint64_t inputs_max, const ShrinkHooks& hooks = {});
std::string pack(const Examined& examined);
Examined unpack(std::string_view text);

}  // namespace brokerscope::sim
