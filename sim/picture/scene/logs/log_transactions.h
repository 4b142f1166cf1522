#pragma once
// The transactions in a row of the logs picture: their ranges, and the last stable offset.

#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/logs/logs_plan.h"

#include <string>

namespace brokerscope::sim::scene {

Translatable state_of(const LogTransaction& transaction);
/// `id`: `orders/0@broker-1`.
void paint_transactions(Easel& easel, const LogsPlan& plan, const ReplicaRow& row,
                        const std::string& id);

}  // namespace brokerscope::sim::scene
