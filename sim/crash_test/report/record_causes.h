#pragma once
// The cause of a loss, a duplicate or a stall, from the history of its record. The kind of the
// fault plays no part, and no fix asks for what the program was seen to do already.

#include "sim/crash_test/report/diagnosis.h"
#include "sim/language/speech.h"

#include <optional>

namespace brokerscope::sim::crash_test {

/// Nothing if the history does not show it.
std::optional<Diagnosis> cause_in_history(const RecordHistory& record, const TrialResult& trial,
                                          const Speech& say);
/// Likewise, why a program that has stalled has not finished a record that is still in Kafka.
std::optional<Diagnosis> stall_in_history(const RecordHistory& record, const TrialResult& trial,
                                          const Speech& say);

}  // namespace brokerscope::sim::crash_test
