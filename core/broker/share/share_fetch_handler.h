#pragma once
// ShareFetch and ShareAcknowledge (KafkaApis.scala, DelayedShareFetch.java). A response waits
// until its acknowledgments are stored, and a fetch also for records or its deadline.

#include "core/broker/gathered.h"
#include "core/broker/share/share_sessions.h"

namespace brokerscope::core {

class ShareFetchHandler {
public:
    explicit ShareFetchHandler(const ShareContext& context);

    void handle(const Request& request, const ShareFetchRequest& body);
    void handle(const Request& request, const ShareAcknowledgeRequest& body);

    /// The partition may have records for waiting fetches.
    void check(const Partition& partition);
    void on_role(const Partition& partition);
    void on_closed(ConnectionId connection);

private:
    using Results = std::map<TopicIdPartition, ShareFetchResponse::Partition>;
    using Pending = std::shared_ptr<Gathered<Results>>;
    /// Waiting fetches are served in the order of these.
    using Turn = std::uint64_t;

    struct Fetch {
        ShareSessions::Handle session;
        Pending results;
        ShareDemand demand;
        std::int64_t min_bytes = 0;
        std::int64_t max_bytes = 0;
        std::vector<ShareLeader::Handle> partitions = {};
        std::unique_ptr<Timer> deadline = {};
    };

    template <class Body>
    std::expected<ShareSessions::Handle, ErrorCode> session_for(const RequestId& id,
                                                                const Body& body, bool opens);
    template <class Body>
    Pending start(const Request& request, const Body& body, const ShareSessions::Handle& session);
    void respond(const RequestId& id, ShareFetchResponse response, Results& results) const;
    void respond(const RequestId& id, ShareAcknowledgeResponse response, Results& results) const;
    ErrorCode access_error(const Request& request, const TopicIdPartition& id) const;
    void acknowledge(const Request& request, const ShareSession& session, const Uuid& topic,
                     const AcknowledgedPartition& part, bool may_renew, const Pending& results);
    bool is_ready(const Fetch& fetch) const;
    void park(Fetch fetch, Duration wait);
    void resume(Turn turn);
    void read(const Fetch& fetch);
    static void report(const Fetch& fetch, const Uuid& topic, ShareFetchResponse::Partition result);

    const ShareContext& context_;
    ShareLeader leader_;
    ShareSessions sessions_;
    std::map<Turn, Fetch> parked_;
    std::map<PartitionSlot, std::set<Turn>> watchers_;
    std::set<Turn> woken_;
    Turn next_turn_ = 0;
    /// The connections with a request in progress, and whether they have been closed.
    std::map<ConnectionId, bool> busy_;
    Timer wake_timer_;
};

}  // namespace brokerscope::core
