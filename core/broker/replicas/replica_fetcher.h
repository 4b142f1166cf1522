#pragma once
// Copying partitions from their leaders (AbstractFetcherThread.scala, ReplicaFetcherThread.scala).
//
// One fetcher a leader: a loop of long-polling Fetch requests over all partitions that we follow
// there. A leader that cannot be reached is tried again after replica.fetch.backoff.ms, and so is a
// partition that it refuses; the others go on meanwhile.

#include "core/broker/broker.h"
#include "core/broker/replicas/replica_manager.h"
#include "core/client/network_client.h"
#include "core/protocol/partitions/fetch.h"
#include "core/protocol/partitions/list_offsets.h"

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <vector>

namespace brokerscope::core {

/// What all fetchers of a broker share; outlives them.
struct FetcherContext {
    Env& env;
    NetworkClient& client;
    const BrokerOptions& options;
    ReplicaManager& replicas;
    const MetadataImage& image;
    std::function<BrokerEpoch()> own_epoch;
    std::function<bool()> is_leaving;  ///< a controlled shutdown is under way
};

class ReplicaFetcher {
public:
    ReplicaFetcher(FetcherContext& context, BrokerId leader);

    /// Follows `partition` from now on, in the leader epoch that it has.
    void add(const Partition& partition);
    void remove(const Partition& partition);
    void stop();
    bool follows(const Partition& partition) const;

private:
    using Key = TopicIdPartition;
    struct Following {
        Key key;
        PartitionSlot slot = 0;
        LeaderEpoch epoch;
        Instant ready_at;
        bool is_blocked = false;   ///< asks for offsets first, or waits for newer metadata
        bool was_fetched = false;  ///< in this epoch
        bool has_matched = false;  ///< the leader has found no divergence in this epoch
        bool is_in_sync = false;   ///< its last fetch reached the leader's high watermark
    };
    using Place = std::list<Following>::iterator;
    struct Sent {
        Key key;
        LeaderEpoch epoch;
        Offset offset;
        LeaderEpoch last_epoch;
        Offset log_start;
        PartitionSlot slot = 0;
        Following* following = nullptr;  ///< valid unless `has_removed_`
    };

    void fetch();
    bool choose_partitions();
    LeaderEpoch epoch_to_compare(const Following& following, LeaderEpoch last_epoch) const;
    void build(FetchRequest& request) const;
    void on_answer(const Answer<FetchResponse>& answer);
    bool take(const Sent& sent, const FetchResponse::PartitionData& data);
    void truncate(Following& following, Partition& partition,
                  const FetchResponse::PartitionData& data);
    void on_refused(Following& following, Partition& partition, ErrorCode error);
    void delay(Following& following);
    void ask_offsets(const Key& key);
    void on_offsets(const Key& key, LeaderEpoch epoch, const Answer<ListOffsetsResponse>& latest);
    void on_offsets(const Key& key, LeaderEpoch epoch, Offset end,
                    const Answer<ListOffsetsResponse>& earliest);
    void ask_offset(const Key& key, std::int64_t which, OnAnswer<ListOffsetsResponse> done);
    Following* find(const Key& key, LeaderEpoch epoch);
    Following& at(const Key& key) { return *places_.at(key); }

    FetcherContext& context_;
    BrokerId leader_;
    /// As a request lists them, and shares out what fits into its answer: who got something has to
    /// wait for the others (PartitionStates.updateAndMoveToEnd).
    std::list<Following> following_;
    std::map<Key, Place> places_;
    std::vector<Sent> sent_;  ///< the partitions of `request_`
    BrokerEpoch sent_epoch_{-1};
    RecurringRequest<FetchRequest> request_;
    bool has_removed_ = false;  ///< a partition, since `sent_` was made
    bool in_flight_ = false;
    bool stopped_ = false;
    bool quiet_ = false;  ///< the last exchange told nothing new and asked for the same
    Timer wake_;
};

/// The fetchers of a broker, by leader.
class ReplicaFetchers {
public:
    explicit ReplicaFetchers(FetcherContext context) : context_(std::move(context)) {}

    /// The partition's role or leader changed, or we are leaving and its ISR changed.
    void update(const Partition& partition);
    void stop();

private:
    bool is_given_up(const Partition& partition) const;

    FetcherContext context_;
    std::map<BrokerId, std::unique_ptr<ReplicaFetcher>> fetchers_;  ///< never removed
};

}  // namespace brokerscope::core
