#include "core/broker/handlers/produce_handler.h"

#include "core/base/mutant.h"
#include "core/broker/handlers/metadata_queries.h"
#include "core/metadata/identifiers.h"
#include "core/protocol/repeated_partitions.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int16_t acks_none = 0;
constexpr std::int16_t acks_leader = 1;
constexpr std::int16_t acks_all = -1;
constexpr std::int16_t first_version_by_id = 13;
constexpr std::int16_t first_version_with_abortable = 11;
constexpr std::int16_t first_version_that_adds = 12;

std::optional<BatchView> transactional_batch(const ProduceRequest::PartitionProduceData& data) {
    if (!data.records) return std::nullopt;
    const auto batch = BatchView::parse(data.records->view());
    return batch && batch->is_transactional() ? std::optional(*batch) : std::nullopt;
}

bool has_transactional_batch(const ProduceRequest& request) {
    return std::ranges::any_of(request.topic_data, [](const auto& topic) {
        return std::ranges::any_of(topic.partition_data, [](const auto& data) {
            return transactional_batch(data).has_value();
        });
    });
}

/// Producers do not expect a coordinator's errors here, so they get one that they retry.
AppendAnswer failed_verification(ErrorCode error, std::int16_t version) {
    switch (error) {
        case ErrorCode::invalid_txn_state:
            return {.error = error, .reason = "The partition was not added to the transaction"};
        case ErrorCode::concurrent_transactions:
            if (version >= first_version_that_adds) return {.error = error};
            [[fallthrough]];
        case ErrorCode::network_exception:
        case ErrorCode::coordinator_load_in_progress:
        case ErrorCode::coordinator_not_available:
        case ErrorCode::not_coordinator:
            return {.error = ErrorCode::not_enough_replicas,
                    .reason = "The transaction coordinator could not verify the partition"};
        default: return {.error = error};
    }
}

/// Kafka omits the log start offset for the errors that it expects
/// (ReplicaManager.appendToLocalLog).
bool reports_log_start(const AppendAnswer& appended) {
    switch (appended.error) {
        case ErrorCode::unknown_topic_or_partition:
        case ErrorCode::not_leader_or_follower:
        case ErrorCode::message_too_large:
        case ErrorCode::record_list_too_large:
        case ErrorCode::corrupt_message:
        case ErrorCode::kafka_storage_error:
        case ErrorCode::invalid_topic: return false;
        default: return !appended.is_malformed;
    }
}

}  // namespace

ProduceHandler::ProduceHandler(Env& env, ReplicaManager& replicas, const MetadataImage& image,
                               Responder& responder)
    : env_(env),
      replicas_(replicas),
      image_(image),
      responder_(responder),
      deadline_(env.clock(), [this] { on_deadline(); }) {}

void ProduceHandler::handle(const Request& request) {
    auto body = responder_.read<ProduceRequest>(request);
    if (!body) return;
    drop_repeated_partitions(*body);
    const bool is_transactional = has_transactional_batch(*body);
    if (is_transactional && (!body->transactional_id || verifier_ == nullptr))
        return refuse_all(request.id, *body, ErrorCode::transactional_id_authorization_failed);
    if (body->acks != acks_none && body->acks != acks_leader && body->acks != acks_all)
        return refuse_all(request.id, *body, ErrorCode::invalid_required_acks);
    if (is_transactional)
        verify(request.id, *std::move(body));
    else
        append_all(request.id, *body, {});
}

void ProduceHandler::verify(const RequestId& id, ProduceRequest request) {
    using Protocol = TransactionVerifier::Protocol;
    TransactionVerifier::Verification verification{
        .transactional_id = request.transactional_id.value_or(""),
        .producer_id = no_producer_id,
        .protocol = id.version >= first_version_that_adds        ? Protocol::add
                    : id.version >= first_version_with_abortable ? Protocol::verify_abortable
                                                                 : Protocol::verify,
        .retries = id.version >= first_version_that_adds};
    for (const auto& topic : request.topic_data)
        for (const Data& data : topic.partition_data) {
            const auto batch = transactional_batch(data);
            Partition* partition = find(id, topic, data.index);
            if (!batch || !batch->is_idempotent() || partition == nullptr) continue;
            if (!verification.appends.empty() &&
                (batch->producer_id() != verification.producer_id ||
                 batch->producer_epoch() != verification.producer_epoch))
                return refuse_all(id, request, ErrorCode::invalid_producer_id_mapping);
            verification.producer_id = batch->producer_id();
            verification.producer_epoch = batch->producer_epoch();
            verification.appends.push_back({partition, batch->base_sequence()});
        }
    verification.on_done = [this, id, request = std::move(request)](const Verified& verified) {
        append_all(id, request, verified);
    };
    verifier_->verify(std::move(verification));
}

void ProduceHandler::append_all(const RequestId& id, const ProduceRequest& request,
                                const Verified& verified) {
    Parked parked{.request = id};
    bool failed = false;
    parked.response.responses.reserve(request.topic_data.size());
    for (const auto& topic : request.topic_data) {
        auto& answered = parked.response.responses.emplace_back();
        answered.name = topic.name;
        answered.topic_id = topic.topic_id;
        answered.partition_responses.reserve(topic.partition_data.size());
        for (const Data& data : topic.partition_data) {
            Waiting waiting{.topic = parked.response.responses.size() - 1,
                            .partition = answered.partition_responses.size()};
            Outcome outcome = append(id, request, topic, data, verified, parked.response, waiting);
            const bool ok = outcome.error_code == ErrorCode::none;
            failed |= !ok;
            if (ok && request.acks == acks_all) parked.waiting.push_back(waiting);
            answered.partition_responses.push_back(std::move(outcome));
        }
    }
    if (request.acks == acks_none) {
        if (failed)
            responder_.close(id);
        else
            responder_.finish(id);
        return;
    }
    if (is_complete(parked)) {
        answer(parked.request, parked.response);
        return;
    }
    env_.tracer().emit(trace::RequestParked{
        .client = id.client, .api = ApiKey::produce, .correlation_id = id.correlation_id});
    std::vector<PartitionSlot> slots;
    for (const Waiting& waiting : parked.waiting) slots.push_back(waiting.slot);
    const Duration patience = milliseconds(std::max(request.timeout_ms, 0));
    parked_.park(std::move(parked), std::move(slots), env_.clock().now() + patience);
    rearm();
}

Partition* ProduceHandler::find(const RequestId& id, const ProduceRequest::TopicProduceData& topic,
                                std::int32_t index) {
    if (mutated(Mutant::wrong_partition)) index = 0;
    return id.version >= first_version_by_id ? replicas_.find(topic.topic_id, index)
                                             : replicas_.find(topic.name, index);
}

ProduceHandler::Outcome ProduceHandler::append(const RequestId& id, const ProduceRequest& request,
                                               const ProduceRequest::TopicProduceData& topic,
                                               const Data& data, const Verified& verified,
                                               ProduceResponse& response, Waiting& waiting) {
    Outcome outcome{.index = data.index, .base_offset = -1};
    const bool by_id = id.version >= first_version_by_id;
    const TopicImage* known =
        by_id ? image_.find_topic(topic.topic_id) : image_.find_topic(topic.name);
    const bool exists =
        known != nullptr && data.index >= 0 && std::cmp_less(data.index, known->partitions.size());
    Partition* partition = find(id, topic, data.index);
    const auto verification =
        std::ranges::find(verified, partition, &TransactionVerifier::Append::partition);
    const bool is_unverified =
        verification != verified.end() && verification->error != ErrorCode::none;
    AppendAnswer appended;
    if (is_unverified)
        appended = failed_verification(verification->error, id.version);
    else if (known != nullptr && is_internal_topic(known->name))
        appended.error = ErrorCode::invalid_topic;  // only their coordinators write there
    else if (partition != nullptr)
        appended = partition->append_as_leader(
            {.records = data.records ? data.records->view() : BytesView{},
             .acks = request.acks,
             .produce_version = id.version,
             .proof = verification == verified.end() ? TransactionProof{} : verification->proof});
    else if (exists)
        appended.error = ErrorCode::not_leader_or_follower;
    else
        appended.error = known == nullptr && by_id ? ErrorCode::unknown_topic_id
                                                   : ErrorCode::unknown_topic_or_partition;
    outcome.error_code = appended.error;
    if (partition != nullptr && !is_unverified && reports_log_start(appended))
        outcome.log_start_offset = partition->log_start_offset().value;
    if (appended.error == ErrorCode::none) {
        outcome.base_offset = appended.base_offset.value;
        outcome.log_append_time_ms = appended.append_time.value;
        waiting.slot = partition->slot();
        waiting.required = appended.required;
    } else {
        for (const InvalidRecord& record : appended.invalid_records)
            outcome.record_errors.push_back({record.index, std::string(record.reason)});
        // Only invalid records (LogAppendResult.errorMessage) and unreadable requests come with a
        // message.
        const bool is_unreadable =
            appended.is_malformed && appended.error == ErrorCode::corrupt_message;
        if (is_unreadable || !outcome.record_errors.empty() ||
            (is_unverified && !appended.reason.empty()))
            outcome.error_message = std::string(appended.reason);
        if (exists)
            tell_leader(image_, known->partitions[static_cast<std::size_t>(data.index)],
                        id.listener, response, outcome);
    }
    if (known != nullptr)
        env_.tracer().emit(trace::ProduceHandled{
            .partition = partition != nullptr
                             ? partition->trace_name()
                             : trace::Partition{env_.tracer().intern(known->name), data.index},
            .client = id.client,
            .correlation_id = id.correlation_id,
            .base_offset = appended.base_offset,
            .count = appended.count,
            .duplicate = appended.duplicate,
            .error = appended.error});
    if (partition != nullptr) replicas_.settle(*partition);
    return outcome;
}

void ProduceHandler::refuse_all(const RequestId& id, const ProduceRequest& request,
                                ErrorCode error) {
    if (request.acks == acks_none) return responder_.close(id);
    ProduceResponse response;
    for (const auto& topic : request.topic_data) {
        auto& answered = response.responses.emplace_back();
        answered.name = topic.name;
        answered.topic_id = topic.topic_id;
        for (const Data& data : topic.partition_data)
            answered.partition_responses.push_back(
                {.index = data.index, .error_code = error, .base_offset = -1});
    }
    answer(id, response);
}

bool ProduceHandler::is_complete(Parked& parked) {
    bool complete = true;
    for (Waiting& waiting : parked.waiting) {
        if (waiting.done) continue;
        const AckStatus status = replicas_.at(waiting.slot).ack_status(waiting.required);
        waiting.done = status.done;
        complete &= status.done;
        if (!status.done || status.error == ErrorCode::none) continue;
        // The records are in the log, and the answer goes on saying where.
        parked.response.responses[waiting.topic].partition_responses[waiting.partition].error_code =
            status.error;
    }
    return complete;
}

void ProduceHandler::check(Partition& partition) {
    parked_.check(
        partition.slot(), [this](Parked& parked) { return is_complete(parked); },
        [this](Parked&& parked) { answer(parked.request, parked.response); });
}

void ProduceHandler::on_deadline() {
    parked_.expire(env_.clock().now(), [this](Parked&& parked) {
        for (const Waiting& waiting : parked.waiting) {
            if (waiting.done) continue;
            parked.response.responses[waiting.topic]
                .partition_responses[waiting.partition]
                .error_code = ErrorCode::request_timed_out;
        }
        answer(parked.request, parked.response);
    });
    rearm();
}

void ProduceHandler::rearm() {
    // A timer that rings too early costs less than setting it anew for every request.
    if (parked_.next_deadline() < deadline_.due()) deadline_.arm_at(parked_.next_deadline());
}

void ProduceHandler::answer(const RequestId& id, const ProduceResponse& response) {
    for (const auto& topic : response.responses) {
        const TopicImage* known = id.version >= first_version_by_id
                                      ? image_.find_topic(topic.topic_id)
                                      : image_.find_topic(topic.name);
        if (known == nullptr) continue;
        const trace::Name name = env_.tracer().intern(known->name);
        for (const Outcome& outcome : topic.partition_responses)
            env_.tracer().emit(trace::ProduceAnswered{.partition = {name, outcome.index},
                                                      .client = id.client,
                                                      .correlation_id = id.correlation_id,
                                                      .error = outcome.error_code,
                                                      .base_offset = Offset{outcome.base_offset}});
    }
    responder_.answer(id, response);
}

}  // namespace brokerscope::core
