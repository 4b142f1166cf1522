#pragma once
// The delivery state of a partition's records in a share group, at one moment of a run.

#include "core/trace/events.h"
#include "sim/events/reader_progress.h"

#include <vector>

namespace brokerscope::sim {

struct SharedRecords {
    enum class State : std::uint8_t { available, locked, accepted, archived };

    core::Offset first;
    core::Offset end;
    State state = State::available;
    std::int32_t deliveries = 0;
    core::trace::Name client = {};     ///< holds them, or held them last
    core::trace::ShareCause why = {};  ///< they were released or archived
    core::Instant locked_at = {};
    core::Instant expires = {};

    /// Of the lock, rounded up.
    std::int64_t seconds_left(core::Instant now) const {
        return expires <= now ? 0 : ((expires - now).ns - 1) / core::seconds(1).ns + 1;
    }
    friend bool operator==(const SharedRecords&, const SharedRecords&) = default;
};

struct SharePartitionView {
    ShareStart start;
    std::int32_t delivery_limit = 0;
    /// In order, without overlaps. Those far below the start offset are dropped.
    std::vector<SharedRecords> records;

    /// Null if it has not been delivered, or was dropped.
    const SharedRecords* at(core::Offset offset) const;
    /// Pre: it is a `share.*` event of this partition, or the end of a process.
    void apply(const core::trace::Event& event);

    friend bool operator==(const SharePartitionView&, const SharePartitionView&) = default;
};

}  // namespace brokerscope::sim
