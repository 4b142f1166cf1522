#pragma once
// Brokerscope's own corrections since release 0.1.0 that change the timing of ordinary runs.
//
// A trace of that release is rerun without them, so that it still replays and exports as it was
// recorded. They travel with Kafka's fixes, but have no name, so a scenario cannot take them out.

#include "core/base/fixes.h"

namespace brokerscope::core {

inline constexpr Fix corrections_since_0_1_0{63};
static_assert(fix_count <= 63);

constexpr bool is_corrected(Fixes fixes) { return fixes.has(corrections_since_0_1_0); }

}  // namespace brokerscope::core
