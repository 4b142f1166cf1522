#pragma once
// What one replica's log holds, as the trace tells it: batches in order, each with the sum of the
// hashes up to it, so that two logs are compared over any range that both have in O(log n).

#include "core/trace/events.h"

#include <cstdint>
#include <vector>

namespace brokerscope::sim {

namespace trace = core::trace;

class TracedLog {
public:
    struct Batch {
        core::Offset base;
        std::int32_t count = 0;
        core::LeaderEpoch epoch;
        trace::ContentHash content;
        std::uint64_t sum = 0;  ///< of the hashes of this batch and all before it
        core::Offset end() const { return base + count; }
    };

    const std::vector<Batch>& batches() const { return batches_; }
    bool empty() const { return batches_.empty(); }
    core::Offset start() const { return start_; }
    core::Offset end() const { return batches_.empty() ? start_ : batches_.back().end(); }
    core::LeaderEpoch last_epoch() const {
        return batches_.empty() ? core::no_leader_epoch : batches_.back().epoch;
    }

    void append(core::Offset base, std::int32_t count, core::LeaderEpoch epoch,
                trace::ContentHash content);
    /// Drops every batch that ends beyond `to`.
    void truncate(core::Offset to);
    void restart_at(core::Offset start);
    /// The log begins at `start`, later than before or, after a restart, earlier: what it held
    /// there is remembered.
    void begin_at(core::Offset start) { start_ = start; }

    /// Hash of the batches whose last offset is in [from, to), the same that a broker reckons
    /// (core/base/log_hash.h); 0 if there is none.
    std::uint64_t hash_between(core::Offset from, core::Offset to) const;
    /// Keeps the first batches of `other`, up to `offset`.
    void copy_prefix(const TracedLog& other, core::Offset offset);

private:
    std::uint64_t sum_below(core::Offset offset) const;

    core::Offset start_{0};
    std::vector<Batch> batches_;
};

}  // namespace brokerscope::sim
