#pragma once
// The cells of a row of the logs picture: records of a replica.

#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/logs/logs_plan.h"

#include <string>

namespace brokerscope::sim::scene {

/// How wide the widest full name (`shop/12`) is that a cell may have to hold.
double full_name_width(const scenario::Scenario& scenario, double text_size);
/// How wide a cell must be for the short name of the newest record of a log: numbers grow.
double short_name_width(const Moment& moment, const ReplicaLog& log, double text_size);
/// What short names in cells stand for: `3 = shop/3`; empty without producers.
std::string cell_name_example(const scenario::Scenario& scenario);

/// Records, their edges and base lines, what was cut off. `id`: `orders/0@broker-1`.
void paint_cells(Easel& easel, const Moment& moment, const LogsPlan& plan, const ReplicaRow& row,
                 const std::string& id);

/// The row of lost records. Pre: the plan has one.
void paint_lost(Easel& easel, const Moment& moment, const LogsPlan& plan);

}  // namespace brokerscope::sim::scene
