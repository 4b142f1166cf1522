#pragma once
// Fetch sessions (KIP-227, FetchSession.scala): a broker remembers what a client reads, so that a
// request names only what has changed, and an answer only what is new.
//
//   (id, epoch)   (0, -1)    in full, without a session    (id, -1)  the same, and closes one
//                 (0, 0)     in full, and opens one        (id, 0)   the same, and closes one
//                 (id, n)    the n-th change to a session
//
// Sessions live in memory only. Where no slot is free the answer has session id 0, and the client
// goes on asking in full.

#include "core/base/random.h"
#include "core/base/time.h"
#include "core/protocol/partitions/fetch.h"

#include <cstdint>
#include <expected>
#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace brokerscope::core {

class FetchSessions {
public:
    struct Fetcher {
        bool uses_topic_ids = false;
        bool is_follower = false;  ///< may take the slot of a consumer
    };
    /// What is kept of a request until it is answered.
    struct Context {
        enum class Kind : std::uint8_t { sessionless, full, incremental };
        Kind kind = Kind::sessionless;
        Fetcher fetcher;
        std::int32_t id = 0;          ///< incremental: its session
        std::int32_t next_epoch = 0;  ///< incremental: what the session waits for since
        std::vector<FetchRequest::FetchTopic> topics;  ///< full: what the session begins with
    };

    /// `slots`: max.incremental.fetch.session.cache.slots. `random` draws ids, and outlives this.
    FetchSessions(std::int32_t slots, RandomStream& random) : slots_(slots), random_(random) {}

    /// Makes `request` the full one that it stands for. Errors: those of a session, with which the
    /// whole request is answered.
    std::expected<Context, ErrorCode> begin(FetchRequest& request, Fetcher fetcher, Instant now);
    /// Makes the full `response` what is to be sent: with its session's id, and without what the
    /// client knows. Returns what a client over its quota is told instead; one of the next two
    /// says which it was.
    FetchResponse prepare(const Context& context, FetchResponse& response, Instant now);
    void on_sent(const Context& context, const FetchResponse& response);
    void on_withheld(const Context& context, const FetchResponse& response);

private:
    /// A topic's name or its id, and the partition's index.
    using Key = std::tuple<std::string, Uuid, std::int32_t>;
    struct CachedPartition {
        FetchRequest::FetchPartition asked;
        std::int64_t turn = 0;  ///< the lowest is read first
        /// As they were last told.
        std::int64_t high_watermark = -1;
        std::int64_t log_start_offset = -1;

        bool is_news(const FetchResponse::PartitionData& data) const;
    };
    struct Session {
        Fetcher fetcher;
        Instant created;
        Instant last_used;
        std::int32_t epoch = 1;  ///< of the next request
        std::int64_t turns = 0;
        std::map<Key, CachedPartition> partitions;

        void update(const std::vector<FetchRequest::FetchTopic>& topics);
        std::vector<FetchRequest::FetchTopic> in_full() const;
    };

    std::int32_t open(const Context& context, Instant now);
    bool evict_for(const Session& fresh);

    std::int32_t slots_;
    RandomStream& random_;
    std::map<std::int32_t, Session> sessions_;
};

}  // namespace brokerscope::core
