#pragma once
// Fetch: read from this broker's replicas, for consumers and followers, and wait a while if
// there is nothing to read (DelayedFetch.scala).
//
// Answered at once: an error, a follower's log that differs from ours, or `min_bytes` of records.
// Else the request is parked until that is so or `max_wait_ms` is over. A request of a session
// (fetch_sessions.h) is read as the full one that it stands for.
//
// An idle follower sends the same request twice a second and gets the same response. Each
// connection therefore keeps its last request and response. The partitions are consulted every
// time, but bytes that did not change are not decoded or encoded again.

#include "core/broker/handlers/fetch_sessions.h"
#include "core/broker/replicas/replica_manager.h"
#include "core/broker/request.h"
#include "core/protocol/partitions/fetch.h"
#include "core/replica/delayed_operations.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope::core {

class FetchHandler {
public:
    FetchHandler(Env& env, const BrokerOptions& options, ReplicaManager& replicas,
                 const MetadataImage& image, Responder& responder);

    void handle(const Request& request);
    /// Something was appended to a partition, its watermark moved, or its role changed.
    void check(Partition& partition);
    void on_closed(ConnectionId connection) { fetches_.erase(connection); }

private:
    struct Asked {
        Partition* partition = nullptr;  ///< null: rejected with the error in `found`
        std::uint32_t topic = 0;         ///< place in the request
        std::int32_t index = 0;
        FetchQuestion question;
        FetchAnswer found;  ///< by the last read
    };
    /// The latest Fetch of a connection, which has one request in process at a time.
    struct Fetch {
        RequestId request;
        SharedBytes body;  ///< empty: a request with the same bytes may mean something else
        FetchSessions::Context session;
        std::vector<FetchRequest::FetchTopic> topics;  ///< only their names and ids are used
        std::vector<Asked> asked;
        std::vector<PartitionSlot> slots;  ///< of `asked`, ascending
        bool is_follower = false;
        bool is_read_committed = false;
        std::string rack;  ///< of a consumer, if replicas are selected by rack
        std::int32_t max_wait_ms = 0;
        std::int32_t asked_max_bytes = 0;
        std::int32_t asked_min_bytes = 0;
        std::int32_t max_bytes = 0;  ///< within the broker's limits
        std::int32_t min_bytes = 0;
        // What the last read found.
        std::int64_t bytes = 0;
        bool is_urgent = false;  ///< an error or a divergence: not worth any wait
        bool is_at_end = false;  ///< of every log
        Bytes response;          ///< empty unless it is the encoding of what was found
        std::uint64_t told = 0;  ///< hash of the watermarks in the last response
    };
    using Parked = std::shared_ptr<Fetch>;

    static bool is_repeated(const Fetch& fetch, const Request& request);
    bool take_apart(const Request& request, Fetch& fetch);
    void ask(const Request& request, const FetchRequest& body,
             const FetchRequest::FetchTopic& topic, const FetchRequest::FetchPartition& partition,
             Asked& asked) const;
    void read(Fetch& fetch, bool peek);
    FetchAnswer read_partition(const Fetch& fetch, const Asked& asked, bool peek);
    bool is_throttled(const Asked& asked);
    bool is_complete(const Fetch& fetch);
    FetchResponse response_to(Fetch& fetch) const;
    void answer(Fetch& fetch);
    void answer_parked(Fetch& fetch);
    static bool tells_nothing_new(Fetch& fetch);
    void on_deadline();
    void rearm();

    Env& env_;
    const BrokerOptions& options_;
    ReplicaManager& replicas_;
    const MetadataImage& image_;
    Responder& responder_;
    FetchSessions sessions_;
    DelayedOperations<Parked> parked_;
    Timer deadline_;
    std::map<ConnectionId, Parked> fetches_;
};

}  // namespace brokerscope::core
