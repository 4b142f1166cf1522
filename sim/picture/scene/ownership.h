#pragma once
// Which member of a group consumed each partition over time: one row per partition, one bar per
// owner. A hatched gap is time in which nobody consumed the partition.

#include "sim/judge/trace/trace_store.h"
#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/moment.h"

#include <vector>

namespace brokerscope::sim::scene {

/// It ends when the member gives up the partition, stops, is paused or is replaced.
struct Tenure {
    trace::Name member;
    core::Instant from;
    core::Instant to;
    trace::EventId since;
    trace::EventId until = trace::no_event;
};

struct OwnershipRow {
    trace::Name group;
    trace::Partition partition;
    std::vector<Tenure> tenures;  ///< in order, not empty
};
/// By group and partition.
using Ownership = std::vector<OwnershipRow>;

/// Of the whole run, in one pass.
Ownership ownership_of(TraceReader& reader);

/// Shows the run up to the cursor. The time axis reaches at least `beside`, the time of the other
/// run in a comparison.
/// Entities: `mark:owner:orders/0@GROUP` (a row), `mark:paused` (the total), `node:…` (a member).
DrawList ownership_chart(const Ownership& rows, const Moment& moment, const Look& look,
                         core::Instant beside = {});

}  // namespace brokerscope::sim::scene
