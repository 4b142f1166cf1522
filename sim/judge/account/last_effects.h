#pragma once
// A key's last side effect decides its final value.

#include "sim/judge/account/account.h"
#include "sim/judge/check/evidence.h"

#include <span>

namespace brokerscope::sim {

/// What `for_each_work` gives for each of them, merged by event.
std::vector<RecordEffect> effects_in_order(const Evidence& evidence,
                                           std::span<const Scope* const> scopes);

/// Adds to `stale_keys`, for the last effects that are in `partitions`.
void judge_last_effects(const Evidence& evidence, const Scope& scope,
                        std::span<const PartitionIndex> partitions, AccountEntry& entry);
/// The same for the effects of several readers.
void judge_last_effects(const Evidence& evidence, std::span<const RecordEffect> effects,
                        AccountEntry& entry);
/// The same for logs that nobody reads. Also finds `split_keys`.
void judge_last_writes(const Evidence& evidence, std::span<const PartitionIndex> partitions,
                       AccountEntry& entry);

}  // namespace brokerscope::sim
