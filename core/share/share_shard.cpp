#include "core/share/share_shard.h"

#include "core/base/mutant.h"
#include "core/record/builder.h"
#include "core/share/state_batches.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

/// Kafka's internal share.coordinator.state.topic.prune.interval.ms.
constexpr Duration prune_interval = seconds(300);
/// This release requires a leader epoch, and ignores a start offset below the stored one.
constexpr Release strict_state_release{4, 4, 0};

void merge_update(ShareStateValue& state, const ShareStateValue& update) {
    if (update.start_offset != -1) state.start_offset = update.start_offset;
    if (update.leader_epoch != -1) state.leader_epoch = update.leader_epoch;
    state.delivery_complete_count = update.delivery_complete_count;
    std::ranges::copy(update.state_batches, std::back_inserter(state.state_batches));
    state.state_batches = combine_batches(state.state_batches, state.start_offset);
}

/// Kafka applies a retried write even if it lowers the start offset or outranks an accept.
bool undoes_progress(const ShareStateValue& state, const ShareStateValue& write) {
    const auto outranks = [](const StateBatch& a, const StateBatch& b) {
        return DeliveryState{a.delivery_state} == DeliveryState::available &&
               DeliveryState{b.delivery_state} != DeliveryState::available &&
               a.delivery_count > b.delivery_count && a.first_offset <= b.last_offset &&
               b.first_offset <= a.last_offset;
    };
    for (const StateBatch& old : state.state_batches)
        for (const StateBatch& batch : write.state_batches)
            if (outranks(old, batch) || outranks(batch, old)) return true;
    return write.start_offset != -1 && write.start_offset < state.start_offset;
}

template <class Result>
CoordinatorLog::OnStored respond_with(const std::function<void(Result)>& reply, Result result) {
    return [reply, result = std::move(result)](ErrorCode error) {
        reply(error == ErrorCode::none ? result : Result{result.partition, error});
    };
}

}  // namespace

ShareShard::ShareShard(ShareShardContext& context, Partition& partition)
    : context_(context),
      log_(context.env, partition, context.config.write_timeout, [this] { log_.expire(); }),
      loader_(context.env.clock(), partition,
              {.on_batch = [this](const BatchView& batch) { load(batch); },
               .on_step = [] {},
               .on_loaded = [this] { prune_timer_.arm(prune_interval); },
               .on_failed = [this] { context_.settle(log_.partition()); }}),
      prune_timer_(context.env.clock(), [this] { prune(); }) {
    loader_.start();
}

void ShareShard::resign() {
    loader_.stop();
    log_.fail(ErrorCode::not_coordinator);
}

void ShareShard::load(const BatchView& batch) {
    Bytes scratch;
    (void)for_each_record(batch, scratch, [&](const RecordView& view) {
        const auto record = view.key ? decode_share_record(*view.key, view.value) : std::nullopt;
        if (!record) return;
        if (mutated(Mutant::share_updates_unread) && record->value && !record->value->is_snapshot)
            return;
        apply(*record, view.offset);
    });
}

void ShareShard::apply(const ShareStateRecord& record, Offset at) {
    if (!record.value) {
        states_.erase(record.key);
        return;
    }
    Stored& stored = states_[record.key];
    stored.highest_leader_epoch = std::max(stored.highest_leader_epoch, record.value->leader_epoch);
    if (record.value->is_snapshot) {
        stored = {*record.value, stored.highest_leader_epoch, 0, at};
    } else {
        merge_update(stored.state, *record.value);
        ++stored.updates;
    }
}

void ShareShard::store(const ShareStateRecord& record, const CoordinatorLog::OnStored& on_stored) {
    const Bytes key = encode_share_key(record);
    const Bytes value = record.value ? encode_share_value(*record.value) : Bytes{};
    BatchBuilder builder({.transactional = false});
    builder.append({.timestamp = context_.env.clock().wall(),
                    .key = key,
                    .value = record.value ? std::optional<BytesView>(value) : std::nullopt});
    if (const auto at = log_.append_batch(builder.finish(), on_stored))
        apply(record, *at);
    else
        on_stored(at.error());
    context_.settle(log_.partition());
}

void ShareShard::update(const ShareKey& key, ShareStateValue change,
                        const CoordinatorLog::OnStored& on_stored) {
    const Stored& stored = states_.at(key);
    change.is_snapshot = false;
    change.snapshot_epoch = stored.state.snapshot_epoch;
    if (stored.updates < context_.config.updates_per_snapshot)
        return store({key, std::move(change)}, on_stored);
    ShareStateValue snapshot = stored.state;
    merge_update(snapshot, change);
    ++snapshot.snapshot_epoch;
    snapshot.create_timestamp = snapshot.write_timestamp = context_.env.clock().wall().value;
    store({key, std::move(snapshot)}, on_stored);
}

ErrorCode ShareShard::validate(const ShareKey& key, bool needs_state, Epochs epochs) const {
    const auto found = states_.find(key);
    if (key.partition < 0 || (needs_state && found == states_.end()))
        return ErrorCode::invalid_request;
    if (needs_state && epochs.leader < 0 && context_.release >= strict_state_release)
        return ErrorCode::invalid_request;
    if (found != states_.end()) {
        // Only Kafka 4.3 lets a reader go without an epoch.
        if ((epochs.leader != -1 || (needs_state && context_.release < Release{4, 3})) &&
            epochs.leader < found->second.highest_leader_epoch)
            return ErrorCode::fenced_leader_epoch;
        if (epochs.state != -1 && epochs.state < found->second.state.state_epoch)
            return ErrorCode::fenced_state_epoch;
    }
    return context_.find_partition(key) ? ErrorCode::none : ErrorCode::unknown_topic_or_partition;
}

void ShareShard::trace_reset(const ShareKey& key, std::int64_t start_offset, bool is_late) const {
    Tracer& tracer = context_.env.tracer();
    if (const auto partition = context_.find_partition(key))
        tracer.emit(trace::ShareReset{tracer.intern(key.group_id), *partition, Offset{start_offset},
                                      is_late});
}

void ShareShard::handle(const ShareKey& key,
                        const InitializeShareGroupStateRequest::Partition& request,
                        const OnShareState<InitializeShareGroupStateRequest>& reply) {
    if (const ErrorCode error = validate(key, false, {.state = request.state_epoch});
        error != ErrorCode::none)
        return reply({key.partition, error});
    const auto old = states_.find(key);
    if (request.start_offset != -1 ||
        (old != states_.end() && old->second.state.start_offset != -1))
        trace_reset(key, request.start_offset, false);
    const std::int64_t now = context_.env.clock().wall().value;
    store({key, ShareStateValue{.snapshot_epoch =
                                    old == states_.end() ? 0 : old->second.state.snapshot_epoch + 1,
                                .state_epoch = request.state_epoch,
                                .start_offset = request.start_offset,
                                .delivery_complete_count = request.start_offset == -1 ? -1 : 0,
                                .create_timestamp = now,
                                .write_timestamp = now}},
          respond_with(reply, {key.partition}));
}

void ShareShard::handle(const ShareKey& key, const ReadShareGroupStateRequest::Partition& request,
                        const OnShareState<ReadShareGroupStateRequest>& reply) {
    if (const ErrorCode error = validate(key, true, {.leader = request.leader_epoch});
        error != ErrorCode::none)
        return reply({key.partition, error});
    const Stored& stored = states_.at(key);
    const ShareStateValue& state = stored.state;
    auto respond = respond_with(reply, {.partition = key.partition,
                                        .state_epoch = state.state_epoch,
                                        .start_offset = state.start_offset,
                                        .state_batches = state.state_batches});
    if (request.leader_epoch <= stored.highest_leader_epoch)
        return log_.when_stored(std::move(respond));
    update(key,
           {.leader_epoch = request.leader_epoch,
            .start_offset = state.start_offset,
            .delivery_complete_count = state.delivery_complete_count},
           respond);
}

void ShareShard::handle(const ShareKey& key, const WriteShareGroupStateRequest::Partition& request,
                        const OnShareState<WriteShareGroupStateRequest>& reply) {
    if (const ErrorCode error = validate(key, true, {request.leader_epoch, request.state_epoch});
        error != ErrorCode::none)
        return reply({key.partition, error});
    const ShareStateValue& state = states_.at(key).state;
    const std::int64_t start = context_.release >= strict_state_release
                                   ? std::max(request.start_offset, state.start_offset)
                                   : request.start_offset;
    ShareStateValue change{.leader_epoch = state.leader_epoch,
                           .start_offset = start,
                           .delivery_complete_count = start == request.start_offset
                                                          ? request.delivery_complete_count
                                                          : state.delivery_complete_count,
                           .state_batches = combine_batches(request.state_batches, start)};
    if (undoes_progress(state, change)) trace_reset(key, start, true);
    update(key, std::move(change), respond_with(reply, {key.partition}));
}

void ShareShard::handle(const ShareKey& key, const DeleteShareGroupStateRequest::Partition&,
                        const OnShareState<DeleteShareGroupStateRequest>& reply) {
    if (const ErrorCode error = validate(key, false, {}); error != ErrorCode::none)
        return reply({key.partition, error});
    if (!states_.contains(key)) return log_.when_stored(respond_with(reply, {key.partition}));
    trace_reset(key, -1, false);
    store({key, std::nullopt}, respond_with(reply, {key.partition}));
}

void ShareShard::handle(const ShareKey& key, const ReadShareGroupStateSummaryRequest::Partition&,
                        const OnShareState<ReadShareGroupStateSummaryRequest>& reply) {
    if (const ErrorCode error = validate(key, false, {}); error != ErrorCode::none)
        return reply({key.partition, error});
    const ShareStateValue state = states_.contains(key) ? states_.at(key).state : ShareStateValue{};
    log_.when_stored(
        respond_with(reply, {.partition = key.partition,
                             .state_epoch = state.state_epoch,
                             .leader_epoch = state.leader_epoch,
                             .start_offset = state.start_offset,
                             .delivery_complete_count = state.delivery_complete_count}));
}

void ShareShard::forget_topic(const Uuid& topic_id) {
    for (auto next = states_.begin(); next != states_.end();) {
        const ShareKey& key = (next++)->first;  // its tombstone erases it
        if (key.topic_id == topic_id) store({key, std::nullopt}, [](ErrorCode) {});
    }
}

/// The topic is neither compacted nor expired. Instead, old snapshots are written again, and the
/// log is deleted up to the oldest one that is still needed.
void ShareShard::prune() {
    prune_timer_.arm(prune_interval);
    Partition& partition = log_.partition();
    Offset needed = partition.log_end_offset();
    bool has_updates = false;
    for (const auto& [key, stored] : states_) {
        // An uncommitted snapshot cannot replace the records before it.
        needed =
            std::min(needed, stored.snapshot_at < partition.high_watermark() ? stored.snapshot_at
                                                                             : Offset{0});
        has_updates |= stored.updates > 0;
    }
    if (!states_.empty() && needed > partition.log_start_offset())
        (void)partition.delete_records(needed);
    const std::int64_t now = context_.env.clock().wall().value;
    for (const auto& [key, stored] : states_) {
        if (!has_updates || milliseconds(now - stored.state.write_timestamp) < prune_interval)
            continue;
        ShareStateValue snapshot = stored.state;
        ++snapshot.snapshot_epoch;
        snapshot.write_timestamp = now;
        store({key, std::move(snapshot)}, [](ErrorCode) {});
    }
    context_.settle(partition);
}

}  // namespace brokerscope::core
