#pragma once
// A student credits every difference between two runs to the setting that the question names. A
// comparison that changes another one too can teach something false.

#include "sim/scenario/scenario.h"

#include <set>
#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

/// The Kafka settings that differ, and that `text` does not name. Empty if it names none of those
/// that differ: it then compares something larger, such as two client libraries.
std::set<std::string> unnamed_changes(const scenario::Scenario& first,
                                      const scenario::Scenario& second, std::string_view text);

}  // namespace brokerscope::sim::lesson
