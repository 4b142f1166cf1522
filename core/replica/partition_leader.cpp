// What a leader does for clients and followers: append, acknowledge, read.
#include "core/base/assert.h"
#include "core/base/coordinator_acks.h"
#include "core/base/mutant.h"
#include "core/record/record.h"
#include "core/replica/partition.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int16_t acks_all = -1;

std::string_view reason_of(LogError error) { return to_string(error); }

/// The epoch that the asker believes in: who follows another one than ours must learn of ours first
/// (KIP-320).
LeaderEpoch epoch_of(const FetchQuestion& question) {
    return mutated(Mutant::fetch_unfenced) ? no_leader_epoch : question.current_leader_epoch;
}

/// A frame of a process that is no more, overtaken by its successor's (KIP-903).
bool is_from_earlier_process(const FetchQuestion& question, const FollowerProgress& follower) {
    return question.replica_epoch.value >= 0 && question.replica_epoch < follower.broker_epoch;
}

}  // namespace

AppendAnswer Partition::refuse(const AppendQuestion& question, ErrorCode error,
                               std::string_view reason) {
    trace::BatchRejected event{.partition = trace_name_, .error = error};
    if (const auto batch = BatchView::parse(question.records)) {
        event.count = batch->record_count();
        event.producer_id = batch->producer_id();
        event.base_sequence = batch->base_sequence();
    } else {
        event.producer_id = no_producer_id;
        event.base_sequence = no_sequence;
    }
    context_.env.tracer().emit(event);
    return {.error = error, .reason = reason, .count = event.count};
}

AppendAnswer Partition::append_as_leader(const AppendQuestion& question) {
    if (!is_served()) return {.error = gone_, .reason = "the partition is offline here"};
    if (!is_leader())
        return {.error = ErrorCode::not_leader_or_follower,
                .reason = "this broker does not lead the partition"};
    const bool needs_min_isr =
        question.acks == acks_all ||
        (question.proof.is_coordinator && coordinators_need_min_isr(context_.fixes));
    if (needs_min_isr && std::cmp_less(isr_.committed().size(), effective_min_isr()))
        return refuse(question, ErrorCode::not_enough_replicas,
                      "fewer replicas in sync than min.insync.replicas");
    const auto batch = validate_client_append(question.records,
                                              {.produce_version = question.produce_version,
                                               .topic = log_.config(),
                                               .now = context_.env.clock().wall()},
                                              scratch_);
    if (!batch) {
        AppendAnswer refused = refuse(question, batch.error().error, batch.error().reason);
        refused.invalid_records = batch.error().records;
        refused.is_malformed = batch.error().is_malformed;
        return refused;
    }

    if (mutated(Mutant::append_lost))
        return {.base_offset = log_end_offset(), .count = batch->view().record_count()};
    const auto appended = log_.append_as_leader(*batch, leader_epoch_, question.proof);
    if (!appended)
        return refuse(question, storage_error(appended.error()), reason_of(appended.error()));
    ASSERT(appended->last_offset < log_end_offset());
    if (!appended->duplicate) {
        news_.appended = true;
        advance_hw();
        count_append();
    } else {
        // Partition.appendRecordsToLeader does so after every append.
        advance_hw();
    }
    // A duplicate waits as its first copy does: that it is in our log does not mean it is
    // committed.
    return {.base_offset = appended->base_offset,
            .count = batch->view().record_count(),
            .duplicate = appended->duplicate,
            .append_time = appended->append_time,
            .required = appended->last_offset + 1};
}

AppendAnswer Partition::append_marker(const TxnMarker& marker, std::int16_t transaction_version,
                                      std::int16_t acks) {
    if (const ErrorCode error = check_epoch(no_leader_epoch); error != ErrorCode::none)
        return {.error = error};
    if (acks == acks_all && std::cmp_less(isr_.committed().size(), effective_min_isr()))
        return {.error = ErrorCode::not_enough_replicas};
    MarkerRule rule = MarkerRule::not_lower;
    if (transaction_version >= 2 && context_.fixes.has(Fix::kip_1228))
        rule =
            context_.fixes.has(Fix::kafka_19999) ? MarkerRule::higher_if_open : MarkerRule::higher;
    const auto appended = log_.append_marker(marker, rule, leader_epoch_);
    if (!appended) return {.error = storage_error(appended.error())};
    news_.appended = true;
    advance_hw();
    count_append();
    return {
        .base_offset = appended->base_offset, .count = 1, .required = appended->last_offset + 1};
}

std::expected<std::uint64_t, ErrorCode> Partition::start_verification(ProducerId id,
                                                                      ProducerEpoch epoch,
                                                                      Sequence sequence,
                                                                      bool bumps_epoch) {
    if (const ErrorCode error = check_epoch(no_leader_epoch); error != ErrorCode::none)
        return std::unexpected(error);
    const auto guard = log_.start_verification(id, epoch, sequence, bumps_epoch);
    if (!guard) return std::unexpected(to_error_code(guard.error()));
    return *guard;
}

/// The asker may read what is below it.
Offset Partition::end_for(const FetchQuestion& question) const {
    if (question.is_from_follower()) return log_end_offset();
    return question.is_read_committed ? last_stable_offset() : hw_;
}

AckStatus Partition::ack_status(Offset required) const {
    if (!is_served()) return {.done = true, .error = gone_};
    if (!is_leader()) return {.done = true, .error = ErrorCode::not_leader_or_follower};
    if (mutated(Mutant::acks_all_as_one)) return {.done = true};
    if (hw_ < required) return {};
    // The ISR may have shrunk since the append: the records are in the log, but on fewer replicas
    // than were asked for.
    const bool enough = std::cmp_greater_equal(isr_.maximal_size(), effective_min_isr());
    return {.done = true,
            .error = enough ? ErrorCode::none : ErrorCode::not_enough_replicas_after_append};
}

std::optional<FetchAnswer> Partition::check_divergence(const FetchQuestion& question) const {
    if (question.last_fetched_epoch == no_leader_epoch) return std::nullopt;
    if (mutated(Mutant::fetch_ignores_epochs)) return std::nullopt;
    const EpochEnd end =
        log_.epochs().end_offset_for(question.last_fetched_epoch, log_end_offset());
    if (!end.is_known() || question.offset < log_start_offset())
        return FetchAnswer{.error = ErrorCode::offset_out_of_range};
    const bool has_epoch =
        end.epoch >= question.last_fetched_epoch || !context_.fixes.has(Fix::kip_279);
    if (has_epoch && end.end >= question.offset) return std::nullopt;
    return FetchAnswer{.hw = hw_,
                       .log_start_offset = log_start_offset(),
                       .diverging = end,
                       .lso = last_stable_offset()};
}

FetchAnswer Partition::fetch(const FetchQuestion& question, bool peek) {
    if (const ErrorCode error = check_epoch(epoch_of(question), question.needs_leader);
        error != ErrorCode::none)
        return {.error = error};
    FollowerProgress* follower = nullptr;
    if (question.is_from_follower()) {
        follower = find_follower(question.replica);
        // The epoch matches, so it is we who do not know yet that it is a replica.
        if (follower == nullptr)
            return {.error = question.current_leader_epoch != no_leader_epoch
                                 ? ErrorCode::unknown_leader_epoch
                                 : ErrorCode::not_leader_or_follower};
        if (is_from_earlier_process(question, *follower))
            return {.error = ErrorCode::not_leader_or_follower};
    }
    if (auto diverging = check_divergence(question)) return *std::move(diverging);
    if (question.offset < log_start_offset() || question.offset > log_end_offset())
        return {.error = ErrorCode::offset_out_of_range};

    FetchAnswer answer{
        .hw = hw_, .log_start_offset = log_start_offset(), .lso = last_stable_offset()};
    const Offset end = end_for(question);
    if (question.offset < end && !question.is_throttled &&
        (question.max_bytes > 0 || question.at_least_one_batch)) {
        const ReadRequest request{.start = question.offset,
                                  .max_bytes = question.max_bytes,
                                  .end = end,
                                  .min_one = question.at_least_one_batch,
                                  .may_cut = true};
        auto read = follower != nullptr ? log_.read(request) : read_for_consumer(request);
        if (!read) return {.error = storage_error(read.error())};
        answer.records = std::move(read->bytes);
        if (question.is_read_committed)
            answer.aborted = log_.aborted_between(question.offset, read->next_offset);
    }
    if (follower != nullptr && !peek) record_fetch(question, *follower, context_.env.clock().now());
    return answer;
}

/// Compaction leaves an empty batch at the end of a segment, so that recovery can tell a cleaned
/// segment from a torn one. Kafka's Cleaner drops these, and some clients fail on a response that
/// has nothing else, so the read continues after them.
std::expected<ReadResult, LogError> Partition::read_for_consumer(ReadRequest request) {
    const auto has_records = [](BytesView bytes) {
        BatchIterator batches(bytes);
        while (const auto batch = batches.next())
            if (batch->record_count() != 0) return true;
        return false;
    };
    auto read = log_.read(request);
    while (read && read->next_offset > request.start && read->next_offset < request.end &&
           !has_records(read->bytes.view())) {
        request.start = read->next_offset;
        read = log_.read(request);
    }
    return read;
}

bool Partition::fetch_at_end(const FetchQuestion& question, bool peek, Instant now) {
    if (!question.is_from_follower()) return true;
    FollowerProgress* follower = find_follower(question.replica);
    if (follower == nullptr || is_from_earlier_process(question, *follower)) return false;
    if (!peek) record_fetch(question, *follower, now);
    return true;
}

std::expected<ReadResult, ErrorCode> Partition::read_own(Offset from, std::int64_t max_bytes) {
    ASSERT(is_leader());
    auto read = log_.read(
        {.start = from, .max_bytes = max_bytes, .end = log_end_offset(), .min_one = true});
    if (!read) return std::unexpected(storage_error(read.error()));
    return *std::move(read);
}

FetchProspect Partition::prospect(const FetchQuestion& question) const {
    if (check_epoch(epoch_of(question), question.needs_leader) != ErrorCode::none)
        return {.complete = true};
    if (check_divergence(question)) return {.complete = true};
    if (question.offset < log_start_offset() || question.offset > log_end_offset())
        return {.complete = true};
    const Offset end = end_for(question);
    if (question.offset >= end || question.is_throttled) return {};
    // Nobody waits for more at the end of a segment that is full (DelayedFetch.tryComplete).
    if (question.segment.value >= 0 && log_.segment_base(end - 1) > question.segment)
        return {.complete = true};
    return {.bytes = std::min<std::int64_t>(log_.bytes_between(question.offset, end),
                                            question.max_bytes)};
}

void Partition::park(FetchQuestion& question) const {
    if (question.offset < log_start_offset() || question.offset > log_end_offset()) return;
    question.segment = log_.segment_base(question.offset);
}

std::expected<EpochEnd, ErrorCode> Partition::end_offset_for(LeaderEpoch current_epoch,
                                                             LeaderEpoch epoch) const {
    if (const ErrorCode error = check_epoch(current_epoch); error != ErrorCode::none)
        return std::unexpected(error);
    return log_.epochs().end_offset_for(epoch, log_end_offset());
}

std::expected<Offset, ErrorCode> Partition::latest_offset(LeaderEpoch current_epoch,
                                                          bool from_follower) const {
    if (const ErrorCode error = check_epoch(current_epoch); error != ErrorCode::none)
        return std::unexpected(error);
    if (from_follower) return log_end_offset();
    if (hw_ < epoch_start_ && context_.fixes.has(Fix::kip_207))
        return std::unexpected(ErrorCode::offset_not_available);
    return hw_;
}

std::expected<Offset, ErrorCode> Partition::earliest_offset(LeaderEpoch current_epoch) const {
    if (const ErrorCode error = check_epoch(current_epoch); error != ErrorCode::none)
        return std::unexpected(error);
    return log_start_offset();
}

std::expected<TimedOffset, ErrorCode> Partition::list_offset(LeaderEpoch current_epoch,
                                                             OffsetsQuery query,
                                                             OffsetsAsker asker) {
    const ErrorCode error = check_epoch(current_epoch, asker != OffsetsAsker::debugger);
    if (error != ErrorCode::none) return std::unexpected(error);
    if (query == OffsetsQuery::earliest || query == OffsetsQuery::earliest_local)
        return TimedOffset{.offset = log_start_offset()};
    const bool is_consumer =
        asker == OffsetsAsker::consumer || asker == OffsetsAsker::read_committed;
    const Offset end = !is_consumer                      ? log_end_offset()
                       : asker == OffsetsAsker::consumer ? hw_
                                                         : last_stable_offset();
    const bool is_of_tiers =
        query == OffsetsQuery::latest_tiered || query == OffsetsQuery::earliest_pending_upload;
    if (query != OffsetsQuery::latest && !is_of_tiers) {
        const auto found = query == OffsetsQuery::max_timestamp
                               ? log_.find_latest_time()
                               : log_.find_time(WallTime{std::to_underlying(query)});
        if (!found) return std::unexpected(storage_error(found.error()));
        if (const std::optional<TimedOffset>& record = *found; record && record->offset < end)
            return *record;
    }
    // Until our watermark reaches the start of our epoch it may be behind what an earlier leader
    // has shown: an end that seems to move backwards (KIP-207).
    if (is_consumer && hw_ < epoch_start_ && context_.fixes.has(Fix::kip_207))
        return std::unexpected(ErrorCode::offset_not_available);
    return query == OffsetsQuery::latest ? TimedOffset{.offset = end} : TimedOffset{};
}

std::expected<Offset, ErrorCode> Partition::delete_records(Offset before) {
    if (!is_leader()) return std::unexpected(check_epoch(no_leader_epoch));
    if (log_.config().compacted && !log_.config().deletes)
        return std::unexpected(ErrorCode::policy_violation);
    if (before == Offset{-1}) before = hw_;
    if (before < Offset{} || before > hw_) return std::unexpected(ErrorCode::offset_out_of_range);
    const Offset start = log_start_offset();
    if (const auto moved = log_.advance_start(before, trace::StartMove::request); !moved)
        return std::unexpected(storage_error(moved.error()));
    news_.start_advanced |= log_start_offset() > start;
    report_lso();
    return before;
}

std::optional<Offset> Partition::low_watermark() const {
    if (!is_leader()) return std::nullopt;
    Offset lowest = log_start_offset();
    for (const FollowerProgress& follower : followers_)
        if (context_.membership.eligibility(follower.id).is_alive)
            lowest = std::min(lowest, follower.log_start_offset);
    return lowest;
}

}  // namespace brokerscope::core
