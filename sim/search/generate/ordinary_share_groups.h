#pragma once
// The share groups of random scenarios.

#include "sim/search/generate/cast.h"

namespace brokerscope::sim {

/// Sometimes extends the three sections of a scenario by a share group and its faults. It has its
/// own random stream, so the rest of the scenario does not depend on it.
void add_share_group(std::uint64_t seed, const Cast& cast, std::string& cluster,
                     std::string& clients, std::string& faults);

}  // namespace brokerscope::sim
