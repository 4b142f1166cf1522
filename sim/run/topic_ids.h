#pragma once
// The name of a topic that a request names only by its ID.

#include "core/base/types.h"
#include "sim/scenario/scenario.h"
#include "sim/world/node/world.h"

#include <string>

namespace brokerscope::sim {

/// Empty if no running broker knows the ID.
std::string topic_with_id(const World& world, const scenario::Cluster& cluster,
                          const core::Uuid& id);

}  // namespace brokerscope::sim
