#pragma once
// What became of the offsets of one partition in a share group.

#include <vector>
#include "sim/events/offset_set.h"
#include "sim/events/reader_progress.h"

namespace brokerscope::sim {

struct ShareDeliveries {
    struct Move {
        core::Offset offset;
        core::trace::EventId event;
    };

    ShareStart start;
    std::vector<Move> moves;  ///< of the start offset
    OffsetSet delivered;
    OffsetSet redelivered;
    OffsetSet last_attempts;  ///< delivered with a count that is the limit
    OffsetSet accepted;
    OffsetSet archived;
    OffsetSet rejected;
    core::Offset reset_to{-1};  ///< the highest start offset that an administrator set

    bool is_finished(core::Offset offset) const {
        return offset < start.offset || accepted.contains(offset) || archived.contains(offset);
    }
    /// Its leader can crash before it reports the archiving, so this goes by the last delivery.
    bool is_archived_at_limit(core::Offset offset) const {
        return last_attempts.contains(offset) && is_finished(offset) &&
               !accepted.contains(offset) && !rejected.contains(offset);
    }
};

}  // namespace brokerscope::sim
