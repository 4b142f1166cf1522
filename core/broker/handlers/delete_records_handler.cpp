#include "core/broker/handlers/delete_records_handler.h"

#include "core/metadata/identifiers.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

DeleteRecordsHandler::DeleteRecordsHandler(Env& env, ReplicaManager& replicas,
                                           const MetadataImage& image, Responder& responder)
    : replicas_(replicas),
      image_(image),
      responder_(responder),
      env_(env),
      deadline_(env.clock(), [this] { on_deadline(); }) {}

void DeleteRecordsHandler::handle(const Request& request) {
    const auto body = responder_.read<DeleteRecordsRequest>(request);
    if (!body) return;
    Parked parked{.request = request.id};
    for (const auto& topic : body->topics) {
        auto& answered = parked.response.topics.emplace_back();
        answered.name = topic.name;
        for (const auto& asked : topic.partitions) {
            Result& result = answered.partitions.emplace_back();
            result.partition_index = asked.partition_index;
            auto waiting = remove(topic.name, Offset{asked.offset}, result);
            if (!waiting) continue;
            waiting->topic = parked.response.topics.size() - 1;
            waiting->partition = answered.partitions.size() - 1;
            parked.waiting.push_back(*waiting);
        }
    }
    if (is_complete(parked)) {
        responder_.answer(request.id, parked.response);
        return;
    }
    env_.tracer().emit(trace::RequestParked{.client = request.id.client,
                                            .api = ApiKey::delete_records,
                                            .correlation_id = request.id.correlation_id});
    std::vector<PartitionSlot> slots;
    for (const Waiting& waiting : parked.waiting) slots.push_back(waiting.slot);
    const Duration patience = milliseconds(std::max(body->timeout_ms, 0));
    parked_.park(std::move(parked), std::move(slots), env_.clock().now() + patience);
    deadline_.arm_at(parked_.next_deadline());
}

std::optional<DeleteRecordsHandler::Waiting> DeleteRecordsHandler::remove(const std::string& topic,
                                                                          Offset before,
                                                                          Result& result) {
    result.low_watermark = -1;
    Partition* partition = replicas_.find(topic, result.partition_index);
    const TopicImage* known = image_.find_topic(topic);
    if (is_internal_topic(topic)) {
        result.error_code = ErrorCode::invalid_topic;
        return std::nullopt;
    }
    if (partition == nullptr) {
        const bool exists = known != nullptr && result.partition_index >= 0 &&
                            std::cmp_less(result.partition_index, known->partitions.size());
        result.error_code =
            exists ? ErrorCode::not_leader_or_follower : ErrorCode::unknown_topic_or_partition;
        return std::nullopt;
    }
    const auto start = partition->delete_records(before);
    replicas_.settle(*partition);
    if (!start) {
        result.error_code = start.error();
        return std::nullopt;
    }
    return Waiting{.slot = partition->slot(), .required = *start};
}

DeleteRecordsHandler::Result& DeleteRecordsHandler::result_of(Parked& parked,
                                                              const Waiting& waiting) const {
    return parked.response.topics[waiting.topic].partitions[waiting.partition];
}

bool DeleteRecordsHandler::is_complete(Parked& parked) {
    bool complete = true;
    for (Waiting& waiting : parked.waiting) {
        if (waiting.done) continue;
        Result& result = result_of(parked, waiting);
        const auto low_watermark = replicas_.at(waiting.slot).low_watermark();
        if (!low_watermark) {
            result.error_code = ErrorCode::not_leader_or_follower;
            waiting.done = true;
            continue;
        }
        result.low_watermark = low_watermark->value;
        waiting.done = *low_watermark >= waiting.required;
        complete &= waiting.done;
    }
    return complete;
}

void DeleteRecordsHandler::check(Partition& partition) {
    parked_.check(
        partition.slot(), [this](Parked& parked) { return is_complete(parked); },
        [this](Parked&& parked) { responder_.answer(parked.request, parked.response); });
}

void DeleteRecordsHandler::on_deadline() {
    parked_.expire(env_.clock().now(), [this](Parked&& parked) {
        for (const Waiting& waiting : parked.waiting)
            if (!waiting.done) result_of(parked, waiting).error_code = ErrorCode::request_timed_out;
        responder_.answer(parked.request, parked.response);
    });
    if (parked_.next_deadline() != Instant::never()) deadline_.arm_at(parked_.next_deadline());
}

}  // namespace brokerscope::core
