#pragma once
// The events about where replicas are, and which of them a consumer reads.

#include "core/trace/field_types.h"

#include <string_view>

namespace brokerscope::core::trace {

/// The controller began to move a partition, or changed the target of its move. Until the move
/// ends, `replicas` has the old and the new ones.
struct ReassignmentStarted {
    static constexpr std::string_view kind_name = "reassignment.started";
    EVENT_FIELDS(
        (Partition, partition)
        (BrokerList, replicas)
        (BrokerList, adding)
        (BrokerList, removing)
    )
};

/// The controller completed or canceled a move. The `removed` brokers delete their logs. A move
/// that has nothing to copy ends at once, without a `reassignment.started`.
struct ReassignmentEnded {
    static constexpr std::string_view kind_name = "reassignment.ended";
    EVENT_FIELDS(
        (Partition, partition)
        (BrokerList, replicas)
        (BrokerList, removed)
        (BrokerList, isr)
        (bool, canceled)
    )
};

/// From now on a consumer fetches from the follower `replica` (KIP-392); -1: from the leader again.
struct ReadReplicaChanged {
    static constexpr std::string_view kind_name = "read.replica.changed";
    EVENT_FIELDS(
        (Partition, partition)
        (BrokerId, replica)
    )
};

}  // namespace brokerscope::core::trace
