// The half of the producer that sends (Sender.java, RecordAccumulator.ready and .drain of Kafka).

#include "core/base/mutant.h"
#include "core/producer/producer.h"
#include "core/protocol/partitions/produce.h"
#include "core/protocol/transactions/init_producer_id.h"

#include "core/producer/outcome.h"
#include "core/producer/transaction_manager.h"

#include <algorithm>
#include <iterator>

namespace brokerscope::core {

namespace {

/// Topics go by name up to here, by id from the next version on.
constexpr std::int16_t last_version_with_names = 12;
/// From the next version on, the leader adds the partition to the transaction.
constexpr std::int16_t last_version_that_verifies = 11;

}  // namespace

void Producer::run() {
    const bool ran = rounds_.run([this] {
        run_once();
        check_flushed();
        if (std::exchange(look_again_, false)) unblock();
    });
    if (!ran) return;
    if (wake_at_ != Instant::never() && wake_at_ < wake_.due()) wake_.arm_at(wake_at_);
    if (closing_ && incomplete() == 0 && on_all_closed_) {
        close_timer_.disarm();
        network_.close();
        if (transactions_) transactions_->close();
        std::exchange(on_all_closed_, nullptr)();
    }
}

/// The timer only ever moves to an earlier time, so its reason may be gone. Running then would wake
/// the sender, which changes when it notices a timeout.
void Producer::on_wake_timer() {
    if (wake_at_ <= env_.clock().now()) return run();
    if (wake_at_ != Instant::never()) wake_.arm_at(wake_at_);
}

void Producer::run_once() {
    accumulator_.report_sent();
    accumulator_.forget_idle_queues();
    network_.wake();
    const Instant now = env_.clock().now();
    wake_at_ = Instant::never();
    if (transactions_)
        run_transaction();
    else if (options_.config.enable_idempotence)
        run_idempotence();
    for (const BrokerId node : nodes_with_sendable(now)) {
        const auto to = metadata_.endpoint(node);
        // What else may be sent, now that these are gone, the next round finds out.
        if (is_ready(node, to, now) && drain(node, *to, now)) rounds_.again();
    }
    // Only now: what is too old, and could leave all the same, is given up and on its way
    // (Sender.sendProducerData).
    expire(now);
    for (const Carried& one : std::exchange(unanswered_, {})) complete(one, Verdict{});
}

bool Producer::is_ready(BrokerId node, const std::optional<Endpoint>& to, Instant now) {
    const bool ready = to && network_.ready(*to);
    if (options_.config.partitioner_availability_timeout.ns > 0) {
        Readiness& of = readiness_.try_emplace(node, Readiness{now, now}).first->second;
        of.wanted = now;
        if (ready) of.ready = now;
    }
    return ready;
}

/// Brokers that have not been ready for longer than partitioner.availability.timeout.ms while
/// something waited for them.
std::set<BrokerId> Producer::slow_nodes() const {
    std::set<BrokerId> slow;
    for (const auto& [node, of] : readiness_)
        if (of.wanted - of.ready > options_.config.partitioner_availability_timeout)
            slow.insert(node);
    return slow;
}

void Producer::run_idempotence() {
    if (has_expired_retry_)
        for (PartitionSequence* sequence : accumulator_.sequences())
            idempotence_.resolve(*sequence);
    const ProducerIdAndEpoch before = idempotence_.producer();
    const bool usable = idempotence_.bump_if_asked(accumulator_.sequences());
    if (!usable || !idempotence_.producer().is_valid()) return identify();
    if (idempotence_.producer() != before)
        env_.tracer().emit(
            trace::ProducerIdentified{idempotence_.producer().id, idempotence_.producer().epoch});
}

void Producer::identify() {
    if (identifying_ || identify_again_.armed() || fatal_ != ErrorCode::none) return;
    const auto broker = metadata_.least_loaded();
    if (!broker || !network_.ready(*broker)) return;
    identifying_ = true;
    InitProducerIdRequest request;
    request.transaction_timeout_ms = INT32_MAX;
    network_.send(
        *broker, std::move(request),
        OnAnswer<InitProducerIdResponse>([this](const auto& answer) { on_identified(answer); }));
}

void Producer::on_identified(const Answer<InitProducerIdResponse>& answer) {
    identifying_ = false;
    if (answer && answer->error_code == ErrorCode::none) {
        identify_failures_ = 0;
        const ProducerIdAndEpoch producer{ProducerId{answer->producer_id},
                                          ProducerEpoch{answer->producer_epoch}};
        if (!producer.is_valid()) return fail_all(ErrorCode::unknown_server_error);
        idempotence_.identify(producer, accumulator_.sequences());
        env_.tracer().emit(trace::ProducerIdentified{producer.id, producer.epoch});
    } else if (answer && !is_retriable(answer->error_code)) {
        return fail_all(answer->error_code);
    } else {
        identify_again_.arm(backoff_.after(identify_failures_++, jitter_));
    }
    run();
}

bool Producer::is_sendable(PartitionQueue& queue, LeaderEpoch epoch, Instant now) {
    ProducerBatch& first = *queue.waiting.front();
    if (epoch != no_leader_epoch && epoch != first.leader_epoch) {
        first.leader_epoch = epoch;
        first.attempts_at_leader_change = first.attempts;
    }
    // Another leader than the one that failed: nothing to wait for (KAFKA-15415).
    const bool is_retry = first.attempts > 0;
    const bool leader_changed = is_retry && first.attempts_at_leader_change == first.attempts;
    if (is_retry && !leader_changed && now < first.retry_at) {
        wake_at_ = std::min(wake_at_, first.retry_at);
        return false;
    }
    const Instant lingered = first.created() + options_.config.linger;
    const bool sendable = queue.waiting.size() > 1 || first.is_full() || lingered <= now ||
                          accumulator_.is_short_of_memory() || closing_ ||
                          accumulator_.is_flushing(first);
    if (!sendable) wake_at_ = std::min(wake_at_, lingered);
    return sendable;
}

std::vector<BrokerId> Producer::nodes_with_sendable(Instant now) {
    std::vector<BrokerId> nodes;
    bool leader_is_missing = false;
    for (PartitionQueue* queue : accumulator_.busy_queues()) {
        if (queue->waiting.empty()) continue;
        const LeaderAndEpoch leader = metadata_.leader(queue->topic->name, queue->index);
        if (leader.leader == no_broker) {
            leader_is_missing = true;
            continue;
        }
        if (queue->muted || !is_sendable(*queue, leader.epoch, now)) continue;
        if (std::ranges::find(nodes, leader.leader) == nodes.end()) nodes.push_back(leader.leader);
    }
    if (leader_is_missing) metadata_.request_update();
    if (options_.config.partitioner_adaptive_partitioning_enable)
        accumulator_.weigh_partitions(slow_nodes());
    return nodes;
}

bool Producer::may_take(PartitionQueue& queue, std::size_t room, bool is_first, Instant now) {
    if (queue.muted || queue.waiting.empty()) return false;
    if (transactions_ &&
        (transactions_->is_busy() || !transactions_->include({queue.topic->name, queue.index})))
        return false;
    ProducerBatch& first = *queue.waiting.front();
    const bool leader_changed = first.attempts_at_leader_change == first.attempts;
    if (first.attempts > 0 && !leader_changed && now < first.retry_at) return false;
    if (options_.config.enable_idempotence && !idempotence_.may_send(queue.sequence, first))
        return false;
    return is_first || first.size(queue.topic->compressed_permille) <= room;
}

void Producer::take(PartitionQueue& queue) {
    std::unique_ptr<ProducerBatch> batch = std::move(queue.waiting.front());
    queue.waiting.pop_front();
    if (mutated(Mutant::resent_with_new_sequence) && batch->has_sequence()) {
        idempotence_.forget(queue.sequence, *batch);
        batch->set_producer({}, no_sequence);
    }
    if (options_.config.enable_idempotence && !batch->has_sequence())
        idempotence_.assign(queue.sequence, *batch);
    // What was numbered anew goes out as such: from now on a refusal speaks of these numbers
    // (ProducerBatch.close).
    batch->sequence_was_reset = false;
    if (!batch->is_closed()) {
        batch->close();
        if (options_.config.compression_type != Codec::none) {
            const auto observed =
                static_cast<std::int32_t>(std::uint64_t{batch->size() - batch_header_size} * 1000 /
                                          (batch->uncompressed_size() - batch_header_size));
            queue.topic->compressed_permille =
                next_compression_estimate(queue.topic->compressed_permille, observed);
        }
    }
    ++batch->attempts;
    if (options_.config.max_in_flight_requests_per_connection == 1) queue.muted = true;
    queue.sent.push_back(std::move(batch));
}

bool Producer::drain(BrokerId node, const Endpoint& to, Instant now) {
    const std::vector<PartitionQueue*>& led = accumulator_.led_by(node);
    if (led.empty()) return false;
    // Begin where the last request ended, so that no partition is starved.
    std::size_t& next = drained_upto_[node];
    const std::size_t begin = next % led.size();
    std::size_t room = static_cast<std::size_t>(options_.config.max_request_size);
    std::vector<PartitionQueue*> taken;
    next = begin;
    for (std::size_t i = begin; i < begin + led.size(); ++i) {
        PartitionQueue& queue = *led[i < led.size() ? i : i - led.size()];
        if (!may_take(queue, room, taken.empty(), now)) continue;
        take(queue);
        room -= std::min(room, queue.sent.back()->size());
        taken.push_back(&queue);
    }
    if (taken.empty()) return false;
    send_request(to, taken);
    return true;
}

void Producer::send_request(const Endpoint& to, std::span<PartitionQueue* const> queues) {
    using Topics = ProduceRequest::TopicProduceData;
    ProduceRequest request;
    request.acks = options_.config.acks;
    request.timeout_ms =
        static_cast<std::int32_t>(options_.config.client.request_timeout.ns / 1'000'000);
    SendOptions send;
    send.lent = !options_.fixes.has(Fix::kafka_19012);
    if (transactions_) {
        request.transactional_id = options_.config.transactional_id;
        if (!transactions_->uses_version_2()) send.version_max = last_version_that_verifies;
    }
    std::vector<Carried> carried;
    for (PartitionQueue* queue : queues) {
        const ProducerBatch& batch = *queue->sent.back();
        auto topic = std::ranges::find(request.topic_data, queue->topic->name, &Topics::name);
        if (topic == request.topic_data.end()) {
            const TopicMetadata* known = metadata_.topic(queue->topic->name);
            const Uuid id = known == nullptr ? Uuid{} : known->id;
            if (id.is_zero())
                send.version_max = std::min(send.version_max, last_version_with_names);
            request.topic_data.push_back(Topics{queue->topic->name, id, {}});
            topic = std::prev(request.topic_data.end());
        }
        topic->partition_data.push_back({queue->index, batch.bytes()});
        const Sequence last = batch.has_sequence() ? batch.last_sequence() : no_sequence;
        carried.push_back(Carried{queue, batch.number(), batch.producer(), last});
    }
    std::int32_t correlation_id = 0;
    if (request.acks == 0) {
        correlation_id = network_.send_unanswered(to, request, send);
    } else {
        correlation_id = network_.send(
            to, std::move(request), OnAnswer<ProduceResponse>([this, carried](const auto& answer) {
                on_produced(carried, answer);
            }),
            send);
    }
    const trace::Name name = env_.tracer().intern(to.host);
    for (PartitionQueue* queue : queues) {
        const ProducerBatch& batch = *queue->sent.back();
        env_.tracer().emit(trace::BatchSent{
            queue->name, batch.number(), batch.attempts, name, correlation_id, batch.record_count(),
            static_cast<std::int32_t>(batch.size()), batch.content(), batch.producer().id,
            batch.producer().epoch, batch.base_sequence()});
    }
    // Nobody will answer: what left is taken for done.
    if (options_.config.acks == 0) std::ranges::copy(carried, std::back_inserter(unanswered_));
}

void Producer::on_produced(std::span<const Carried> carried,
                           const Answer<ProduceResponse>& answer) {
    rounds_.hold([&] {
        for (const Carried& one : carried)
            complete(one, answer ? verdict_on(one, *answer) : verdict_on(answer.error()));
    });
    run();
}

/// There was no answer: what became of the request is told by how it failed.
Producer::Verdict Producer::verdict_on(const Failure& failure) {
    Verdict verdict{ErrorCode::unknown_server_error, Offset{-1}, Offset{-1}, failure.sent};
    if (failure.kind == Failure::Kind::disconnected) verdict.error = ErrorCode::network_exception;
    if (failure.kind == Failure::Kind::timed_out) verdict.error = ErrorCode::request_timed_out;
    if (failure.kind == Failure::Kind::unsupported_version)
        verdict.error = ErrorCode::unsupported_version;
    return verdict;
}

Producer::Verdict Producer::verdict_on(const Carried& carried, const ProduceResponse& answer) {
    const bool waits = options_.config.acks == -1;
    Verdict verdict{ErrorCode::unknown_server_error, Offset{-1}, Offset{-1}, true};
    for (const auto& topic : answer.responses) {
        const std::string& name =
            topic.name.empty() ? metadata_.topic_name(topic.topic_id) : topic.name;
        if (name != carried.queue->topic->name) continue;
        for (const auto& told : topic.partition_responses) {
            if (told.index != carried.queue->index) continue;
            verdict =
                Verdict{told.error_code, Offset{told.base_offset}, Offset{told.log_start_offset},
                        !certainly_not_written(told.error_code, waits)};
            metadata_.learn_leader(name, told.index,
                                   {BrokerId{told.current_leader.leader_id},
                                    LeaderEpoch{told.current_leader.leader_epoch}});
        }
    }
    return verdict;
}

}  // namespace brokerscope::core
