#pragma once
// A reader's row of the logs picture: how far a program or a group has read the partition, and what
// was done with its records.

#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/logs/logs_plan.h"

#include <string>

namespace brokerscope::sim::scene {

/// `partition`: `orders/0`.
void paint_reader(Easel& easel, const Moment& moment, const LogsPlan& plan, const ReaderRow& row,
                  const std::string& partition);

/// The line below a reader's name: who of a group reads, or what it is.
std::string reader_state(const ReaderRow& row, std::string_view language);

}  // namespace brokerscope::sim::scene
