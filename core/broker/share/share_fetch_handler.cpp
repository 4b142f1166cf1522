#include "core/broker/share/share_fetch_handler.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

bool has_acknowledgments(const std::vector<ShareTopic<AcknowledgedPartition>>& topics) {
    for (const auto& topic : topics)
        for (const AcknowledgedPartition& part : topic.partitions)
            if (!part.acknowledgement_batches.empty()) return true;
    return false;
}

/// KafkaApis.validateAcknowledgementBatches
bool are_well_formed(const std::vector<AcknowledgementBatch>& batches, bool may_renew) {
    const auto highest =
        std::to_underlying(may_renew ? AcknowledgeType::renew : AcknowledgeType::reject);
    std::int64_t previous = -1;
    for (const auto& [first, last, types] : batches) {
        if (first > last || first < previous || last >= INT64_MAX - 1 || types.empty())
            return false;
        if (types.size() > 1 && std::ssize(types) != last - first + 1) return false;
        if (std::ranges::min(types) < 0 || std::ranges::max(types) > highest) return false;
        previous = last;
    }
    return true;
}

}  // namespace

ShareFetchHandler::ShareFetchHandler(const ShareContext& context)
    : context_(context),
      leader_(context, [this](const Partition& partition) { check(partition); }),
      sessions_(leader_, context.config().max_sessions),
      wake_timer_(context.env.clock(), [this] {
          for (const Turn turn : std::exchange(woken_, {}))
              if (parked_.contains(turn) && is_ready(parked_.at(turn))) resume(turn);
      }) {}

template <class Body>
std::expected<ShareSessions::Handle, ErrorCode> ShareFetchHandler::session_for(const RequestId& id,
                                                                               const Body& body,
                                                                               bool opens) {
    const std::string member_id = body.member_id.value_or("");
    if (!body.group_id || member_id.empty() || member_id.size() > share_member_id_max ||
        (opens && has_acknowledgments(body.topics)))
        return std::unexpected(ErrorCode::invalid_request);
    const ShareMember member{context_.env.tracer().intern(member_id), id.client};
    return opens ? sessions_.open(*body.group_id, member, id.connection)
                 : sessions_.resume(*body.group_id, member, body.share_session_epoch);
}

/// Starts the acknowledgments. The caller finishes the result.
template <class Body>
ShareFetchHandler::Pending ShareFetchHandler::start(const Request& request, const Body& body,
                                                    const ShareSessions::Handle& session) {
    busy_[request.id.connection] = false;
    Pending pending = gather<Results>(
        [this, id = request.id, session,
         closes = body.share_session_epoch == share_closing_epoch](Results& results) {
            if (closes) sessions_.close(session);
            if (busy_.extract(id.connection).mapped()) sessions_.on_closed(id.connection);
            const Duration lock = context_.settings_of(session->group).lock_duration;
            respond(id,
                    ResponseOf<Body>{.acquisition_lock_timeout_ms =
                                         static_cast<std::int32_t>(lock.ns / milliseconds(1).ns)},
                    results);
        });
    if (has_acknowledgments(body.topics))
        for (const auto& [topic, parts] : body.topics)
            for (const AcknowledgedPartition& part : parts)
                acknowledge(request, *session, topic, part, body.is_renew_ack, pending);
    return pending;
}

ErrorCode ShareFetchHandler::access_error(const Request& request,
                                          const TopicIdPartition& id) const {
    const TopicImage* topic = context_.image.find_topic(id.topic_id);
    if (topic == nullptr) return ErrorCode::unknown_topic_id;
    if (request.may_use_topic && !request.may_use_topic(topic->name))
        return ErrorCode::topic_authorization_failed;
    return id.partition >= 0 && id.partition < std::ssize(topic->partitions)
               ? ErrorCode::none
               : ErrorCode::unknown_topic_or_partition;
}

void ShareFetchHandler::handle(const Request& request, const ShareAcknowledgeRequest& body) {
    if (const auto session = session_for(request.id, body, false))
        start(request, body, *session)->finish();
    else
        context_.responder.answer(request.id,
                                  ShareAcknowledgeResponse{.error_code = session.error()});
}

void ShareFetchHandler::acknowledge(const Request& request, const ShareSession& session,
                                    const Uuid& topic, const AcknowledgedPartition& part,
                                    bool may_renew, const Pending& results) {
    const TopicIdPartition id{topic, part.partition_index};
    const auto& batches = part.acknowledgement_batches;
    ErrorCode error = access_error(request, id);
    if (error != ErrorCode::unknown_topic_id && !are_well_formed(batches, may_renew))
        error = ErrorCode::invalid_request;
    results->value[id].acknowledge_error_code = error;
    if (error != ErrorCode::none || batches.empty()) return;

    Tracer& tracer = context_.env.tracer();
    trace::ShareAckFailed failure{
        tracer.intern(session.group),
        {tracer.intern(context_.image.find_topic(topic)->name), id.partition},
        Offset{batches.front().first_offset},
        batches.back().last_offset - batches.front().first_offset + 1,
        session.member.client};
    results->expect();
    leader_.acknowledge({session.group, topic, id.partition}, session.member, batches,
                        [&tracer, results, id, failure](ErrorCode result) mutable {
                            results->value[id].acknowledge_error_code = failure.error = result;
                            results->value[id].acknowledge_error_message = message_for(result);
                            if (result != ErrorCode::none) tracer.emit(failure);
                            results->finish();
                        });
}

void ShareFetchHandler::handle(const Request& request, const ShareFetchRequest& body) {
    const auto reject = [this, id = request.id](ErrorCode error) {
        context_.responder.answer(id, ShareFetchResponse{.error_code = error});
    };
    if (body.is_renew_ack && (body.max_bytes != 0 || body.min_bytes != 0 || body.max_records != 0 ||
                              body.max_wait_ms != 0))
        return reject(ErrorCode::invalid_request);
    const std::int32_t epoch = body.share_session_epoch;
    const Duration wait = milliseconds(std::max(body.max_wait_ms, 0));
    const auto session = session_for(request.id, body, epoch == share_opening_epoch);
    if (!session && session.error() != ErrorCode::share_session_limit_reached)
        return reject(session.error());
    // The delay keeps the consumer from retrying in a tight loop.
    if (!session)
        return park({.results = gather<Results>([=](Results&) { reject(session.error()); })}, wait);
    if (epoch != share_closing_epoch) (*session)->update(body);

    Fetch fetch{*session,
                start(request, body, *session),
                {(*session)->member, body.max_records, body.batch_size,
                 body.share_acquire_mode == std::to_underlying(AcquireMode::record_limit)}};
    if (epoch == share_closing_epoch || body.is_renew_ack) return fetch.results->finish();
    fetch.max_bytes = std::min<std::int64_t>({std::max(body.max_bytes, 0),
                                              context_.options.config.fetch_max_bytes,
                                              context_.responder.fetch_bytes_max(request.id)});
    fetch.min_bytes = std::min<std::int64_t>(body.min_bytes, fetch.max_bytes);
    // Each request starts at another partition, so that none is starved.
    const std::vector<TopicIdPartition>& all = fetch.session->partitions;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const TopicIdPartition& id = all[(i + static_cast<std::size_t>(epoch)) % all.size()];
        if (const ErrorCode error = access_error(request, id); error != ErrorCode::none)
            report(fetch, id.topic_id, {id.partition, error});
        else if (body.max_records == 0 || fetch.max_bytes == 0)
            continue;
        else if (const auto led = leader_.open({fetch.session->group, id.topic_id, id.partition}))
            fetch.partitions.push_back(*led);
        else
            report(fetch, id.topic_id, {id.partition, led.error()});
    }
    if (fetch.partitions.empty() || is_ready(fetch)) return read(fetch);
    park(std::move(fetch), wait);
}

bool ShareFetchHandler::is_ready(const Fetch& fetch) const {
    const ShareSettings settings = context_.settings_of(fetch.session->group);
    std::int64_t bytes = 0;
    for (const ShareLeader::Handle& led : fetch.partitions) {
        const auto question = ShareLeader::next_read(*led, settings);
        // Past the end, Kafka responds at once with nothing, and its consumer spins.
        if (!question || question->offset > led->partition.log_end_offset()) continue;
        const FetchProspect prospect = led->partition.prospect(*question);
        bytes += prospect.bytes;
        if (prospect.complete || bytes >= fetch.min_bytes) return true;
    }
    return false;
}

void ShareFetchHandler::park(Fetch fetch, Duration wait) {
    const Turn turn = next_turn_++;
    for (const ShareLeader::Handle& led : fetch.partitions)
        watchers_[led->partition.slot()].insert(turn);
    fetch.deadline = std::make_unique<Timer>(context_.env.clock(), [this, turn] { resume(turn); });
    fetch.deadline->arm(wait);
    parked_.emplace(turn, std::move(fetch));
}

void ShareFetchHandler::resume(Turn turn) {
    const auto node = parked_.extract(turn);
    for (const ShareLeader::Handle& led : node.mapped().partitions)
        watchers_[led->partition.slot()].erase(turn);
    read(node.mapped());
}

void ShareFetchHandler::read(const Fetch& fetch) {
    if (fetch.partitions.empty()) return fetch.results->finish();
    const ShareSettings settings = context_.settings_of(fetch.session->group);
    ShareDemand demand = fetch.demand;
    for (const ShareLeader::Handle& led : fetch.partitions) {
        if (led->load_error != ErrorCode::none)
            report(fetch, led->key.topic_id, {led->key.partition, led->load_error});
        auto question = ShareLeader::next_read(*led, settings);
        if (!question) continue;
        question->max_bytes =
            static_cast<std::int32_t>(fetch.max_bytes / std::ssize(fetch.partitions));
        question->at_least_one_batch = demand.max_records == fetch.demand.max_records;
        ShareFetchResponse::Partition result = leader_.acquire(*led, demand, *question);
        for (const AcquiredRecords& range : result.acquired_records)
            demand.max_records -= range.last_offset - range.first_offset + 1;
        report(fetch, led->key.topic_id, std::move(result));
    }
    fetch.results->finish();
}

void ShareFetchHandler::report(const Fetch& fetch, const Uuid& topic,
                               ShareFetchResponse::Partition result) {
    const TopicIdPartition id{topic, result.partition_index};
    if (result.error_code != ErrorCode::none)
        fetch.session->unreported.insert(id);
    else if (fetch.session->unreported.erase(id) == 0 && result.acquired_records.empty())
        return;
    ShareFetchResponse::Partition& entry = fetch.results->value[id];
    result.acknowledge_error_code = entry.acknowledge_error_code;
    result.acknowledge_error_message = entry.acknowledge_error_message;
    entry = std::move(result);
}

void ShareFetchHandler::respond(const RequestId& id, ShareFetchResponse response,
                                Results& results) const {
    // Over its quota, a member gets none of the records that it has just acquired.
    ShareFetchResponse throttled = response;
    for (auto& [partition, result] : results) {
        result.partition_index = partition.partition;

        add_partition(throttled.responses, partition.topic_id,
                      {.partition_index = partition.partition,
                       .acknowledge_error_code = result.acknowledge_error_code});
        if (const auto* known = context_.find(partition.topic_id, partition.partition))
            tell_leader(context_.image, *known, id.listener, response, result);
        add_partition(response.responses, partition.topic_id, std::move(result));
    }
    context_.responder.answer(id, response, throttled, results.empty());
}

void ShareFetchHandler::respond(const RequestId& id, ShareAcknowledgeResponse response,
                                Results& results) const {
    for (const auto& [partition, result] : results) {
        const ErrorCode error = result.acknowledge_error_code;
        auto& part = add_partition(response.responses, partition.topic_id,
                                   {partition.partition, error, result.acknowledge_error_message});
        if (const auto* known = context_.find(partition.topic_id, partition.partition))
            tell_leader(context_.image, *known, id.listener, response, part);
    }
    context_.responder.answer(id, response);
}

/// In another input, because the caller may be in the middle of a change.
void ShareFetchHandler::check(const Partition& partition) {
    const auto found = watchers_.find(partition.slot());
    if (found == watchers_.end() || found->second.empty()) return;
    woken_.insert(found->second.begin(), found->second.end());
    if (!wake_timer_.armed()) wake_timer_.arm(Duration{});
}

void ShareFetchHandler::on_role(const Partition& partition) {
    if (!partition.is_leader())
        leader_.unload_if(
            [&](const LedSharePartition& led) { return &led.partition == &partition; });
}

/// Kafka does not read from a connection during a request, so it notices the close only afterward.
void ShareFetchHandler::on_closed(ConnectionId connection) {
    if (busy_.contains(connection))
        busy_[connection] = true;
    else
        sessions_.on_closed(connection);
}

}  // namespace brokerscope::core
