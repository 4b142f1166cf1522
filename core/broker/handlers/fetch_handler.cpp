#include "core/broker/handlers/fetch_handler.h"

#include "core/base/hash.h"
#include "core/broker/handlers/metadata_queries.h"
#include "core/broker/replicas/replica_selector.h"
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
    Parked& known = fetches_[request.id.connection];
    if (!known) known = std::make_shared<Fetch>();
    Fetch& fetch = *known;
    if (!is_repeated(fetch, request) && !take_apart(request, fetch)) return;
    fetch.request = request.id;
    fetch.request.is_exempt = fetch.is_follower;
    fetch.max_bytes = static_cast<std::int32_t>(
        std::min<std::int64_t>(std::min(fetch.asked_max_bytes, options_.config.fetch_max_bytes),
                               responder_.fetch_bytes_max(fetch.request)));
    fetch.min_bytes = std::min(fetch.asked_min_bytes, fetch.max_bytes);
    read(fetch, false);
    for (Asked& asked : fetch.asked)
        if (asked.partition != nullptr) asked.partition->park(asked.question);
    // News come after the read: what a follower's fetch commits is not for its own answer, and
    // whoever is woken by it must find this request either answered or parked.
    if (fetch.max_wait_ms <= 0 || fetch.asked.empty() || fetch.is_urgent ||
        fetch.bytes >= fetch.min_bytes || (!fetch.is_at_end && is_complete(fetch))) {
        answer(fetch);
    } else {
        if (!request.id.quiet)
            env_.tracer().emit(trace::RequestParked{.client = request.id.client,
                                                    .api = ApiKey::fetch,
                                                    .correlation_id = request.id.correlation_id});
        parked_.park(known, fetch.slots, env_.clock().now() + milliseconds(fetch.max_wait_ms));
        rearm();
    }
    for (const PartitionSlot slot : fetch.slots) replicas_.settle(replicas_.at(slot));
}

bool FetchHandler::is_repeated(const Fetch& fetch, const Request& request) {
    // An ACL can change between two equal requests.
    return !fetch.body.empty() && !request.may_use_topic &&
           fetch.request.version == request.id.version &&
           as_text(fetch.body.view()) == as_text(request.frame.view().subspan(request.body_at)) &&
           std::ranges::all_of(fetch.asked, [](const Asked& asked) {
               return asked.partition != nullptr && asked.partition->is_served();
           });
}

/// False: the request was rejected.
bool FetchHandler::take_apart(const Request& request, Fetch& fetch) {
    fetch.body = {};
    fetch.response.clear();
    auto body = responder_.read<FetchRequest>(request);
    if (!body) return false;
    fetch.is_follower = replica_of(request.id, *body) != no_broker;
    fetch.is_read_committed = body->isolation_level == 1 && !fetch.is_follower;
    fetch.rack = options_.config.selects_replica_by_rack && !fetch.is_follower ? body->rack_id : "";
    if (!fetch.is_follower) drop_repeated_partitions(*body);
    auto session = sessions_.begin(*body,
                                   {.uses_topic_ids = request.id.version >= first_version_by_id,
                                    .is_follower = fetch.is_follower},
                                   env_.clock().now());
    if (!session) {
        responder_.answer(request.id, FetchResponse{.error_code = session.error()});
        return false;
    }
    fetch.session = *std::move(session);
    if (body->session_id == 0 && fetch.session.kind == FetchSessions::Context::Kind::sessionless)
        fetch.body = request.frame.slice(request.body_at, request.frame.size() - request.body_at);
    fetch.max_wait_ms = body->max_wait_ms;
    fetch.asked_max_bytes = body->max_bytes;
    fetch.asked_min_bytes = body->min_bytes;
    // The previous request's entries are overwritten, which costs less than new ones.
    std::size_t count = 0;
    for (const FetchRequest::FetchTopic& topic : body->topics)
        for (const FetchRequest::FetchPartition& partition : topic.partitions) {
            if (count == fetch.asked.size()) fetch.asked.emplace_back();
            Asked& asked = fetch.asked[count++];
            asked.topic = static_cast<std::uint32_t>(&topic - body->topics.data());
            ask(request, *body, topic, partition, asked);
        }
    fetch.asked.resize(count);
    fetch.slots.clear();
    for (const Asked& asked : fetch.asked)
        if (asked.partition != nullptr) fetch.slots.push_back(asked.partition->slot());
    std::ranges::stable_sort(fetch.slots);  // a merge sort, because they come in long runs
    fetch.slots.erase(std::unique(fetch.slots.begin(), fetch.slots.end()), fetch.slots.end());
    fetch.topics = std::move(body->topics);
    return true;
}

void FetchHandler::ask(const Request& request, const FetchRequest& body,
                       const FetchRequest::FetchTopic& topic,
                       const FetchRequest::FetchPartition& partition, Asked& asked) const {
    const RequestId& id = request.id;
    const bool by_id = id.version >= first_version_by_id;
    const bool has_state = id.version >= first_version_with_replica_state;
    asked.index = partition.partition;
    asked.question = {
        .replica = replica_of(id, body),
        .replica_epoch = BrokerEpoch{has_state ? body.replica_state.replica_epoch : -1},
        .current_leader_epoch = optional_epoch(partition.current_leader_epoch),
        .last_fetched_epoch = optional_epoch(partition.last_fetched_epoch),
        .offset = Offset{partition.fetch_offset},
        .log_start_offset = Offset{partition.log_start_offset},
        .max_bytes = partition.partition_max_bytes};
    asked.question.is_read_committed =
        body.isolation_level == 1 && !asked.question.is_from_follower();
    // FetchParams.fetchOnlyLeader
    asked.question.needs_leader =
        asked.question.is_from_follower() || id.version < first_version_for_followers;
    asked.partition = by_id ? replicas_.find(topic.topic_id, partition.partition)
                            : replicas_.find(topic.topic, partition.partition);
    if (asked.partition != nullptr && !request.may_use_topic) return;
    asked.found = {};
    const TopicImage* known =
        by_id ? image_.find_topic(topic.topic_id) : image_.find_topic(topic.topic);
    // A consumer's unknown ID has no name to authorize.
    const bool has_name = known != nullptr || !by_id || asked.question.is_from_follower();
    if (request.may_use_topic && has_name &&
        !request.may_use_topic(known != nullptr ? known->name : topic.topic)) {
        asked.partition = nullptr;
        asked.found.error = ErrorCode::topic_authorization_failed;
        return;
    }
    if (!has_name) asked.partition = nullptr;
    if (asked.partition != nullptr) return;
    if (known == nullptr)
        asked.found.error =
            by_id ? ErrorCode::unknown_topic_id : ErrorCode::unknown_topic_or_partition;
    else if (partition.partition < 0 ||
             std::cmp_greater_equal(partition.partition, known->partitions.size()))
        asked.found.error = ErrorCode::unknown_topic_or_partition;
    else
        asked.found.error = ErrorCode::not_leader_or_follower;
}

void FetchHandler::read(Fetch& fetch, bool peek) {
    const Instant now = env_.clock().now();
    fetch.bytes = 0;
    fetch.is_urgent = false;
    fetch.is_at_end = true;
    for (const PartitionSlot slot : fetch.slots) replicas_.at(slot).prefetch();
    for (Asked& asked : fetch.asked) {
        FetchAnswer& found = asked.found;
        Partition* const partition = asked.partition;
        if (partition != nullptr && fetch.rack.empty() && partition->is_at_end(asked.question)) {
            const Offset hw = partition->high_watermark();
            const Offset start = partition->log_start_offset();
            const Offset lso = partition->last_stable_offset();
            if (partition->fetch_at_end(asked.question, peek, now)) {
                if (found.hw == hw && found.lso == lso && found.log_start_offset == start &&
                    !found.diverging && found.error == ErrorCode::none && found.records.empty() &&
                    found.preferred_replica == no_broker)
                    continue;
                found = {.hw = hw, .log_start_offset = start, .lso = lso};
                fetch.response.clear();
                continue;
            }
        }
        fetch.is_at_end = false;
        fetch.response.clear();
        if (partition != nullptr) found = read_partition(fetch, asked, peek);
        fetch.bytes += static_cast<std::int64_t>(found.records.size());
        fetch.is_urgent |= found.error != ErrorCode::none || found.preferred_replica != no_broker ||
                           (found.diverging && found.diverging->epoch.value >= 0);
    }
}

FetchAnswer FetchHandler::read_partition(const Fetch& fetch, const Asked& asked, bool peek) {
    FetchQuestion question = asked.question;
    const std::int64_t room = std::max<std::int64_t>(fetch.max_bytes - fetch.bytes, 0);
    question.max_bytes =
        static_cast<std::int32_t>(std::min<std::int64_t>(question.max_bytes, room));
    // The first records are sent whatever their size, so that a large batch cannot block.
    question.at_least_one_batch = fetch.bytes == 0;
    question.is_throttled = is_throttled(asked);
    const BrokerId follower =
        fetch.rack.empty() ? no_broker
                           : select_follower(*asked.partition, image_, fetch.rack, question.offset);
    if (follower != no_broker) {
        question.max_bytes = 0;
        question.at_least_one_batch = false;
    }
    FetchAnswer found = asked.partition->fetch(question, peek);
    if (found.error == ErrorCode::none) found.preferred_replica = follower;
    return found;
}

/// ReplicaManager.shouldLeaderThrottle
bool FetchHandler::is_throttled(const Asked& asked) {
    return asked.question.is_from_follower() &&
           !asked.partition->isr().contains(asked.question.replica) &&
           replicas_.leader_throttle().holds_back(*asked.partition);
}

/// Moves the records out of `fetch`.
FetchResponse FetchHandler::response_to(Fetch& fetch) const {
    FetchResponse response;
    response.responses.resize(fetch.topics.size());
    for (std::size_t i = 0; i < fetch.topics.size(); ++i) {
        response.responses[i].topic = fetch.topics[i].topic;
        response.responses[i].topic_id = fetch.topics[i].topic_id;
        response.responses[i].partitions.reserve(fetch.topics[i].partitions.size());
    }
    for (Asked& asked : fetch.asked) {
        FetchAnswer& found = asked.found;
        auto& data = response.responses[asked.topic].partitions.emplace_back();
        data.partition_index = asked.index;
        data.error_code = found.error;
        data.high_watermark = found.hw.value;
        data.last_stable_offset = found.lso.value;
        data.log_start_offset = found.log_start_offset.value;
        data.preferred_read_replica = found.preferred_replica.value;
        if (found.diverging)
            data.diverging_epoch = {.epoch = found.diverging->epoch.value,
                                    .end_offset = found.diverging->end.value};
        // Null means that the log was read without looking for aborted transactions, or failed.
        const bool is_unknown =
            asked.partition == nullptr && found.error != ErrorCode::not_leader_or_follower;
        const bool was_read = data.error_code == ErrorCode::none && data.diverging_epoch.epoch < 0;
        if (is_unknown || (was_read && fetch.is_read_committed))
            data.aborted_transactions.emplace();
        for (const AbortedTxn& aborted : std::exchange(found.aborted, {}))
            if (data.aborted_transactions)
                data.aborted_transactions->push_back(
                    {aborted.producer_id.value, aborted.first_offset.value});
        data.records.emplace();
        if (!found.records.empty()) data.records = std::exchange(found.records, {});
        if (found.error == ErrorCode::none ||
            fetch.request.version < first_version_with_leader_tags)
            continue;
        const TopicImage* known = image_.find_topic(fetch.topics[asked.topic].topic_id);
        if (known != nullptr && asked.index >= 0 &&
            std::cmp_less(asked.index, known->partitions.size()))
            tell_leader(image_, known->partitions[static_cast<std::size_t>(asked.index)],
                        fetch.request.listener, response, data);
    }
    return response;
}

bool FetchHandler::is_complete(const Fetch& fetch) {
    std::int64_t bytes = 0;
    for (const Asked& asked : fetch.asked) {
        if (asked.partition == nullptr) return true;
        if (asked.partition->is_at_end(asked.question)) continue;
        FetchQuestion question = asked.question;
        question.is_throttled = is_throttled(asked);
        const FetchProspect prospect = asked.partition->prospect(question);
        if (prospect.complete) return true;
        bytes += prospect.bytes;
    }
    return bytes > 0 && bytes >= fetch.min_bytes;
}

void FetchHandler::answer_parked(Fetch& fetch) {
    // The progress of a follower was recorded when its request came.
    read(fetch, true);
    answer(fetch);
}

void FetchHandler::check(Partition& partition) {
    parked_.check(
        partition.slot(), [this](const Parked& parked) { return is_complete(*parked); },
        [this](const Parked& parked) { answer_parked(*parked); });
}

void FetchHandler::on_deadline() {
    parked_.expire(env_.clock().now(), [this](const Parked& parked) { answer_parked(*parked); });
    rearm();
}

void FetchHandler::rearm() {
    // A timer that rings too early costs less than setting it anew for every request.
    if (parked_.next_deadline() < deadline_.due()) deadline_.arm_at(parked_.next_deadline());
}

bool FetchHandler::tells_nothing_new(Fetch& fetch) {
    std::uint64_t told = 0;
    for (const Asked& asked : fetch.asked) {
        told = hash_step(told, static_cast<std::uint64_t>(asked.index));
        told = hash_step(told, static_cast<std::uint64_t>(asked.found.hw.value));
        told = hash_step(told, static_cast<std::uint64_t>(asked.found.log_start_offset.value));
    }
    return std::exchange(fetch.told, told) == told && fetch.bytes == 0 && !fetch.is_urgent;
}

void FetchHandler::answer(Fetch& fetch) {
    const RequestId& to = fetch.request;
    if (!fetch.response.empty()) {
        Bytes frame = fetch.response;
        store_big_endian(frame.data(), to.correlation_id);
        return responder_.answer_bytes(to, std::move(frame), true);
    }
    const bool quiet = tells_nothing_new(fetch);
    for (const Asked& asked : fetch.asked)
        if (fetch.is_follower && asked.partition != nullptr)
            replicas_.leader_throttle().record(*asked.partition, asked.found.records.size());
    FetchResponse response = response_to(fetch);
    // Neither a quota nor a session can change the response to such a follower.
    if (fetch.is_follower && fetch.is_at_end && !fetch.body.empty()) {
        fetch.response = encode_response({to.correlation_id}, response, to.version);
        return responder_.answer_bytes(to, fetch.response, quiet);
    }
    const FetchResponse throttled = sessions_.prepare(fetch.session, response, env_.clock().now());
    if (responder_.answer(to, response, throttled, quiet))
        sessions_.on_sent(fetch.session, response);
    else
        sessions_.on_withheld(fetch.session, response);
}

}  // namespace brokerscope::core
