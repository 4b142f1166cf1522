#pragma once
// Merges the stored states of offsets (PersisterStateBatchCombiner.java).

#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

/// Returns ordered batches that do not overlap, without the offsets below `start_offset`. Where
/// two overlap, the higher delivery count wins, and then the later state.
std::vector<StateBatch> combine_batches(const std::vector<StateBatch>& batches,
                                        std::int64_t start_offset);

}  // namespace brokerscope::core
