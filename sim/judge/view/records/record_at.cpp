#include "sim/judge/view/records/record_at.h"

#include "sim/judge/view/records/batch_records.h"

namespace brokerscope::sim {

std::optional<RecordId> record_at(const ReplicaView* replica, core::Offset offset,
                                  const TraceIndex& index) {
    if (replica == nullptr) return std::nullopt;
    const std::size_t place = replica->log.lower_bound(offset);
    if (place >= replica->log.size()) return std::nullopt;
    const LogBatch& batch = replica->log[place];
    if (offset < batch.base) return std::nullopt;
    return record_in(index, replica->partition, batch, offset);
}

std::optional<RecordId> record_of(const EffectRange& range, core::Offset offset,
                                  const ReplicaView* replica, const TraceIndex& index) {
    if (!range.lost) return record_at(replica, offset, index);
    const trace::Partition partition = replica != nullptr ? replica->partition : trace::Partition{};
    return record_in(index, partition, *range.lost, offset);
}

}  // namespace brokerscope::sim
