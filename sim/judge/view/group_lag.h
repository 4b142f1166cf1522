#pragma once
// A group's lag in one partition, as Kafka's command-line tools count it.

#include "sim/judge/view/cluster_view.h"

#include <algorithm>
#include <cstdint>

namespace brokerscope::sim {

/// The records in [from, hw) that a group has not finished, where `from` is its committed offset or
/// start offset. A share group also finishes records above that offset (KIP-1226).
inline std::int64_t group_lag(const GroupPartitionView& partition, core::Offset from,
                              core::Offset hw) {
    using State = SharedRecords::State;
    std::int64_t lag = std::max<std::int64_t>(hw - from, 0);
    for (const SharedRecords& one : partition.share.records)
        if (one.state == State::accepted || one.state == State::archived)
            lag -= std::max<std::int64_t>(std::min(one.end, hw) - std::max(one.first, from), 0);
    return lag;
}

}  // namespace brokerscope::sim
