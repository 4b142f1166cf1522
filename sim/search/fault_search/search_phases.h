#pragma once
// The parts of a fault search that its seeds stand for.

#include <cstdint>

namespace brokerscope::sim {

enum class SearchPhases : std::uint8_t {
    all,    ///< aimed faults and storms
    aimed,  ///< at most two faults in a run; later seeds repeat the plans at other occurrences
    storms,
    exhaustive,  ///< each single fault, all with the scenario's own seed
};

}  // namespace brokerscope::sim
