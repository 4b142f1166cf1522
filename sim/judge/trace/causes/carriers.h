#pragma once
// Which messages carried a record to a broker: the requests that held its batch, and the answers to
// them. The joins `requested` and `replied` of docs/reference/events.md, read from their far ends.

#include "sim/judge/trace/causes/trace_index.h"
#include "sim/judge/trace/trace_store.h"

#include <vector>

namespace brokerscope::sim {

/// In the order in which they left. `index` is that of `reader`'s trace. One pass over its joins.
std::vector<trace::MessageId> messages_of(RecordId record, const TraceIndex& index,
                                          TraceReader& reader);

}  // namespace brokerscope::sim
