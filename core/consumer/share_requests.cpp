// A share consumer's sessions: what it sends to the leaders, and what it does with the responses.
#include "core/consumer/share_consumer.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// A broker needs ascending batches. Of two acknowledgments for an offset, the later one counts.
std::vector<AcknowledgementBatch> in_offset_order(
    const std::vector<AcknowledgementBatch>& batches) {
    if (batches.size() == 1) return batches;
    std::map<std::int64_t, std::int8_t> types;
    for (const AcknowledgementBatch& batch : batches)
        for (std::int64_t offset = batch.first_offset; offset <= batch.last_offset; ++offset)
            types[offset] = batch.acknowledge_types.front();
    std::vector<AcknowledgementBatch> ordered;
    for (const auto& [offset, type] : types) {
        if (ordered.empty() || ordered.back().last_offset + 1 != offset ||
            ordered.back().acknowledge_types.front() != type)
            ordered.push_back({offset, offset, {type}});
        ordered.back().last_offset = offset;
    }
    return ordered;
}

}  // namespace

std::map<BrokerId, std::set<ShareConsumer::PartitionId>> ShareConsumer::partitions_by_leader() {
    std::map<BrokerId, std::set<PartitionId>> wanted;
    for (const auto& [topic, numbers] : member_.assignment())
        for (const std::int32_t number : numbers) {
            const BrokerId leader = metadata_.leader(metadata_.topic_name(topic), number).leader;
            const auto endpoint = metadata_.endpoint(leader);
            if (!endpoint)
                metadata_.request_update();
            else if (network_.ready(*endpoint))
                wanted[leader].emplace(topic, number);
        }
    return wanted;
}

void ShareConsumer::send_requests() {
    std::map<BrokerId, std::set<PartitionId>> wanted;
    if (is_polling_ && buffered_.empty()) wanted = partitions_by_leader();
    for (const auto& [broker, partitions] : wanted) sessions_.try_emplace(broker);
    auto turn = wanted.upper_bound(acquiring_at_);
    if (turn == wanted.end()) turn = wanted.begin();

    for (auto& [broker, session] : sessions_) {
        if (session.is_busy) continue;
        const auto to = metadata_.endpoint(broker);
        if (!to) session.epoch = share_opening_epoch;
        const bool is_open = session.epoch != share_opening_epoch;
        if (!is_open) drop(session.unsent, ErrorCode::share_session_not_found);
        if (!to) continue;
        if (session.not_before > env_.clock().now()) {
            if (session.not_before < wake_timer_.due()) wake_timer_.arm_at(session.not_before);
            continue;
        }
        const bool fetches =
            wanted.contains(broker) && (options_.config.acquire_mode != AcquireMode::record_limit ||
                                        (!is_acquiring_ && turn->first == broker));
        if (on_closed_ ? is_open
                       : !session.unsent.empty() &&
                             (session.must_acknowledge || (is_polling_ && !fetches)))
            send_acknowledge(broker, *to);
        else if (fetches)
            send_fetch(broker, *to, wanted.at(broker));
    }
}

void ShareConsumer::drop(Acknowledgments& acknowledgments, ErrorCode error) {
    Tracer& tracer = env_.tracer();
    for (const auto& [id, batches] : std::exchange(acknowledgments, {})) {
        const std::string& topic = metadata_.topic_name(id.first);
        if (topic.empty()) continue;
        for (const auto& [first, last, types] : in_offset_order(batches))
            tracer.emit(trace::ShareAckFailed{tracer.intern(options_.config.group_id),
                                              {tracer.intern(topic), id.second},
                                              Offset{first},
                                              last - first + 1,
                                              tracer.intern(options_.client_id),
                                              error});
    }
}

void ShareConsumer::back_off(Session& session) {
    session.not_before = env_.clock().now() + options_.config.client.retry_backoff;
}

template <class Body>
void ShareConsumer::send(BrokerId broker, const Endpoint& to, Body body) {
    Session& session = sessions_.at(broker);
    body.group_id = options_.config.group_id;
    body.member_id = member_.id();
    const bool closes = static_cast<bool>(on_closed_);
    body.share_session_epoch = closes ? share_closing_epoch : session.epoch;
    session.sent = std::exchange(session.unsent, {});
    session.must_acknowledge = false;
    session.is_busy = true;
    for (const auto& [id, batches] : session.sent)
        for (const auto& batch :
             add_partition(body.topics, id.first, {id.second, in_offset_order(batches)})
                 .acknowledgement_batches)
            body.is_renew_ack |=
                AcknowledgeType{batch.acknowledge_types.front()} == AcknowledgeType::renew;
    const SendOptions options{.quiet = body.topics.empty() && !closes};
    const auto on_response = [this, broker, &session,
                              closes](const Answer<ResponseOf<Body>>& response) {
        session.is_busy = false;
        if (broker == acquiring_at_) is_acquiring_ = false;
        const ErrorCode error = response ? response->error_code : ErrorCode::network_exception;
        session.epoch =
            error == ErrorCode::none && !closes ? session.epoch + 1 : share_opening_epoch;
        if (error == ErrorCode::none) {
            for (const auto& [topic, results] : response->responses)
                for (const auto& result : results) on_result(broker, topic, result);
            session.sent.clear();
        } else {
            drop(session.sent, error);
            back_off(session);
        }
        run();
    };
    network_.send<Body>(to, std::move(body), on_response, options);
}

void ShareConsumer::send_acknowledge(BrokerId broker, const Endpoint& to) {
    send(broker, to, ShareAcknowledgeRequest{});
}

void ShareConsumer::send_fetch(BrokerId broker, const Endpoint& to,
                               const std::set<PartitionId>& partitions) {
    const ConsumerConfig& config = options_.config;
    ShareFetchRequest request{
        .max_wait_ms = static_cast<std::int32_t>(config.fetch_max_wait.ns / milliseconds(1).ns),
        .min_bytes = config.fetch_min_bytes,
        .max_bytes = config.fetch_max_bytes,
        .max_records = config.max_poll_records,
        .batch_size = config.max_poll_records,
        .share_acquire_mode = static_cast<std::int8_t>(config.acquire_mode)};
    Session& session = sessions_.at(broker);
    if (session.epoch == share_opening_epoch) session.partitions.clear();
    // An acknowledgment adds its partition to the session too.
    for (const auto& [id, batches] : session.unsent) session.partitions.insert(id);
    for (const PartitionId& id : partitions)
        if (session.partitions.erase(id) == 0) add_partition(request.topics, id.first, {id.second});
    for (const auto& [topic, number] : std::exchange(session.partitions, partitions))
        add_partition(request.forgotten_topics_data, topic, number);
    acquiring_at_ = broker;
    is_acquiring_ = true;
    send(broker, to, std::move(request));
}

void ShareConsumer::on_result(BrokerId broker, const Uuid& topic,
                              const ShareAcknowledgeResponse::Partition& result) {
    if (result.error_code != ErrorCode::coordinator_not_available ||
        env_.clock().now() >= commit_deadline_)
        return;
    // The leader could not store it, but still has the locks.
    Session& session = sessions_.at(broker);
    const auto failed = session.sent.find({topic, result.partition_index});
    if (failed == session.sent.end()) return;
    auto& batches = session.unsent[failed->first];
    batches.insert(batches.begin(), failed->second.begin(), failed->second.end());
    session.must_acknowledge = true;
    back_off(session);
}

void ShareConsumer::on_result(BrokerId broker, const Uuid& topic,
                              const ShareFetchResponse::Partition& result) {
    Delivery delivery{broker,
                      {topic, result.partition_index},
                      {metadata_.topic_name(topic), result.partition_index}};
    const ErrorCode error = result.error_code;
    // Java's poll() also throws if the leader could not reach the share coordinator.
    if ((is_retriable(error) && error != ErrorCode::coordinator_not_available &&
         error != ErrorCode::corrupt_message) ||
        error == ErrorCode::unknown_server_error || delivery.partition.topic.empty()) {
        metadata_.learn_leader(delivery.partition.topic, result.partition_index,
                               {BrokerId{result.current_leader.leader_id},
                                LeaderEpoch{result.current_leader.leader_epoch}});
        metadata_.request_update();
        back_off(sessions_.at(broker));
    } else if (error != ErrorCode::none) {
        error_ = {delivery.partition, error};
    } else if (!unpack(result, delivery)) {
        error_ = {delivery.partition, ErrorCode::corrupt_message};
    } else if (!delivery.offsets.empty()) {
        delivery.is_acknowledged.resize(delivery.offsets.size());
        buffered_.push_back(std::move(delivery));
    }
}

/// Keeps the acquired records, and acknowledges acquired offsets without one as gaps. False if a
/// batch is damaged.
bool ShareConsumer::unpack(const ShareFetchResponse::Partition& result, Delivery& delivery) {
    for (const AcquiredRecords& acquired : result.acquired_records) {
        Offset next{acquired.first_offset};
        const Offset end{acquired.last_offset + 1};
        FetchedBatches batches({.records = result.records,
                                .from = next,
                                .aborted = {},
                                .check_crcs = options_.config.check_crcs});
        while (next < end) {
            const auto read = batches.next(INT32_MAX);
            if (!read) return false;
            FetchedRange range = read->value_or(FetchedRange{.offset = end});
            queue(delivery, next, std::min(range.offset, end), AcknowledgeType::gap);
            if (range.offset >= end) break;
            range.count =
                static_cast<std::int32_t>(std::min<std::int64_t>(range.count, end - range.offset));
            for (next = range.offset; next < range.offset + range.count; next = next + 1)
                delivery.offsets.push_back(next);
            delivery.ranges.push_back(std::move(range));
        }
    }
    return true;
}

}  // namespace brokerscope::core
