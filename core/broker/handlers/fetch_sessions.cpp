#include "core/broker/handlers/fetch_sessions.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int32_t no_session = 0;
constexpr std::int32_t initial_epoch = 0;
constexpr std::int32_t final_epoch = -1;
/// KafkaServer.MIN_INCREMENTAL_FETCH_SESSION_EVICTION_MS.
constexpr Duration eviction_age = seconds(120);

bool has_records(const FetchResponse::PartitionData& data) {
    return data.records && !data.records->empty();
}

}  // namespace

bool FetchSessions::CachedPartition::is_news(const FetchResponse::PartitionData& data) const {
    return has_records(data) || data.error_code != ErrorCode::none ||
           data.preferred_read_replica >= 0 || data.diverging_epoch.epoch >= 0 ||
           data.high_watermark != high_watermark || data.log_start_offset != log_start_offset;
}

void FetchSessions::Session::update(const std::vector<FetchRequest::FetchTopic>& topics) {
    for (const auto& topic : topics)
        for (const auto& asked : topic.partitions) {
            const auto [cached, is_new] =
                partitions.try_emplace({topic.topic, topic.topic_id, asked.partition});
            cached->second.asked = asked;
            if (is_new) cached->second.turn = turns++;
        }
}

std::vector<FetchRequest::FetchTopic> FetchSessions::Session::in_full() const {
    std::map<std::int64_t, const decltype(partitions)::value_type*> by_turn;
    for (const auto& entry : partitions) by_turn[entry.second.turn] = &entry;
    std::vector<FetchRequest::FetchTopic> topics;
    for (const auto& [turn, entry] : by_turn) {
        const auto& [name, id, index] = entry->first;
        if (topics.empty() || topics.back().topic != name || topics.back().topic_id != id)
            topics.push_back({.topic = name, .topic_id = id});
        topics.back().partitions.push_back(entry->second.asked);
    }
    return topics;
}

std::expected<FetchSessions::Context, ErrorCode> FetchSessions::begin(FetchRequest& request,
                                                                      Fetcher fetcher,
                                                                      Instant now) {
    if (request.session_epoch == final_epoch || request.session_epoch == initial_epoch) {
        sessions_.erase(request.session_id);
        if (request.session_epoch == final_epoch) return Context{};
        return Context{.kind = Context::Kind::full, .fetcher = fetcher, .topics = request.topics};
    }
    const auto found = sessions_.find(request.session_id);
    if (found == sessions_.end()) return std::unexpected(ErrorCode::fetch_session_id_not_found);
    Session& session = found->second;
    if (session.epoch != request.session_epoch)
        return std::unexpected(ErrorCode::invalid_fetch_session_epoch);
    if (session.fetcher.uses_topic_ids != fetcher.uses_topic_ids)
        return std::unexpected(ErrorCode::fetch_session_topic_id_error);
    session.update(request.topics);
    for (const auto& topic : request.forgotten_topics_data)
        for (const std::int32_t index : topic.partitions)
            session.partitions.erase({topic.topic, topic.topic_id, index});
    if (session.partitions.empty()) {
        sessions_.erase(found);
        return Context{};
    }
    session.last_used = now;
    session.epoch = session.epoch == INT32_MAX ? 1 : session.epoch + 1;
    request.topics = session.in_full();
    return Context{
        .kind = Context::Kind::incremental, .id = found->first, .next_epoch = session.epoch};
}

FetchResponse FetchSessions::prepare(const Context& context, FetchResponse& response, Instant now) {
    if (context.kind == Context::Kind::full) response.session_id = open(context, now);
    if (context.kind != Context::Kind::incremental) return {};
    response.session_id = context.id;
    const auto found = sessions_.find(context.id);
    // Evicted while the request waited: the next one learns it.
    if (found == sessions_.end()) return {.session_id = context.id};
    const Session& session = found->second;
    if (session.epoch != context.next_epoch) {  // overtaken by a request on another connection
        response = {.error_code = ErrorCode::invalid_fetch_session_epoch, .session_id = context.id};
        return response;
    }
    for (auto& topic : response.responses)
        std::erase_if(topic.partitions, [&](const FetchResponse::PartitionData& data) {
            return !session.partitions.at({topic.topic, topic.topic_id, data.partition_index})
                        .is_news(data);
        });
    std::erase_if(response.responses, [](const auto& topic) { return topic.partitions.empty(); });
    return {.session_id = context.id};
}

void FetchSessions::on_sent(const Context& context, const FetchResponse& response) {
    const auto found = sessions_.find(response.session_id);
    if (found == sessions_.end()) return;
    Session& session = found->second;
    for (const auto& topic : response.responses)
        for (const auto& data : topic.partitions) {
            CachedPartition& cached =
                session.partitions.at({topic.topic, topic.topic_id, data.partition_index});
            // When an error is over, that is news.
            cached.high_watermark = data.error_code == ErrorCode::none ? data.high_watermark : -1;
            cached.log_start_offset = data.log_start_offset;
            // Who got something is read last, or `max_bytes` would starve the others.
            if (context.kind == Context::Kind::incremental && has_records(data))
                cached.turn = session.turns++;
        }
}

void FetchSessions::on_withheld(const Context& context, const FetchResponse& response) {
    if (context.kind == Context::Kind::full) sessions_.erase(response.session_id);
}

std::int32_t FetchSessions::open(const Context& context, Instant now) {
    Session fresh{.fetcher = context.fetcher, .created = now, .last_used = now};
    fresh.update(context.topics);
    if (std::cmp_greater_equal(sessions_.size(), slots_) && !evict_for(fresh)) return no_session;
    // Drawn, so that an id of the broker's last life is nobody else's session in this one.
    auto id = static_cast<std::int32_t>(1 + random_.below(INT32_MAX));
    while (sessions_.contains(id)) id = id == INT32_MAX ? 1 : id + 1;
    sessions_.emplace(id, std::move(fresh));
    return id;
}

/// FetchSessionCacheShard.tryEvict: one that nobody uses goes, else one that is worth less and has
/// had its time.
bool FetchSessions::evict_for(const Session& fresh) {
    if (sessions_.empty()) return false;
    const auto stalest = std::ranges::min_element(
        sessions_, {}, [](const auto& entry) { return entry.second.last_used; });
    if (fresh.created - stalest->second.last_used > eviction_age) {
        sessions_.erase(stalest);
        return true;
    }
    const auto worth = [](const Session& session) {
        return std::pair(session.fetcher.is_follower, session.partitions.size());
    };
    auto least = worth(fresh);
    std::optional<std::int32_t> evicted;
    for (const auto& [id, session] : sessions_) {
        const bool may_go = session.last_used - session.created > eviction_age ||
                            (fresh.fetcher.is_follower && !session.fetcher.is_follower);
        if (!may_go || worth(session) >= least) continue;
        least = worth(session);
        evicted = id;
    }
    if (evicted) sessions_.erase(*evicted);
    return evicted.has_value();
}

}  // namespace brokerscope::core
