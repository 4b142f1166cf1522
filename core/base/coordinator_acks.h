#pragma once
// Whether a group coordinator's writes need min.insync.replicas.

#include "core/base/fixes.h"

namespace brokerscope::core {

/// Taken out to replay traces of Brokerscope 0.2.0 and earlier; see corrections.h.
inline constexpr Fix correction_of_coordinator_acks{60};
static_assert(fix_count <= 60);

/// Today's coordinator appends with acks=1, and relies on a high watermark that stops below
/// min.insync.replicas (CoordinatorPartitionWriter.scala). Every release without that rule appends
/// with acks=all instead (GroupMetadataManager.scala, offsets.commit.required.acks).
constexpr bool coordinators_need_min_isr(Fixes fixes) {
    return !fixes.has(Fix::kafka_15583) && fixes.has(correction_of_coordinator_acks);
}

}  // namespace brokerscope::core
