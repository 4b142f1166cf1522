#pragma once
// A broker's three roles for share groups (KIP-932): group coordinator, share-partition leader,
// and share coordinator.

#include "core/broker/share/share_fetch_handler.h"
#include "core/broker/share/share_group_handler.h"

namespace brokerscope::core {

class ShareService {
public:
    explicit ShareService(const ShareContext& context);

    /// False if the request is not for share groups.
    bool handle(const Request& request);
    void on_news(Partition& partition, const PartitionNews& news);
    void on_topic_deleted(const Uuid& topic_id);
    void on_closed(ConnectionId connection) { fetches_.on_closed(connection); }
    ShareGroupHandler& groups() { return groups_; }

private:
    template <class Body>
    bool dispatch(const Request& request, auto& handler);
    template <class Body>
    void handle(const Request& request, const Body& body);

    ShareContext context_;
    ShareShardContext shard_context_;
    CoordinatorShards<ShareShard> shards_;
    ShareGroupHandler groups_;
    ShareFetchHandler fetches_;
};

}  // namespace brokerscope::core
