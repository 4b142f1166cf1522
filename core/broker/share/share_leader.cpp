#include "core/broker/share/share_leader.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

/// What a consumer gets for a share coordinator's error (SharePartition.fetchPersisterError).
ErrorCode persister_error(ErrorCode error) {
    switch (error) {
        case ErrorCode::none:
        case ErrorCode::unknown_topic_or_partition: return error;
        case ErrorCode::not_coordinator:
        case ErrorCode::coordinator_not_available:
        case ErrorCode::coordinator_load_in_progress: return ErrorCode::coordinator_not_available;
        case ErrorCode::fenced_leader_epoch:
        case ErrorCode::fenced_state_epoch: return ErrorCode::not_leader_or_follower;
        default: return ErrorCode::unknown_server_error;
    }
}

void watch_locks(const LedSharePartition& led) {
    if (!led.is_active()) return;
    if (const Instant due = led.state->due(); due < led.lock_timer->due())
        led.lock_timer->arm_at(due);
}

struct ShareRead {
    FetchAnswer answer;
    std::vector<ShareLogBatch> batches = {};
    std::vector<std::size_t> positions = {0};  ///< of each batch, and of their end
};

/// Reads little more than the offsets below `needed`. Kafka maps up to fetch.max.bytes, and never
/// copies the rest.
ShareRead read_up_to(Partition& partition, FetchQuestion question, Offset needed) {
    const std::int64_t most = question.max_bytes;
    needed = std::min(needed, question.is_read_committed ? partition.last_stable_offset()
                                                         : partition.high_watermark());
    const bool has_records =
        partition.log_start_offset() <= question.offset && question.offset < needed;
    std::int64_t bytes =
        (has_records ? partition.log().bytes_between(question.offset, needed) : 0) + 16'384;
    for (;; bytes *= 2) {
        question.max_bytes = static_cast<std::int32_t>(std::min(bytes, most));
        ShareRead read{partition.fetch(question)};
        BatchIterator batches(read.answer.records.view());
        while (const auto batch = batches.next()) {
            const auto has_batch = [&](const AbortedTxn& txn) {
                return txn.producer_id == batch->producer_id() &&
                       txn.first_offset <= batch->base_offset() &&
                       batch->base_offset() < txn.last_offset;
            };
            const ShareLogBatch next{
                batch->base_offset().value, batch->next_offset().value,
                batch->is_transactional() && std::ranges::any_of(read.answer.aborted, has_batch)};
            // The offsets of a damaged batch can be anything.
            if (next.end <= next.first ||
                (!read.batches.empty() && next.first < read.batches.back().end))
                break;
            read.batches.push_back(next);
            read.positions.push_back(batches.position());
        }
        if (read.batches.empty() || read.batches.back().end >= needed.value || bytes >= most)
            return read;
        if (partition.log().segment_base(Offset{read.batches.back().end}) > question.offset)
            return read;
    }
}

}  // namespace

ShareLeader::Handle ShareLeader::find(const ShareKey& key) const {
    const auto found = led_.find(key);
    return found == led_.end() ? nullptr : found->second;
}

std::expected<ShareLeader::Handle, ErrorCode> ShareLeader::open(const ShareKey& key) {
    if (Handle known = find(key)) return known;
    Partition* partition = context_.replicas.find(key.topic_id, key.partition);
    if (partition == nullptr || !partition->is_leader())
        return std::unexpected(ErrorCode::not_leader_or_follower);
    const Handle& led = led_[key] = std::make_shared<LedSharePartition>(
        LedSharePartition{key, *partition, partition->leader_epoch()});
    reader_.send(key, {.leader_epoch = led->leader_epoch.value},
                 [this, led](const auto& stored) { on_loaded(led, stored); });
    return led;
}

void ShareLeader::on_loaded(const Handle& led,
                            const ReadShareGroupStateResponse::Partition& stored) {
    if (find(led->key) != led) return;
    Tracer& tracer = context_.env.tracer();
    trace::ShareLoaded loaded{tracer.intern(led->key.group_id),
                              led->partition.trace_name(),
                              Offset{stored.start_offset},
                              led->leader_epoch,
                              {}};
    led->load_error = persister_error(stored.error_code);
    if (led->load_error == ErrorCode::none && stored.start_offset < 0)
        led->load_error = reset_start(*led, loaded);
    if (led->load_error != ErrorCode::none) {
        led_.erase(led->key);
        return;
    }
    led->state_epoch = stored.state_epoch;
    led->state = std::make_unique<SharePartition>(tracer, loaded, stored.state_batches);
    led->lock_timer = std::make_unique<Timer>(context_.env.clock(),
                                              [this, key = led->key] { expire(find(key)); });
    on_available_(led->partition);
}

/// The result is stored only with the first write. Until then, each new leader resets again.
ErrorCode ShareLeader::reset_start(const LedSharePartition& led, trace::ShareLoaded& loaded) const {
    const ShareSettings settings = context_.settings_of(led.key.group_id);
    std::pair reset{"latest", OffsetsQuery::latest};
    if (settings.reset == AutoOffsetReset::earliest) reset = {"earliest", OffsetsQuery::earliest};
    if (settings.reset == AutoOffsetReset::by_duration)
        reset = {"by_duration", OffsetsQuery{std::max<std::int64_t>(
                                    0, context_.env.clock().wall().value -
                                           settings.reset_age.ns / milliseconds(1).ns)}};
    const auto found =
        led.partition.list_offset(led.leader_epoch, reset.second, OffsetsAsker::consumer);
    if (!found) return found.error();
    loaded.start_offset = found->offset;
    loaded.policy = context_.env.tracer().intern(reset.first);
    return found->offset < Offset{0} ? ErrorCode::offset_not_available : ErrorCode::none;
}

void ShareLeader::unload_if(const std::function<bool(const LedSharePartition&)>& matches) {
    Tracer& tracer = context_.env.tracer();
    std::erase_if(led_, [&](const auto& entry) {
        LedSharePartition& led = *entry.second;
        if (!matches(led)) return false;
        if (led.is_active())
            tracer.emit(
                trace::ShareUnloaded{tracer.intern(led.key.group_id), led.partition.trace_name()});
        led.lock_timer.reset();
        return true;
    });
}

std::optional<FetchQuestion> ShareLeader::next_read(LedSharePartition& led,
                                                    const ShareSettings& settings) {
    if (!led.is_active() || !led.partition.is_served()) return std::nullopt;
    led.state->configure(settings);
    const auto offset = led.state->next_offset();
    if (!offset) return std::nullopt;
    return FetchQuestion{.offset = Offset{*offset},
                         .max_bytes = INT32_MAX,
                         .is_read_committed = settings.isolation == IsolationLevel::read_committed};
}

ShareFetchResponse::Partition ShareLeader::acquire(LedSharePartition& led,
                                                   const ShareDemand& demand,
                                                   const FetchQuestion& read) {
    ShareFetchResponse::Partition result{.partition_index = led.key.partition};
    if (demand.max_records <= 0) return result;
    const std::int64_t end =
        std::min(led.state->end_offset(), led.partition.log_end_offset().value);
    const auto [answer, batches, positions] =
        read_up_to(led.partition, read, Offset{end + demand.max_records});
    // A start offset past the end of the log stays, so the group waits until the log has grown.
    if (answer.error == ErrorCode::offset_out_of_range)
        led.state->skip_to(led.partition.log_start_offset().value);
    else
        result.error_code = answer.error;
    if (!batches.empty())
        result.acquired_records = led.state->acquire(demand, batches, context_.env.clock().now());
    if (!result.acquired_records.empty()) {
        const auto first = std::ranges::upper_bound(
            batches, result.acquired_records.front().first_offset, {}, &ShareLogBatch::end);
        const auto last = std::ranges::upper_bound(
            batches, result.acquired_records.back().last_offset, {}, &ShareLogBatch::first);
        const std::size_t from = positions[static_cast<std::size_t>(first - batches.begin())];
        result.records = answer.records.slice(
            from, positions[static_cast<std::size_t>(last - batches.begin())] - from);
        watch_locks(led);
        on_available_(led.partition);
    }
    context_.replicas.settle(led.partition);
    return result;
}

void ShareLeader::acknowledge(const ShareKey& key, const ShareMember& member,
                              std::span<const AcknowledgementBatch> batches,
                              const OnDone& on_done) {
    const Handle led = find(key);
    if (!led) return on_done(ErrorCode::unknown_topic_or_partition);
    if (!led->is_active()) return on_done(ErrorCode::invalid_record_state);
    led->state->configure(context_.settings_of(key.group_id));
    const auto write = led->state->acknowledge(member, batches, context_.env.clock().now());
    if (!write) return on_done(write.error());
    store(led, *write, true, on_done);
    on_available_(led->partition);
}

void ShareLeader::release(const ShareKey& key, const ShareMember& member) {
    if (const Handle led = find(key); led && led->is_active())
        store(led, led->state->release_all(member), true, [](ErrorCode) {});
}

void ShareLeader::expire(const Handle& led) {
    const SharePartition::Write write = led->state->expire(context_.env.clock().now());
    store(led, write, false, [](ErrorCode) {});
    watch_locks(*led);
    if (!write.empty()) on_available_(led->partition);
}

void ShareLeader::store(const Handle& led, const SharePartition::Write& write, bool is_pending,
                        const OnDone& on_done) {
    if (write.empty()) return on_done(ErrorCode::none);
    const auto on_result = [this, led, pending = is_pending ? write : SharePartition::Write{},
                            on_done](const SharePartitionResult& result) {
        const ErrorCode error = persister_error(result.error_code);
        const std::int64_t start = led->state->start_offset();
        // Once the partition has been loaded again, only the new state reports events.
        if (const Handle now = find(led->key); now == led || !now || !now->is_active())
            led->state->complete(pending, error == ErrorCode::none);
        watch_locks(*led);
        // As in Kafka, a release alone does not wake a waiting fetch.
        if (led->state->start_offset() != start) on_available_(led->partition);
        if (!pending.empty() && (error == ErrorCode::not_leader_or_follower ||
                                 error == ErrorCode::unknown_topic_or_partition))
            unload_if([&](const LedSharePartition& other) { return &other == led.get(); });
        on_done(error);
    };
    writer_.send(led->key,
                 {.state_epoch = led->state_epoch,
                  .leader_epoch = led->leader_epoch.value,
                  .start_offset = led->state->start_offset(),
                  .delivery_complete_count = led->state->complete_count(),
                  .state_batches = write},
                 on_result);
}

}  // namespace brokerscope::core
