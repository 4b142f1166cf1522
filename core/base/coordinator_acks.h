#pragma once
// Whether a group coordinator's writes need min.insync.replicas.

#include "core/base/fixes.h"

namespace brokerscope::core {

/// Today's coordinator appends with acks=1, and relies on a high watermark that stops below
/// min.insync.replicas (CoordinatorPartitionWriter.scala). Every release without that rule appends
/// with acks=all instead (GroupMetadataManager.scala, offsets.commit.required.acks).
constexpr bool coordinators_need_min_isr(Fixes fixes) { return !fixes.has(Fix::kafka_15583); }

}  // namespace brokerscope::core
