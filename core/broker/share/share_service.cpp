#include "core/broker/share/share_service.h"

namespace brokerscope::core {

ShareService::ShareService(const ShareContext& context)
    : context_(context),
      shard_context_{context.env, context.config(),
                     [this](Partition& partition) { context_.replicas.settle(partition); },
                     [this](const ShareKey& key) -> std::optional<trace::Partition> {
                         if (context_.find(key.topic_id, key.partition) == nullptr)
                             return std::nullopt;
                         return trace::Partition{context_.env.tracer().intern(
                                                     context_.image.find_topic(key.topic_id)->name),
                                                 key.partition};
                     },
                     context.options.fixes.release()},
      shards_(share_state_topic, [this] { return context_.finder.share_state_partitions(); }),
      groups_(context_),
      fetches_(context_) {}

/// A request to the share coordinator, whose partitions can belong to different shards.
template <class Body>
void ShareService::handle(const Request& request, const Body& body) {
    using Response = ResponseOf<Body>;
    const auto all = gather<Response>([this, id = request.id](const Response& response) {
        context_.responder.answer(id, response);
    });
    if (body.group_id.empty()) return all->finish();
    all->value.results.resize(body.topics.size());
    for (std::size_t i = 0; i < body.topics.size(); ++i) {
        const auto& [topic, parts] = body.topics[i];
        all->value.results[i].topic_id = topic;
        all->value.results[i].partitions.resize(parts.size());
        for (std::size_t j = 0; j < parts.size(); ++j) {
            all->expect();
            const OnShareState<Body> reply = [all, i, j](typename Response::Partition result) {
                result.error_message = message_for(result.error_code);
                all->value.results[i].partitions[j] = std::move(result);
                all->finish();
            };
            const ShareKey key{body.group_id, topic, parts[j].partition};
            if (const auto shard = shards_.find(coordinator_key(key)))
                (*shard)->handle(key, parts[j], reply);
            else
                reply({key.partition, shard.error()});
        }
    }
    all->finish();
}

template <class Body>
bool ShareService::dispatch(const Request& request, auto& handler) {
    if (request.id.api != Body::api) return false;
    if (const auto body = context_.responder.read<Body>(request)) handler.handle(request, *body);
    return true;
}

bool ShareService::handle(const Request& request) {
    return dispatch<ShareFetchRequest>(request, fetches_) ||
           dispatch<ShareAcknowledgeRequest>(request, fetches_) ||
           dispatch<ShareGroupHeartbeatRequest>(request, groups_) ||
           dispatch<ShareGroupDescribeRequest>(request, groups_) ||
           dispatch<DescribeShareGroupOffsetsRequest>(request, groups_) ||
           dispatch<AlterShareGroupOffsetsRequest>(request, groups_) ||
           dispatch<DeleteShareGroupOffsetsRequest>(request, groups_) ||
           dispatch<InitializeShareGroupStateRequest>(request, *this) ||
           dispatch<ReadShareGroupStateRequest>(request, *this) ||
           dispatch<WriteShareGroupStateRequest>(request, *this) ||
           dispatch<DeleteShareGroupStateRequest>(request, *this) ||
           dispatch<ReadShareGroupStateSummaryRequest>(request, *this);
}

void ShareService::on_news(Partition& partition, const PartitionNews& news) {
    if (news.role_changed) {
        fetches_.on_role(partition);
        shards_.on_role(shard_context_, partition);
    }
    if (!news.hw_advanced || !partition.is_leader()) return;
    fetches_.check(partition);
    shards_.on_watermark(partition);
}

void ShareService::on_topic_deleted(const Uuid& topic_id) {
    for (const auto& [partition, shard] : shards_)
        if (!shard->is_loading()) shard->forget_topic(topic_id);
}

}  // namespace brokerscope::core
