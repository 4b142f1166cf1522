#pragma once
// The records that a step's words refer to, so that a rule can look for them in its picture.

#include "sim/lessons/model/lesson.h"

#include <vector>

namespace brokerscope::sim::lesson {

/// `shop/3`, and "order 3", "orders 1, 6 and 11", "orders 5 to 10" or "订单 3" as records of the
/// scenario's first producer, in the texts that are on the screen before or after the step is
/// `told`.
std::vector<scenario::RecordName> records_named(const Step& step, bool told,
                                                const scenario::Scenario& run);

}  // namespace brokerscope::sim::lesson
