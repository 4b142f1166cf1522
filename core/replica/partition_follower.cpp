// What a follower does with its leader's answers: append, take over the watermark, cut its log
// where it differs.
#include "core/base/assert.h"
#include "core/base/mutant.h"
#include "core/replica/partition.h"

#include <algorithm>

namespace brokerscope::core {

std::expected<void, ErrorCode> Partition::take_fetched(const FetchedData& data) {
    ASSERT(role_ == ReplicaRole::follower);
    if (!data.records.empty()) {
        if (const auto begun = begin_with_batch(data.records); !begun) return begun;
        const Offset before = log_end_offset();
        const bool is_fenced =
            context_.fixes.has(Fix::kafka_7395) && context_.fixes.has(Fix::kip_101);
        const auto appended = log_.append_as_follower(
            data.records, is_fenced ? leader_epoch_ : LeaderEpoch{INT32_MAX});
        if (!appended) return std::unexpected(storage_error(appended.error()));
        ASSERT(log_end_offset() >= before);
        if (log_end_offset() > before) count_append();
    }
    set_follower_hw(data.leader_hw);
    // Never beyond the watermark: what may still be cut cannot have been deleted.
    const Offset start = std::min(data.leader_log_start, hw_);
    if (const auto moved = log_.advance_start(start, trace::StartMove::leader); !moved)
        return std::unexpected(storage_error(moved.error()));
    return {};
}

/// DeleteRecords may let the leader's log begin amid a batch. A log that is empty, and should begin
/// there, takes the whole batch and lets go what lies before, as the leader has
/// (Partition.appendRecordsToFollowerOrFutureReplica).
std::expected<void, ErrorCode> Partition::begin_with_batch(BytesView records) {
    const auto first = BatchView::parse(records);
    const Offset end = log_end_offset();
    if (!first || log_start_offset() != end || first->base_offset() >= end ||
        first->last_offset() < end)
        return {};
    const Offset base = first->base_offset();
    if (const auto begun = log_.truncate_fully_and_start_at(base, base); !begun)
        return std::unexpected(storage_error(begun.error()));
    hw_ = base;
    return {};
}

void Partition::set_follower_hw(Offset leader_hw) {
    if (leader_hw.value < 0) return;
    const Offset hw = std::clamp(leader_hw, log_start_offset(), log_end_offset());
    if (hw == hw_) return;
    Tracer& tracer = context_.env.tracer();
    if (hw > hw_)
        tracer.emit(trace::HwAdvanced{.partition = trace_name_,
                                      .hw = hw,
                                      .log_end_offset = log_end_offset(),
                                      .role = trace::Role::follower});
    else
        tracer.emit(trace::HwLowered{.partition = trace_name_, .hw = hw, .from = hw_});
    news_.hw_advanced |= hw > hw_;  // consumers may be waiting here (KIP-392)
    hw_ = hw;
    log_.on_high_watermark(hw_);
}

std::expected<bool, ErrorCode> Partition::truncate_on_divergence(EpochEnd leader_end) {
    ASSERT(role_ == ReplicaRole::follower);
    const Offset end = log_end_offset();
    // Before KIP-279, the leader's response had only the offset.
    const EpochEnd ours = context_.fixes.has(Fix::kip_279)
                              ? log_.epochs().end_offset_for(leader_end.epoch, end)
                              : leader_end;
    Offset target = std::min(leader_end.end, end);
    bool agreed = true;
    if (!leader_end.is_known()) {
        target = hw_;
    } else if (ours.is_known() && ours.epoch != leader_end.epoch) {
        // An epoch that the leader has and we lack: cut back to the last that we have below it, and
        // let the next fetch ask about that one (KIP-279).
        target = std::min(ours.end, end);
        agreed = false;
    } else if (ours.is_known()) {
        target = std::min(ours.end, target);
    }
    if (mutated(Mutant::truncates_one_too_few)) target = std::min(target + 1, end);
    if (mutated(Mutant::truncates_one_too_many)) target = std::max(target - 1, log_start_offset());
    if (const auto cut = truncate_to(target); !cut) return std::unexpected(cut.error());
    return agreed;
}

std::expected<void, ErrorCode> Partition::truncate_to_leader(Offset leader_start,
                                                             Offset leader_end) {
    ASSERT(role_ == ReplicaRole::follower);
    // Ahead of the leader: an unclean election put it in our place.
    if (leader_end < log_end_offset()) return truncate_to(leader_end);
    if (leader_start <= log_end_offset()) return {};
    // The leader has already deleted what we lack: start anew where it starts.
    const auto restarted = log_.truncate_fully_and_start_at(leader_start, leader_start);
    if (!restarted) return std::unexpected(storage_error(restarted.error()));
    news_.truncated = true;
    hw_ = leader_start;
    return {};
}

}  // namespace brokerscope::core
