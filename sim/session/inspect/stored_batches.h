#pragma once
// What a segment's files say of its batches: their headers one by one, without the records.

#include "core/log/stored_log.h"
#include "sim/judge/view/disk_view.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace brokerscope::sim {

/// The batches of `log` from `position` on, at most `count`; ends before what is none.
/// Pre: a batch begins at `position`, or it is the end.
std::vector<StoredBatch> batches_from(const core::StoredFile& log, std::int64_t position,
                                      std::size_t count);

/// How many entries an offset index has.
std::int64_t entries_in(const core::StoredFile& index);
/// Entry number `at` of the offset index of a segment that is called by `base`.
StoredEntry entry_at(const core::StoredFile& index, core::Offset base, std::int64_t at);

/// The last batches of `log`, at most `count`, found by way of its index.
std::vector<StoredBatch> last_batches(const core::StoredFile& log, const core::StoredFile& index,
                                      core::Offset base, std::size_t count);

}  // namespace brokerscope::sim
