#include "core/broker/fetch_handler.h"

#include "core/base/hash.h"
#include "core/broker/metadata_queries.h"
#include "core/protocol/repeated_partitions.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int16_t first_version_for_followers = 11;  // KIP-392
constexpr std::int16_t first_version_by_id = 13;
constexpr std::int16_t first_version_with_replica_state = 15;
constexpr std::int16_t first_version_with_leader_tags = 16;

/// Who asks; no_broker for a consumer. Kafka's -2 (a debugging consumer) reads as a consumer here.
BrokerId replica_of(const RequestId& id, const FetchRequest& body) {
    const bool has_state = id.version >= first_version_with_replica_state;
    const BrokerId replica{has_state ? body.replica_state.replica_id : body.replica_id};
    return replica.value >= 0 ? replica : no_broker;
}

/// FetchRequest.optionalEpoch
LeaderEpoch optional_epoch(std::int32_t raw) {
    return raw < 0 ? no_leader_epoch : LeaderEpoch{raw};
}

}  // namespace

FetchHandler::FetchHandler(Env& env, const BrokerOptions& options, ReplicaManager& replicas,
                           const MetadataImage& image, Responder& responder)
    : env_(env),
      options_(options),
      replicas_(replicas),
      image_(image),
      responder_(responder),
      sessions_(options.config.max_incremental_fetch_session_cache_slots,
                env.random("broker/fetch-session")),
      deadline_(env.clock(), [this] { on_deadline(); }) {}

void FetchHandler::handle(const Request& request) {
    auto body = responder_.read<FetchRequest>(request);
    if (!body) return;
    if (replica_of(request.id, *body) == no_broker) drop_repeated_partitions(*body);
    auto session = sessions_.begin(*body,
                                   {.uses_topic_ids = request.id.version >= first_version_by_id,
                                    .is_follower = replica_of(request.id, *body) != no_broker},
                                   env_.clock().now());
    if (!session)
        return responder_.answer(request.id, FetchResponse{.error_code = session.error()});
    Parked parked = take_apart(request.id, *body);
    parked.session = *std::move(session);
    Read found = read(parked, false);
    for (Asked& asked : parked.asked)
        if (asked.partition != nullptr) asked.partition->park(asked.question);
    const bool at_once = body->max_wait_ms <= 0 || parked.asked.empty() || found.is_urgent ||
                         found.bytes >= parked.min_bytes || is_complete(parked);
    // News come after the read: what a follower's fetch commits is not for its own answer, and
    // whoever is woken by it must find this request either answered or parked.
    if (at_once) answer(parked, std::move(found));
    std::vector<PartitionSlot> slots;
    for (const Asked& asked : parked.asked)
        if (asked.partition != nullptr) slots.push_back(asked.partition->slot());
    std::ranges::sort(slots);
    slots.erase(std::unique(slots.begin(), slots.end()), slots.end());
    if (!at_once) {
        if (!request.id.quiet)
            env_.tracer().emit(trace::RequestParked{.client = request.id.client,
                                                    .api = ApiKey::fetch,
                                                    .correlation_id = request.id.correlation_id});
        const Instant due = env_.clock().now() + milliseconds(body->max_wait_ms);
        parked_.park(std::move(parked), slots, due);
        rearm();
    }
    for (const PartitionSlot slot : slots) replicas_.settle(replicas_.at(slot));
}

FetchHandler::Parked FetchHandler::take_apart(const RequestId& id, FetchRequest& body) const {
    Parked parked{.request = id};
    parked.request.is_exempt = replica_of(id, body) != no_broker;
    parked.max_bytes = static_cast<std::int32_t>(
        std::min<std::int64_t>(std::min(body.max_bytes, options_.config.fetch_max_bytes),
                               responder_.fetch_bytes_max(parked.request)));
    parked.min_bytes = std::min(body.min_bytes, parked.max_bytes);
    parked.is_read_committed = body.isolation_level == 1 && replica_of(id, body) == no_broker;
    for (FetchRequest::FetchTopic& topic : body.topics)
        for (const FetchRequest::FetchPartition& partition : topic.partitions) {
            Asked asked = ask(id, body, topic, partition);
            asked.topic = static_cast<std::uint32_t>(&topic - body.topics.data());
            parked.asked.push_back(asked);
        }
    for (FetchRequest::FetchTopic& topic : body.topics) topic.partitions.clear();
    parked.topics = std::move(body.topics);
    return parked;
}

FetchHandler::Asked FetchHandler::ask(const RequestId& id, const FetchRequest& body,
                                      const FetchRequest::FetchTopic& topic,
                                      const FetchRequest::FetchPartition& partition) const {
    const bool by_id = id.version >= first_version_by_id;
    const bool has_state = id.version >= first_version_with_replica_state;
    Asked asked{.index = partition.partition,
                .question = {
                    .replica = replica_of(id, body),
                    .replica_epoch = BrokerEpoch{has_state ? body.replica_state.replica_epoch : -1},
                    .current_leader_epoch = optional_epoch(partition.current_leader_epoch),
                    .last_fetched_epoch = optional_epoch(partition.last_fetched_epoch),
                    .offset = Offset{partition.fetch_offset},
                    .log_start_offset = Offset{partition.log_start_offset},
                    .max_bytes = partition.partition_max_bytes}};
    // FetchParams.fetchOnlyLeader
    asked.question.needs_leader =
        asked.question.is_from_follower() || id.version < first_version_for_followers;
    asked.partition = by_id ? replicas_.find(topic.topic_id, partition.partition)
                            : replicas_.find(topic.topic, partition.partition);
    if (asked.partition != nullptr) return asked;
    const TopicImage* known =
        by_id ? image_.find_topic(topic.topic_id) : image_.find_topic(topic.topic);
    if (known == nullptr)
        asked.error = by_id ? ErrorCode::unknown_topic_id : ErrorCode::unknown_topic_or_partition;
    else if (partition.partition < 0 ||
             std::cmp_greater_equal(partition.partition, known->partitions.size()))
        asked.error = ErrorCode::unknown_topic_or_partition;
    else
        asked.error = ErrorCode::not_leader_or_follower;
    return asked;
}

FetchHandler::Read FetchHandler::read(Parked& parked, bool peek) {
    Read result;
    std::int64_t room = parked.max_bytes;
    result.response.responses.resize(parked.topics.size());
    for (std::size_t i = 0; i < parked.topics.size(); ++i) {
        result.response.responses[i].topic = parked.topics[i].topic;
        result.response.responses[i].topic_id = parked.topics[i].topic_id;
    }
    for (const Asked& asked : parked.asked) {
        // The first records are sent whatever their size, so that a large batch cannot block.
        FetchResponse::PartitionData data = read_one(asked, room, result.bytes == 0, peek);
        // Null means that the log was read without looking for aborted transactions, or failed.
        const bool is_unknown =
            asked.error != ErrorCode::none && asked.error != ErrorCode::not_leader_or_follower;
        const bool was_read = data.error_code == ErrorCode::none && data.diverging_epoch.epoch < 0;
        if (is_unknown || (was_read && parked.is_read_committed))
            data.aborted_transactions.emplace();
        const std::int64_t size = static_cast<std::int64_t>(data.records->size());
        result.bytes += size;
        room = std::max<std::int64_t>(0, room - size);
        result.is_urgent |= data.error_code != ErrorCode::none || data.diverging_epoch.epoch >= 0;
        if (data.error_code != ErrorCode::none &&
            parked.request.version >= first_version_with_leader_tags) {
            const auto& topic = parked.topics[asked.topic];
            const TopicImage* known = image_.find_topic(topic.topic_id);
            if (known != nullptr && asked.index >= 0 &&
                std::cmp_less(asked.index, known->partitions.size()))
                tell_leader(image_, known->partitions[static_cast<std::size_t>(asked.index)],
                            parked.request.listener, result.response, data);
        }
        result.response.responses[asked.topic].partitions.push_back(std::move(data));
    }
    return result;
}

FetchResponse::PartitionData FetchHandler::read_one(const Asked& asked, std::int64_t room,
                                                    bool at_least_one, bool peek) {
    FetchResponse::PartitionData data{.partition_index = asked.index,
                                      .error_code = asked.error,
                                      .high_watermark = -1,
                                      .records = SharedBytes{}};
    if (asked.partition == nullptr) return data;
    FetchQuestion question = asked.question;
    question.max_bytes =
        static_cast<std::int32_t>(std::min<std::int64_t>(question.max_bytes, room));
    question.at_least_one_batch = at_least_one;
    FetchAnswer answer = asked.partition->fetch(question, peek);
    data.error_code = answer.error;
    data.high_watermark = answer.hw.value;
    // Without transactions everything committed is stable.
    data.last_stable_offset = answer.hw.value;
    data.log_start_offset = answer.log_start_offset.value;
    if (answer.diverging)
        data.diverging_epoch = {.epoch = answer.diverging->epoch.value,
                                .end_offset = answer.diverging->end.value};
    data.records = std::move(answer.records);
    return data;
}

bool FetchHandler::is_complete(const Parked& parked) const {
    std::int64_t bytes = 0;
    for (const Asked& asked : parked.asked) {
        if (asked.partition == nullptr) return true;
        const FetchProspect prospect = asked.partition->prospect(asked.question);
        if (prospect.complete) return true;
        bytes += prospect.bytes;
    }
    return bytes > 0 && bytes >= parked.min_bytes;
}

void FetchHandler::check(Partition& partition) {
    parked_.check(
        partition.slot(), [this](Parked& parked) { return is_complete(parked); },
        // The progress of a follower was recorded when its request came.
        [this](Parked&& parked) { answer(parked, read(parked, true)); });
}

void FetchHandler::on_deadline() {
    parked_.expire(env_.clock().now(),
                   [this](Parked&& parked) { answer(parked, read(parked, true)); });
    rearm();
}

void FetchHandler::rearm() {
    // A timer that rings too early costs less than setting it anew for every request.
    if (parked_.next_deadline() < deadline_.due()) deadline_.arm_at(parked_.next_deadline());
}

bool FetchHandler::tells_nothing_new(const Parked& parked, const Read& read) {
    std::uint64_t told = 0;
    for (const auto& topic : read.response.responses)
        for (const auto& partition : topic.partitions) {
            told = hash_step(told, static_cast<std::uint64_t>(partition.partition_index));
            told = hash_step(told, static_cast<std::uint64_t>(partition.high_watermark));
            told = hash_step(told, static_cast<std::uint64_t>(partition.log_start_offset));
        }
    std::uint64_t& before = told_[parked.request.connection];
    const bool same = before == told;
    before = told;
    return same && read.bytes == 0 && !read.is_urgent;
}

void FetchHandler::answer(const Parked& parked, Read read) {
    const bool quiet = tells_nothing_new(parked, read);
    const FetchResponse throttled =
        sessions_.prepare(parked.session, read.response, env_.clock().now());
    if (responder_.answer(parked.request, read.response, throttled, quiet))
        sessions_.on_sent(parked.session, read.response);
    else
        sessions_.on_withheld(parked.session, read.response);
}

}  // namespace brokerscope::core
