#pragma once
// Kafka in three parts, for someone who has never seen it: a producer, a log and a consumer. It
// shows the first of each, and no replicas or controllers.

#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/moment.h"

namespace brokerscope::sim::scene {

/// Entities: `node:…` (the log is the node of its leader), `record:…`, `message:N`.
DrawList overview(const Moment& moment, const Look& look);

}  // namespace brokerscope::sim::scene
