#pragma once
// The fixes without which Kafka can lose an acknowledged record, whatever its settings.

#include "core/base/fixes.h"

namespace brokerscope::sim {

/// The newest first.
inline constexpr std::array replication_fixes{core::Fix::kip_966,    core::Fix::kip_903,
                                              core::Fix::kafka_7395, core::Fix::kafka_7128,
                                              core::Fix::kip_279,    core::Fix::kip_101};

}  // namespace brokerscope::sim
