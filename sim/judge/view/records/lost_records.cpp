#include "sim/judge/view/records/lost_records.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

bool covers(const LogBatch& batch, core::Offset offset) {
    return batch.base <= offset && offset < batch.end();
}

const LogBatch* batch_covering(const ReplicaLog& log, core::Offset offset) {
    const std::size_t at = log.lower_bound(offset);
    return at < log.size() && covers(log[at], offset) ? &log[at] : nullptr;
}

std::optional<LogBatch> lost_batch_at(const ConsumedView& read, core::Offset offset) {
    const auto at = std::ranges::find_if(
        read.lost_batches, [&](const LogBatch& batch) { return covers(batch, offset); });
    return at == read.lost_batches.end() ? std::nullopt : std::optional(*at);
}

/// A batch that no replica has any more is an unknown record.
LogBatch batch_or_unknown(const ClusterView& view, trace::Partition partition,
                          core::Offset offset) {
    const LogBatch* batch = batch_in_any_log(view, partition, offset);
    return batch != nullptr ? *batch : LogBatch{.base = offset, .count = 1};
}

}  // namespace

const LogBatch* batch_in_any_log(const ClusterView& view, trace::Partition partition,
                                 core::Offset offset) {
    const LogBatch* latest = nullptr;
    const auto consider = [&](const LogBatch* batch) {
        if (batch != nullptr && (latest == nullptr || batch->epoch > latest->epoch)) latest = batch;
    };
    for (const ReplicaView& replica : view.replicas()) {
        if (replica.partition != partition) continue;
        consider(batch_covering(replica.log, offset));
        for (const LogBatch& cut : replica.log.last_cut())
            if (covers(cut, offset)) consider(&cut);
    }
    return latest;
}

void lose_records(ConsumedView& read, core::Offset end, const ClusterView& view) {
    std::vector<EffectRange> effects;
    for (const EffectRange& range : read.effects) {
        if (range.lost || range.to <= end) {
            effects.push_back(range);
            continue;
        }
        if (range.from < end) effects.push_back({range.effect, range.from, end, std::nullopt});
        for (core::Offset at = std::max(range.from, end); at < range.to;) {
            const LogBatch lost = batch_or_unknown(view, read.partition, at);
            const core::Offset to = std::min(range.to, lost.end());
            effects.push_back({range.effect, at, to, lost});
            at = to;
        }
    }
    read.effects = std::move(effects);

    // Only the latest polls can still be waiting for a worker.
    constexpr std::int64_t waiting_max = 4096;
    const core::Offset polled = read.position.value_or(read.share_poll_end.value_or(end));
    for (core::Offset at = std::max(end, polled - waiting_max); at < polled;) {
        const std::optional<LogBatch> known = lost_batch_at(read, at);
        if (!known) read.lost_batches.push_back(batch_or_unknown(view, read.partition, at));
        at = known.value_or(read.lost_batches.back()).end();
    }
}

void note_poll(ConsumedView& read, const trace::RecordPolled& fact, const ClusterView& view) {
    const core::Offset end = fact.offset + fact.count;
    std::erase_if(read.lost_batches, [&](const LogBatch& batch) {
        return batch.base < end && fact.offset < batch.end();
    });
    // The consumer may have fetched these records from an earlier leader.
    const PartitionView* partition = view.partition(fact.partition);
    if (partition == nullptr || partition->epoch <= fact.epoch) return;
    const ReplicaView* leader = view.log_of(fact.partition);
    if (leader == nullptr || leader->role != ReplicaRole::leader || fact.offset < leader->log_start)
        return;
    const LogBatch* current = batch_covering(leader->log, fact.offset);
    if (current != nullptr && current->epoch == fact.epoch) return;
    read.lost_batches.push_back({.base = fact.batch_offset,
                                 .content = fact.content,
                                 .count = fact.index + fact.count,
                                 .epoch = fact.epoch});
}

void note_effect(ConsumedView& read, const trace::RecordEffect& fact, std::int64_t turn) {
    const std::optional<LogBatch> lost = lost_batch_at(read, fact.offset);
    std::vector<EffectRange>& effects = read.effects;
    // Records are mostly processed in order: the next one continues the last range.
    if (!effects.empty() && effects.back().effect == fact.effect && effects.back().lost == lost &&
        effects.back().to == fact.offset &&
        (turn >= EffectRange::ordered_max ||
         effects.back().turn + (fact.offset - effects.back().from) == turn))
        effects.back().to = fact.offset + 1;
    else
        effects.push_back({fact.effect, fact.offset, fact.offset + 1, lost, turn});
}

}  // namespace brokerscope::sim
