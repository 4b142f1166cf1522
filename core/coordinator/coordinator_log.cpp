#include "core/coordinator/coordinator_log.h"

#include "core/base/assert.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// Written here is enough for the coordinator to act by; `wait` waits for the others. So an ISR
/// below min.insync.replicas refuses nothing: the record stands in the log and is committed when
/// the ISR has recovered, whatever the client was told meanwhile (CoordinatorPartitionWriter).
constexpr std::int16_t acks_leader = 1;
constexpr std::int16_t acks_all = -1;
/// As if a client of today had sent the batch.
constexpr std::int16_t produce_version = 12;

}  // namespace

ErrorCode coordinator_error(ErrorCode error) {
    switch (error) {
        case ErrorCode::unknown_topic_or_partition:
        case ErrorCode::not_enough_replicas:
        case ErrorCode::request_timed_out: return ErrorCode::coordinator_not_available;
        case ErrorCode::not_leader_or_follower:
        case ErrorCode::kafka_storage_error: return ErrorCode::not_coordinator;
        case ErrorCode::message_too_large:
        case ErrorCode::record_list_too_large: return ErrorCode::unknown_server_error;
        default: return error;
    }
}

CoordinatorLog::CoordinatorLog(Env& env, Partition& partition, Duration timeout,
                               std::function<void()> on_deadline)
    : env_(env),
      partition_(partition),
      timeout_(timeout),
      end_(partition.log_end_offset()),
      deadline_(env.clock(), std::move(on_deadline)) {}

std::expected<Offset, ErrorCode> CoordinatorLog::append_batch(BytesView batch, OnStored on_stored,
                                                              const CoordinatorAppend& how) {
    AppendQuestion question{.records = batch,
                            .acks = how.needs_min_isr ? acks_all : acks_leader,
                            .produce_version = produce_version,
                            .proof = how.proof};
    question.proof.is_coordinator = true;
    return await(partition_.append_as_leader(question), std::move(on_stored),
                 how.timeout.value_or(timeout_));
}

std::expected<Offset, ErrorCode> CoordinatorLog::append_marker(const TxnMarker& marker,
                                                               std::int16_t transaction_version,
                                                               OnStored on_stored) {
    return await(partition_.append_marker(marker, transaction_version, acks_leader),
                 std::move(on_stored), timeout_);
}

std::expected<Offset, ErrorCode> CoordinatorLog::await(const AppendAnswer& appended,
                                                       OnStored on_stored, Duration timeout) {
    // A failed append is news too: it takes the log directory offline.
    appended_ = true;
    if (appended.error != ErrorCode::none)
        return std::unexpected(coordinator_error(appended.error));
    ASSERT(appended.required > appended.base_offset, "the batch is in the log");
    end_ = appended.required;
    wait(std::move(on_stored), timeout);
    return appended.base_offset;
}

void CoordinatorLog::when_stored(OnStored on_stored) {
    if (partition_.high_watermark() >= end_)
        on_stored(ErrorCode::none);
    else
        wait(std::move(on_stored), timeout_);
}

void CoordinatorLog::wait(OnStored on_stored, Duration timeout) {
    const Instant deadline = env_.clock().now() + timeout;
    waiting_.push_back({end_, deadline, std::move(on_stored)});
    if (deadline < deadline_.due()) deadline_.arm_at(deadline);
}

void CoordinatorLog::check() {
    while (!waiting_.empty() && waiting_.front().required <= partition_.high_watermark()) {
        const OnStored on_stored = std::move(waiting_.front().on_stored);
        waiting_.pop_front();
        on_stored(ErrorCode::none);
    }
}

void CoordinatorLog::expire() {
    const Instant now = env_.clock().now();
    const auto earliest = [this] {
        return std::ranges::min_element(waiting_, {}, &Waiting::deadline);
    };
    for (auto due = earliest(); due != waiting_.end() && due->deadline <= now; due = earliest()) {
        const OnStored on_stored = std::move(due->on_stored);
        waiting_.erase(due);
        on_stored(coordinator_error(ErrorCode::request_timed_out));
    }
    if (!waiting_.empty() && earliest()->deadline < deadline_.due())
        deadline_.arm_at(earliest()->deadline);
}

void CoordinatorLog::fail(ErrorCode error) {
    deadline_.disarm();
    for (Waiting& waiting : std::exchange(waiting_, {})) waiting.on_stored(error);
}

}  // namespace brokerscope::core
