#pragma once
// The processes of a run as what they are. The builder decides what runs on a node; whoever asks
// for something else there has made a mistake.

#include "core/base/assert.h"
#include "sim/world/node/world.h"

#include <string_view>

namespace brokerscope::sim {

/// For looking only, between steps; null: the node has no process that has begun.
template <class Process>
const Process* process_of(const World& world, NodeId node) {
    const core::Handler* handler = world.handler(node);
    const auto* process = dynamic_cast<const Process*>(handler);
    ASSERT(handler == nullptr || process != nullptr, "something else runs on this node");
    return process;
}

/// The same from inside one of its inputs.
template <class Process>
Process& as(core::Handler& handler) {
    auto* process = dynamic_cast<Process*>(&handler);
    ASSERT(process != nullptr, "something else runs on this node");
    return *process;
}

}  // namespace brokerscope::sim
