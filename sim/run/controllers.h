#pragma once
// The controllers of a run: how they are made, and which one knows the most.
//
// Every voter reports the facts in the records that it commits, such as leader.elected. It cannot
// know whether another voter has reported them, because a leader may fail just before or just after
// it learns of a commit. The trace states each fact once, at the voter that commits it first.

#include "core/controller/controller.h"
#include "sim/scenario/scenario.h"
#include "sim/world/node/world.h"

#include <functional>
#include <memory>
#include <vector>

namespace brokerscope::sim {

using MakeProcess = std::function<std::unique_ptr<core::Handler>(core::Env&)>;

/// One for each of `options`, which are all the controllers of the cluster in `world`.
std::vector<MakeProcess> controller_makers(World& world,
                                           const std::vector<core::ControllerOptions>& options);

/// The committed metadata of the running controller that has applied the most; null if none runs.
const core::MetadataImage* committed_metadata(const World& world, const scenario::Cluster& cluster);

}  // namespace brokerscope::sim
