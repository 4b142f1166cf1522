// Offsets that are committed inside a transaction.

#include "core/base/mutant.h"
#include "core/group/group_shard.h"

#include <utility>

namespace brokerscope::core {

void GroupShard::commit_in(const CommitTransaction& transaction, const OffsetCommitRequest& request,
                           const Caller& caller, const Reply<OffsetCommitResponse>& reply) {
    store_offsets(request, caller, &transaction, reply);
}

/// OffsetMetadataManager.validateTransactionalOffsetCommit. A producer from before KIP-447 names no
/// member, so nothing can fence it here.
std::expected<GroupShard::Known*, ErrorCode> GroupShard::check_commit_in_transaction(
    const OffsetCommitRequest& request) {
    const std::int32_t generation = request.generation_id_or_member_epoch;
    const bool is_anonymous =
        generation < 0 && request.member_id.empty() && !request.group_instance_id;
    ErrorCode error = ErrorCode::none;
    if (const ConsumerGroup* const group = consumer_groups_.find(request.group_id)) {
        if (!is_anonymous) error = group->check_commit(request, INT16_MAX);
        if (error == ErrorCode::stale_member_epoch) error = ErrorCode::illegal_generation;
    } else if (const auto found = groups_.find(request.group_id); found != groups_.end()) {
        if (!is_anonymous)
            error = found->second.group.check_generation(request.member_id,
                                                         request.group_instance_id, generation);
    } else if (generation < 0) {
        return &create(request.group_id);
    } else {
        error = ErrorCode::illegal_generation;
    }
    if (error != ErrorCode::none) return std::unexpected(error);
    return nullptr;
}

void GroupShard::apply_offset(const OffsetCommitKey& key, std::optional<OffsetCommitValue> value,
                              Offset at, const Committer& by, ProducerId transaction) {
    if (value && transaction != no_producer_id) {
        Tracer& tracer = context_.env.tracer();
        if (!is_loading())
            tracer.emit(trace::TxnOffsetStored{tracer.intern(key.group),
                                               {tracer.intern(key.topic), key.partition},
                                               Offset{value->offset},
                                               transaction,
                                               by.client});
        if (!mutated(Mutant::txn_offsets_at_once))
            return pending_.add(transaction, {key, *std::move(value), at, by});
    }
    if (value)
        pending_.supersede(key, at);
    else
        pending_.remove(key);
    offsets_.apply(key, std::move(value), at, by);
}

void GroupShard::end_transaction(const TxnMarker& marker, std::int16_t transaction_version,
                                 const CoordinatorLog::OnStored& reply) {
    if (const auto at = log_.append_marker(marker, transaction_version, reply))
        apply_marker(marker, *at);
    else
        reply(at.error());
    finish();
}

void GroupShard::apply_marker(const TxnMarker& marker, Offset at) {
    for (PendingOffsets::Pending& pending : pending_.take(marker.producer_id)) {
        if (!marker.commit) continue;
        pending_.supersede(pending.key, pending.at);
        offsets_.apply(pending.key, std::move(pending.value), at, pending.by);
    }
}

void GroupShard::forget_pending(const std::string& group, std::optional<std::string_view> topic,
                                std::vector<GroupRecord>& forgotten) const {
    for (OffsetCommitKey& key : pending_.keys_of(group))
        if (topic.value_or(key.topic) == key.topic &&
            offsets_.find(group, key.topic, key.partition, OffsetView::latest) == nullptr)
            forgotten.push_back({std::move(key), {}});
}

}  // namespace brokerscope::core
