#pragma once
// Which partitions a request or a response is about, for faults that choose messages by them.

#include "core/base/bytes.h"
#include "core/base/types.h"
#include "core/trace/events.h"
#include "sim/scenario/event_match.h"

#include <functional>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// Returns an empty name for an unknown ID.
using TopicNamer = std::function<std::string(const core::Uuid&)>;

/// Do the `topic` and `partition` among `conditions` hold? True if there are none. Only Produce,
/// Fetch, OffsetCommit and TxnOffsetCommit have partitions.
bool has_contents(const std::vector<scenario::FieldCondition>& conditions,
                  const core::trace::Message& message, core::BytesView frame,
                  const TopicNamer& topic_of);

}  // namespace brokerscope::sim
