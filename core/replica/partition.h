#pragma once
// One replica of one partition on this broker: its log, its high watermark, and its part as leader
// or follower (Kafka's Partition.scala, and what AbstractFetcherThread does to one partition).
//
//                 become_leader ┌──────────┐ become_leader (a newer leader epoch)
//      ┌──────┐ ───────────────▶│  leader  │
//      │ idle │                 └──────────┘
//      └──────┘ ───────────────▶┌──────────┐
//               become_follower │ follower │
//                               └──────────┘
//
// The partition decides and writes its log; it sends nothing. What others must hear of (waiting
// requests, the controller) it leaves as `PartitionNews`, which its broker takes after each call.
//
// Rules kept here: a high watermark never passes the end of its log and never falls on a leader;
// nobody reads above what he may (consumers the watermark, followers the end); every request is
// judged by leader epoch first; a follower cuts its log before it takes its leader's watermark
// (KAFKA-14704).

#include "core/base/error_code.h"
#include "core/env/env.h"
#include "core/log/log.h"
#include "core/replica/delayed_operations.h"
#include "core/replica/isr.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace brokerscope::core {

/// Who may join an ISR, as this broker's metadata says.
class Membership {
public:
    virtual ~Membership() = default;
    virtual Eligibility eligibility(BrokerId broker) const = 0;
};

/// What all replicas of a broker share; outlives them.
struct ReplicaContext {
    Env& env;
    BrokerId self;
    const Membership& membership;
    Fixes fixes;
    Duration lag_time_max = seconds(30);  ///< replica.lag.time.max.ms
};

/// What the controller says of a partition.
struct PartitionAssignment {
    std::vector<BrokerId> replicas;
    std::vector<BrokerId> isr;
    BrokerId leader = no_broker;
    LeaderEpoch leader_epoch = no_leader_epoch;
    PartitionEpoch partition_epoch{-1};
};

/// What a leader asks the controller for (AlterPartition). Broker epochs as the followers' fetches
/// told them; the leader's own is -1, its broker knows it.
struct IsrProposal {
    struct Member {
        BrokerId id;
        BrokerEpoch epoch;
    };
    LeaderEpoch leader_epoch;
    PartitionEpoch partition_epoch;
    std::vector<Member> isr;
};

/// What happened since it was last asked.
struct PartitionNews {
    bool appended = false;        ///< fetches may have something to read
    bool hw_advanced = false;     ///< produces may be done, consumers may have something to read
    bool role_changed = false;    ///< whatever waits must be looked at again
    bool truncated = false;       ///< a recovery point may have promised more than there is
    bool start_advanced = false;  ///< of this log or a follower's: DeleteRecords may be done
    bool storage_failed = false;  ///< the log takes no more calls, nor does its directory
    std::optional<IsrProposal> proposal;

    bool empty() const {
        return !(appended || hw_advanced || role_changed || truncated || start_advanced ||
                 storage_failed || proposal);
    }
};

struct AppendQuestion {
    BytesView records;
    std::int16_t acks = -1;
    std::int16_t produce_version = 0;
    TransactionProof proof = {};
};

struct AppendAnswer {
    ErrorCode error = ErrorCode::none;
    std::string_view reason;  ///< a static string
    Offset base_offset{-1};   ///< of the first copy, if this is a duplicate
    std::int32_t count = 0;
    bool duplicate = false;
    WallTime append_time{-1};  ///< of a topic with LogAppendTime
    /// acks=all: answer once the high watermark is here.
    Offset required{0};
    std::vector<InvalidRecord> invalid_records = {};
    bool is_malformed = false;  ///< see Refusal
};

/// What somebody wants to read. `replica` -1: a consumer.
struct FetchQuestion {
    BrokerId replica = no_broker;
    BrokerEpoch replica_epoch{-1};
    LeaderEpoch current_leader_epoch = no_leader_epoch;
    LeaderEpoch last_fetched_epoch = no_leader_epoch;
    Offset offset;
    Offset log_start_offset{-1};
    std::int32_t max_bytes = 0;
    bool at_least_one_batch = false;  ///< even if it is larger than `max_bytes` (KIP-74)
    Offset segment{-1};        ///< where `offset` lay when the question was parked; -1: it was not
    bool needs_leader = true;  ///< false: a follower may serve it too (KIP-392)
    bool is_read_committed = false;
    bool is_throttled = false;  ///< it gets no records for now, but counts as a fetch (KIP-73)

    bool is_from_follower() const { return replica != no_broker; }
};

struct FetchAnswer {
    ErrorCode error = ErrorCode::none;
    Offset hw{-1};
    Offset log_start_offset{-1};
    std::optional<EpochEnd> diverging;
    SharedBytes records;
    Offset lso{-1};
    std::vector<AbortedTxn> aborted = {};    ///< for read_committed
    BrokerId preferred_replica = no_broker;  ///< where the consumer should fetch instead
};

/// Who sends a ListOffsets request.
enum class OffsetsAsker : std::uint8_t {
    consumer,        ///< sees committed records, at the leader
    replica,         ///< sees all records, at the leader
    debugger,        ///< sees all records, at any replica (replica ID -2)
    read_committed,  ///< a consumer that sees only what is below the last stable offset
};

/// The timestamps in a ListOffsets request that have a special meaning (ListOffsetsRequest.java).
enum class OffsetsQuery : std::int64_t {
    latest = -1,
    earliest = -2,
    max_timestamp = -3,
    earliest_local = -4,
    latest_tiered = -5,
    earliest_pending_upload = -6,
};

/// Is it worth answering a parked fetch? `complete`: at once, whatever it will say.
struct FetchProspect {
    bool complete = false;
    std::int64_t bytes = 0;
};

/// Where a parked Produce stands.
struct AckStatus {
    bool done = false;
    ErrorCode error = ErrorCode::none;
};

/// The controller's answer to a proposal.
struct IsrVerdict {
    ErrorCode error = ErrorCode::none;
    LeaderEpoch leader_epoch = no_leader_epoch;
    PartitionEpoch partition_epoch{-1};
    std::vector<BrokerId> isr;
};

enum class ReplicaRole : std::uint8_t { idle, leader, follower };

class Partition {
public:
    /// `context` and `log`, which is ready and has its topic's configuration, outlive the
    /// partition. `hw` is the checkpointed watermark.
    Partition(ReplicaContext& context, TopicPartition name, Uuid topic_id, PartitionSlot slot,
              Log& log, Offset hw);

    const TopicPartition& name() const { return name_; }
    const Uuid& topic_id() const { return topic_id_; }
    PartitionSlot slot() const { return slot_; }
    trace::Partition trace_name() const { return trace_name_; }
    ReplicaRole role() const { return role_; }
    bool is_leader() const { return role_ == ReplicaRole::leader; }
    BrokerId leader() const { return leader_; }
    LeaderEpoch leader_epoch() const { return leader_epoch_; }
    PartitionEpoch partition_epoch() const { return isr_.partition_epoch(); }
    const IsrState& isr() const { return isr_; }
    Offset high_watermark() const { return hw_; }
    Offset last_stable_offset() const { return log_.last_stable_offset(hw_); }
    Offset log_start_offset() const { return log_.log_start_offset(); }
    Offset log_end_offset() const { return log_.log_end_offset(); }
    Log& log() { return log_; }
    /// As the leader knows them.
    std::span<const FollowerProgress> followers() const { return followers_; }
    /// Loads what a fetch reads into the CPU's cache. A short loop over hundreds of partitions
    /// overlaps these loads, where the fetch itself would wait for each in turn. GCC drops a call
    /// that only prefetches, unless it is inlined.
    [[gnu::always_inline]] void prefetch() const {
        if (role_ == ReplicaRole::idle) return;  // its log may be gone
        log_.prefetch();
        __builtin_prefetch(&news_.proposal);
        __builtin_prefetch(followers_.data());
    }

    /// Acts by what the metadata says; older partition epochs change nothing.
    void apply(const PartitionAssignment& assignment);
    /// This broker has no part in the partition any more, or the log is about to be closed.
    void stop();
    /// Its topic is gone: whoever asks from now on is told UNKNOWN_TOPIC_OR_PARTITION, and the log
    /// is not touched any more.
    void end();
    /// The same after a reassignment has removed this replica, with NOT_LEADER_OR_FOLLOWER.
    void leave();
    /// The disk has failed under its log: whoever asks is told KAFKA_STORAGE_ERROR until the broker
    /// starts again (Partition.markOffline).
    void fail();
    /// None of these three has happened.
    bool is_served() const { return gone_ == ErrorCode::none; }
    /// What happened since the last call.
    PartitionNews take_news();
    bool has_news() const { return !news_.empty(); }

    // As leader.

    /// Writes one batch of a client. Errors: NOT_LEADER_OR_FOLLOWER, NOT_ENOUGH_REPLICAS,
    /// KAFKA_STORAGE_ERROR, those of `validate_client_append` and of producer state.
    AppendAnswer append_as_leader(const AppendQuestion& question);
    /// Writes a transaction's marker. `transaction_version` is that of its producer. Errors: those
    /// above, INVALID_PRODUCER_EPOCH and TRANSACTION_COORDINATOR_FENCED.
    AppendAnswer append_marker(const TxnMarker& marker, std::int16_t transaction_version,
                               std::int16_t acks);
    /// See ProducerStateManager::start_verification.
    std::expected<std::uint64_t, ErrorCode> start_verification(ProducerId id, ProducerEpoch epoch,
                                                               Sequence sequence, bool bumps_epoch);
    /// Is everything below `required` committed, and by enough replicas?
    AckStatus ack_status(Offset required) const;
    /// Reads; a follower's question is also remembered as its progress, unless `peek`.
    FetchAnswer fetch(const FetchQuestion& question, bool peek = false);
    /// Is the question valid and at the end of the log? Then `fetch` returns only the high
    /// watermark and the log start offset. A quick test for idle partitions: false proves nothing.
    bool is_at_end(const FetchQuestion& question) const {
        return is_leader() && question.current_leader_epoch == leader_epoch_ &&
               question.offset == log_end_offset() &&
               (question.last_fetched_epoch == no_leader_epoch ||
                question.last_fetched_epoch == log_.epochs().latest_epoch());
    }
    /// `fetch` for a question that `is_at_end`. False: nothing was done, and `fetch` has an error.
    bool fetch_at_end(const FetchQuestion& question, bool peek, Instant now);
    /// Reads what is in the log, committed or not: for a coordinator that keeps its records here.
    std::expected<ReadResult, ErrorCode> read_own(Offset from, std::int64_t max_bytes);
    /// What `fetch` would find, without reading it.
    FetchProspect prospect(const FetchQuestion& question) const;
    /// The question waits from now on.
    void park(FetchQuestion& question) const;
    /// End of `epoch` in our log, for OffsetForLeaderEpoch (KIP-101, KIP-279).
    std::expected<EpochEnd, ErrorCode> end_offset_for(LeaderEpoch current_epoch,
                                                      LeaderEpoch epoch) const;
    /// What ListOffsets returns for a timestamp (Partition.fetchOffsetForTimestamp).
    std::expected<TimedOffset, ErrorCode> list_offset(LeaderEpoch current_epoch, OffsetsQuery query,
                                                      OffsetsAsker asker);
    /// The end that ListOffsets(latest) tells. OFFSET_NOT_AVAILABLE while our watermark is below
    /// the start of our epoch.
    std::expected<Offset, ErrorCode> latest_offset(LeaderEpoch current_epoch,
                                                   bool from_follower) const;
    /// Start of the log, as ListOffsets(earliest) tells.
    std::expected<Offset, ErrorCode> earliest_offset(LeaderEpoch current_epoch) const;
    /// The log begins at `before` from now on; -1: at the high watermark. Returns where that is.
    /// Errors: NOT_LEADER_OR_FOLLOWER, OFFSET_OUT_OF_RANGE, KAFKA_STORAGE_ERROR, and
    /// POLICY_VIOLATION for a topic that is only compacted.
    std::expected<Offset, ErrorCode> delete_records(Offset before);
    /// Below it no living replica has anything; nothing if we do not lead.
    std::optional<Offset> low_watermark() const;
    /// Proposes to leave out who lags. Called every replica.lag.time.max.ms / 2.
    void shrink_isr();
    /// The answer to the proposal that is in flight.
    void on_isr_verdict(const IsrVerdict& verdict);

    // As follower.

    struct FetchPosition {
        Offset offset;
        LeaderEpoch last_epoch = no_leader_epoch;
    };
    FetchPosition fetch_position() const {
        return {.offset = log_end_offset(),
                .last_epoch = log_.epochs().latest_epoch().value_or(no_leader_epoch)};
    }
    struct FetchedData {
        BytesView records;
        Offset leader_hw;
        Offset leader_log_start;
    };
    /// Appends what the leader sent for `fetch_position` and takes its watermark over.
    std::expected<void, ErrorCode> take_fetched(const FetchedData& data);
    /// The leader's log ends for our last epoch before ours does: cuts ours. True if both now agree
    /// as far as we know; otherwise the next fetch finds the next older epoch.
    std::expected<bool, ErrorCode> truncate_on_divergence(EpochEnd leader_end);
    /// The leader's log lies wholly elsewhere (OFFSET_OUT_OF_RANGE): [start, end).
    std::expected<void, ErrorCode> truncate_to_leader(Offset leader_start, Offset leader_end);

    // In any part.

    /// One step of what retention asks for (Log::retain_step). True: there is more to do.
    bool retain_step();

    /// Makes the log durable if flush.ms ask for it. True: there was something to do.
    bool flush_if_old();

    /// What there is to compact (Log::find_dirt); nothing where the policy does not ask for it.
    std::optional<Log::Dirt> find_dirt(Offset clean_to) const;
    /// One step of a compaction that was begun (Log::compact_step). False: it is over.
    bool compact_step();
    /// Did it come to its end, which was `to`? Not if the topic was deleted meanwhile.
    bool is_clean(Offset to) const { return role_ != ReplicaRole::idle && log_.is_clean(to); }

    /// Reports a state.digest.
    void emit_digest();

private:
    FollowerProgress* find_follower(BrokerId id);
    ErrorCode check_epoch(LeaderEpoch current_epoch, bool needs_leader = true) const;
    std::expected<ReadResult, LogError> read_for_consumer(ReadRequest request);
    std::optional<FetchAnswer> check_divergence(const FetchQuestion& question) const;
    std::int32_t effective_min_isr() const;
    void become_leader(const PartitionAssignment& assignment);
    void become_follower(const PartitionAssignment& assignment);
    void adopt_isr(const std::vector<BrokerId>& isr, PartitionEpoch epoch);
    void set_replicas(const std::vector<BrokerId>& replicas, bool is_new_leader);
    void judge_eligibility();
    void record_fetch(const FetchQuestion& question, FollowerProgress& follower, Instant now);
    void propose();
    void advance_hw();
    void report_lso();
    Offset end_for(const FetchQuestion& question) const;
    std::expected<void, ErrorCode> begin_with_batch(BytesView records);
    void set_follower_hw(Offset leader_hw);
    std::expected<void, ErrorCode> truncate_to(Offset offset);
    AppendAnswer refuse(const AppendQuestion& question, ErrorCode error, std::string_view reason);
    void count_append();
    ErrorCode storage_error(LogError error);

    ReplicaContext& context_;
    TopicPartition name_;
    Uuid topic_id_;
    PartitionSlot slot_;
    trace::Partition trace_name_;
    Log& log_;
    Offset hw_;
    ReplicaRole role_ = ReplicaRole::idle;
    ErrorCode gone_ = ErrorCode::none;  ///< what whoever asks is told, once it is served no more
    BrokerId leader_ = no_broker;
    LeaderEpoch leader_epoch_ = no_leader_epoch;
    PartitionNews news_;
    Offset epoch_start_;  ///< as leader: our log's end when we began to lead
    IsrState isr_;
    std::vector<FollowerProgress> followers_;  ///< as leader: all other replicas
    Bytes scratch_;
    std::int32_t appends_since_digest_ = 0;
    std::optional<Offset> reported_lso_;  ///< while it is below the high watermark
    bool is_uncleanable_ = false;         ///< compaction has failed, and is not tried again
};

}  // namespace brokerscope::core
