#pragma once
// A consumer (KafkaConsumer.java, Fetcher.java, OffsetFetcher.java, SubscriptionState.java of Kafka
// 4.1). It is told its partitions by `assign`, or by its group after `subscribe`.
//
// Each partition has a position and is in one of these phases:
//
//   awaiting_committed (with a group) --nothing committed--+
//        | OffsetFetch                                     v
//        +---------> fetching <--ListOffsets-- awaiting_reset
//                     |  ^  |                              ^
//      leader changed |  |  +-------- out of range --------+
//                     v  | history agrees, or truncated: back to where it still agrees (KIP-320)
//                  awaiting_validation: OffsetForLeaderEpoch
//
// One Fetch a broker is on its way at a time, and none to a broker whose last answer the
// application has not taken yet. The application polls when `on_available` said so, or when it
// likes.
//
// A member of a group polls whenever it is free: only inside `poll` does it take part in
// rebalances, as in Kafka. A poll that returns nothing means that the application waits there, and
// so it does from `subscribe` on; one that returns records begins max.poll.interval.ms.
//
// The owner is a node's handler; it passes on the inputs of the connections that `handles` names.

#include "core/base/fixes.h"
#include "core/base/rounds.h"
#include "core/client/cluster_metadata.h"
#include "core/config/consumer_config.h"
#include "core/consumer/auto_commit.h"
#include "core/consumer/fetched_batches.h"
#include "core/consumer/owned_partitions.h"

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::core {

class GroupClient;
struct FetchRequest;
struct FetchResponse;
struct ListOffsetsResponse;
struct OffsetForLeaderEpochResponse;

struct ConsumerOptions {
    std::string client_id;
    std::vector<Endpoint> bootstrap;
    ConsumerConfig config;
    VersionCaps caps;
    Fixes fixes;
    ClientProfile profile = ClientProfile::java;
    /// librdkafka's enable.auto.offset.store: false if the application calls `store` itself.
    bool auto_offset_store = true;
    /// The application polls whenever it is free, until a poll returns nothing. The Java profile
    /// then works only inside `poll`, as in Kafka: a poll that returns records sends one more round
    /// of requests, and nothing else is fetched, reset or reported until the next poll.
    bool polls_whenever_free = false;
    /// As Sarama does: a committed offset counts only if it is not past the leader's latest offset.
    /// Otherwise auto.offset.reset applies.
    bool checks_committed_offset = false;
};

struct ConsumerCallbacks {
    /// Records wait for `poll`. Called when there were none before: poll until `has_available` says
    /// no.
    std::function<void()> on_available;
    /// What Kafka's consumer throws: no position and no reset policy, or a position that is gone or
    /// truncated and no policy (offset_out_of_range), a damaged batch (corrupt_message), or another
    /// refusal for good. The partition stands still until `seek` or `assign`.
    std::function<void(const TopicPartition&, ErrorCode)> on_error;
    /// What a member of a group is told of its partitions.
    OwnershipCallbacks ownership = {};
    /// What Kafka's `poll` throws about the group (fenced_instance_id, group_max_size_reached, …).
    /// The next `poll` tries again.
    std::function<void(ErrorCode)> on_group_error = {};
};

/// Records for the application: a range of one batch, without a gap in the offsets.
struct PolledRecords {
    TopicPartition partition;
    FetchedRange range;
};

/// What an application's poll loop needs from a Consumer or a ShareConsumer.
class RecordSource {
public:
    virtual ~RecordSource() = default;
    virtual std::vector<PolledRecords> poll() = 0;
    virtual void subscribe(std::set<std::string> topics) = 0;
    virtual bool is_caught_up() const = 0;
    virtual void close(std::function<void()> done) = 0;
    virtual bool handles(ConnectionId connection) const = 0;
    /// Pre: it handles the connection.
    virtual NetworkClient& network_of(ConnectionId connection) = 0;
};

class Consumer : public RecordSource {
public:
    Consumer(Env& env, ConsumerOptions options, ConsumerCallbacks callbacks);
    ~Consumer() override;

    struct Assignment {
        TopicPartition partition;
        /// Absent: behind what its group has committed, else by auto.offset.reset.
        std::optional<Offset> from = std::nullopt;
    };
    /// Reads these partitions from now on, and no others. What was fetched and not polled is
    /// dropped; partitions that stay keep their positions unless `from` says otherwise.
    void assign(const std::vector<Assignment>& assignments);
    /// Joins the group and reads what it gives us of these topics. Pre: a group.id, nothing
    /// assigned, some topics.
    void subscribe(std::set<std::string> topics) override;

    /// Tells the group how far we are. An answer to an async commit is told at the next poll, or
    /// while we wait in one; after a sync one the application does not poll until it is answered.
    /// Pre: a group.id.
    void commit(Offsets offsets, CommitMode mode, OnCommitted on_answer);
    /// Behind everything that polls have returned: what Kafka commits if it is not told what.
    Offsets consumed() const;
    /// librdkafka: these may be committed automatically. Pre: a group.id.
    void store(const Offsets& offsets);

    /// The next record to poll. Pre: assigned.
    void seek(const TopicPartition& partition, Offset to);
    /// KafkaConsumer.seekToBeginning and seekToEnd. Pre: assigned.
    void seek_to_beginning(const TopicPartition& partition);
    void seek_to_end(const TopicPartition& partition);
    /// offsetsForTimes, and seek to the first record of `time` or later; to the end where there is
    /// none, as kafka-consumer-groups does it. Pre: assigned.
    void seek_to_time(const TopicPartition& partition, WallTime time);
    /// Nothing of a paused partition is fetched or polled. Pre: assigned.
    void pause(const TopicPartition& partition);
    void resume(const TopicPartition& partition);

    /// At most max.poll.records records, in order of offsets within a partition; moves the
    /// positions behind them and fetches on. Empty if none are here.
    std::vector<PolledRecords> poll() override;
    bool has_available() const;

    /// Where the next poll of the partition begins; nothing while it is being found out.
    std::optional<Offset> position(const TopicPartition& partition) const;
    /// As of the last answer; nothing before the first.
    std::optional<Offset> high_watermark(const TopicPartition& partition) const;
    /// Records between the two, or up to the last stable offset with read_committed; nothing while
    /// one of them is not known (KafkaConsumer.currentLag).
    std::optional<std::int64_t> lag(const TopicPartition& partition) const;
    /// No partition has a lag, and the group, if any, is not about to give us others.
    bool is_caught_up() const override;
    /// What we read now, in order.
    PartitionList assignment() const;
    /// The member ID and generation that the application last polled with
    /// (KafkaConsumer.groupMetadata). Pre: a group.id.
    MemberIdentity group_metadata() const;

    /// In good order: commits if enable.auto.commit says so, gives all partitions up
    /// (`on_revoked`), leaves the group, closes, and calls `done`; within 30 s (Kafka's default).
    void close(std::function<void()> done) override;
    /// Closes the connections. Nothing is called any more.
    void close();

    bool handles(ConnectionId connection) const override;
    void on_connected(ConnectionId connection) { network_of(connection).on_connected(connection); }
    void on_frame(ConnectionId connection, const Frame& frame) {
        network_of(connection).on_frame(connection, frame);
    }
    void on_closed(ConnectionId connection, CloseReason reason) {
        network_of(connection).on_closed(connection, reason);
    }

private:
    enum class Phase : std::uint8_t {
        awaiting_committed,
        awaiting_reset,
        awaiting_validation,
        fetching,
        stopped,
    };
    /// What a leader is asked for to find a position (ListOffsets), and why.
    struct Sought {
        std::int64_t timestamp = 0;
        std::string_view policy;
        std::optional<Offset> committed = {};  ///< to be checked against the result
    };
    struct Broker;
    struct Partition {
        TopicPartition id;
        trace::Partition traced;
        Phase phase = Phase::awaiting_reset;
        bool paused = false;
        bool held = false;             ///< about to be given up (KAFKA-14196)
        bool asking = false;           ///< about its offset or epoch
        std::optional<Sought> sought;  ///< by a seek; none: what auto.offset.reset says
        std::optional<Offset> position;
        LeaderEpoch position_epoch = no_leader_epoch;  ///< of the record before the position
        LeaderAndEpoch leader;        ///< that the position is known to be valid for
        std::int64_t generation = 0;  ///< of the position: answers to older ones are stale
        std::int32_t failures = 0;    ///< in a row
        Instant retry_at;             ///< nothing is asked before
        std::optional<FetchedBatches> fetched;
        std::optional<Offset> high_watermark;
        std::optional<Offset> readable_end;  ///< with read_committed, the last stable offset
        BrokerId read_replica = no_broker;   ///< a follower to fetch from (KIP-392)
        Instant read_replica_until;
        std::int64_t metadata_revision = -1;  ///< with which `leader` was last compared
        const Broker* last_source = nullptr;  ///< of its latest fetch
    };
    /// One partition of a request.
    struct Asked {
        TopicPartition id;
        std::int64_t generation = 0;
        Offset offset;
        LeaderEpoch epoch;
    };
    struct Broker {
        BrokerId id;
        bool fetching = false;
        /// The last fetch brought nothing: asking the same again changes nothing.
        bool brought_nothing = false;
        std::vector<Asked> last_asked;
    };
    using ByBroker = std::map<BrokerId, std::vector<Partition*>>;

    // consumer.cpp
    void run();
    void run_once();
    Partition* find(const TopicPartition& id);
    const Partition* find(const TopicPartition& id) const;
    Partition* still(const Asked& asked);
    void move(Partition& partition, Offset to, LeaderEpoch epoch);
    void drop_fetched(Partition& partition);
    void report_reset(const Partition& partition, std::optional<Offset> from,
                      std::string_view policy);
    void fail(Partition& partition, ErrorCode error);
    void back_off(Partition& partition);
    Asked asked(const Partition& partition) const;
    void tell();
    bool awaits_callback() const;
    Partition& add(const TopicPartition& id);

    // grouped.cpp
    NetworkClient& network_of(ConnectionId connection) override;
    std::unique_ptr<GroupClient> make_group();
    void own(const std::set<TopicPartition>& owned);
    void hold(const PartitionList& going);
    void begin_to_read(Partition& partition);
    void ask_committed(const std::vector<Partition*>& of);
    void on_committed(const std::vector<Asked>& asked,
                      const std::expected<OffsetCommits::Committed, ErrorCode>& answer);
    void store_polled(const std::vector<PolledRecords>& polled);

    // positions.cpp
    void follow_leader(Partition& partition);
    void validate(Partition& partition);
    void ask_reset(Partition& partition);
    Sought sought_by_policy() const;
    void seek_by(const TopicPartition& id, Sought sought);
    void ask_offsets(const Endpoint& to, const std::vector<Partition*>& of);
    void on_offsets(const std::vector<Asked>& asked, const Answer<ListOffsetsResponse>& answer);
    void on_offset(Partition& partition, ErrorCode error, Offset offset);
    void ask_epochs(const Endpoint& to, const std::vector<Partition*>& of);
    void on_epochs(const std::vector<Asked>& asked,
                   const Answer<OffsetForLeaderEpochResponse>& answer);
    void on_epoch(Partition& partition, ErrorCode error, LeaderEpoch epoch, Offset end);
    void ask_leader_again(Partition& partition);
    bool retry_later(Partition& partition, ErrorCode error);

    // fetcher.cpp
    bool is_fetchable(const Partition& partition) const;
    BrokerId broker_to_read(Partition& partition);
    bool set_read_replica(Partition& partition, BrokerId replica);
    void fetch(BrokerId broker, const Endpoint& to, const std::vector<Partition*>& of);
    FetchRequest fetch_request(const std::vector<Partition*>& of, SendOptions& send) const;
    void on_fetched(BrokerId broker, const std::vector<Asked>& asked,
                    const Answer<FetchResponse>& answer);
    bool take_fetched(const Asked& asked, const auto& told);
    void on_fetch_error(Partition& partition, ErrorCode error);
    bool poll_partition(Partition& partition, std::int32_t& left,
                        std::vector<PolledRecords>& polled);

    Env& env_;
    ConsumerOptions options_;
    ConsumerCallbacks callbacks_;
    NetworkClient network_;
    ClusterMetadata metadata_;
    std::unique_ptr<GroupClient> group_;  ///< none without a group.id
    ExponentialBackoff backoff_;
    RandomStream& jitter_;
    std::map<TopicPartition, std::unique_ptr<Partition>> partitions_;
    /// In the order in which they are asked for: who got records goes to the end.
    std::vector<Partition*> order_;
    std::deque<Partition*> available_;  ///< with `fetched`, first come first
    std::map<BrokerId, Broker> brokers_;
    std::int64_t generation_ = 0;
    MemberIdentity last_identity_;
    Rounds rounds_;
    bool tell_available_ = false;
    bool is_outside_poll_ = false;  ///< see `polls_whenever_free`
    bool may_prefetch_ = false;     ///< one round of requests, although outside `poll`
    std::vector<std::pair<TopicPartition, ErrorCode>> errors_;  ///< to tell
    std::vector<ErrorCode> group_errors_;                       ///< likewise
    Instant wake_at_;
    Timer wake_;
};

}  // namespace brokerscope::core
