#pragma once
// The records whose work a group has finished, for the loss checks and the account alike.

#include "sim/judge/check/evidence.h"

namespace brokerscope::sim {

/// Marks origins: a result or a dead letter stands for the record that it was created from.
RecordMarks processed_records(const Evidence& evidence, const Scope& scope);

}  // namespace brokerscope::sim
