#pragma once
// What clients saw, told by the trace alone: the black box that the checks judge.
//
// One pass over the events keeps, for every client, its business records (`shop/3`) and what became
// of each send; for every batch, which records it holds and under which content it travelled; for
// every consumer (the *scope* of a count), what it polled, processed and effected; and, from the
// audit, what can still be read. Which record lies at an offset follows from (partition, offset of
// the batch, content), never from a broker's own word. A topic that is deleted and made again has
// new partitions of the old names; those of its first life stay, and can no longer be read.

#include "core/base/flat_map.h"
#include "core/trace/events.h"
#include "sim/events/batch_contents.h"
#include "sim/events/offset_set.h"
#include "sim/events/reader_progress.h"
#include "sim/judge/check/effect_log.h"
#include "sim/judge/check/share_deliveries.h"
#include "sim/judge/check/transaction_history.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace trace = core::trace;

/// Index of a client or of a partition in the history's own lists.
using ClientIndex = std::uint32_t;
using PartitionIndex = std::uint32_t;
using BatchIndex = std::uint32_t;

/// A business record: client and number from 1; `n` 0 is "no known record".
struct RecordSlot {
    ClientIndex client = 0;
    std::int64_t n = 0;
    friend auto operator<=>(RecordSlot, RecordSlot) = default;
    explicit operator bool() const { return n > 0; }
};

/// What became of one business record, over all its sends.
struct RecordState {
    trace::EventId sent = trace::no_event;   ///< its first send(): the order of sending
    trace::EventId acked = trace::no_event;  ///< in a transaction: when its commit succeeded
    PartitionIndex partition = 0;
    std::uint16_t sends = 0;
    std::int16_t calls_open = 0;  ///< direct calls
    bool failed = false;          ///< the client was told that it was certainly not written
    bool unknown = false;         ///< the client was told that nobody can say
    bool alarmed = false;
    bool withdrawn = false;  ///< its application chose to abort its transaction
    // Of a record that went by direct calls and lies in no log.
    bool called = false;
    bool call_failed = false;
    bool batched = false;  ///< otherwise `partition` means nothing
};

/// What a record was given when it was made.
struct MadeAs {
    std::uint64_t key = 0;    ///< hash of its key, 0 without one
    std::int64_t number = 0;  ///< place in the business order, 0 without one
    bool deletes = false;     ///< a tombstone: it has no value
};

struct ClientState {
    trace::Name name;
    std::vector<RecordState> records;  ///< record n at n - 1
    std::vector<MadeAs> made;          ///< likewise, up to the last that was given something
    std::vector<RecordSlot> origins;   ///< likewise: the first record that it was derived from
    std::vector<BatchIndex> batches;   ///< of its present life, batch number b at b - 1
    std::uint32_t lives = 0;
    /// So many of its records were sent before it ended itself because of an error, or in the very
    /// call during which it did.
    std::int64_t sent_before_stop = 0;
    bool is_stopping = false;
    std::int64_t refused = 0;  ///< records that never reached a batch
};

enum class BatchOutcome : std::uint8_t { open, acknowledged, failed, unknown };

struct BatchState {
    ClientIndex client = 0;
    std::uint32_t life = 0;
    PartitionIndex partition = 0;
    BatchContents records;
    trace::ContentHash content;
    std::int32_t attempts = 0;
    BatchOutcome outcome = BatchOutcome::open;
    bool appended = false;         ///< by any leader
    core::Offset base_offset{-1};  ///< as acknowledged; -1: nobody knows
    trace::EventId first_sent = trace::no_event;
    trace::EventId ended = trace::no_event;
    BatchIndex same_content = core::FlatMap::none;  ///< an earlier batch with the same content
    TransactionIndex transaction = no_transaction;
};

/// A stretch of a log as somebody read it.
struct Reading {
    trace::Name node;     ///< who read it
    core::Offset offset;  ///< of the first record
    std::int32_t count = 0;
    core::Offset batch_offset;
    std::int32_t index = 0;  ///< of the first record in its batch
    trace::ContentHash content;
    trace::EventId event = trace::no_event;
    bool control = false;
};

/// A row of a client's own database, for a record of its own.
struct OwnRowId {
    trace::Name client;
    trace::Name table;
    std::int64_t number = 0;
    friend auto operator<=>(const OwnRowId&, const OwnRowId&) = default;
};
struct OwnRow {
    trace::EventId written = trace::no_event;
    trace::EventId undone = trace::no_event;
};

/// Consecutive records whose send or call failed with one error. They may have been sent again.
struct FailedSendRange {
    RecordSlot first;
    std::int64_t count = 0;
    core::ErrorCode error = core::ErrorCode::none;
    trace::EventId event = trace::no_event;  ///< of the first
    bool is_refusal = false;                 ///< by send() itself
};

/// What a service did for a record that it was called with.
struct CalledEffect {
    RecordSlot record;
    trace::Name service;
    trace::Name effect;
    trace::EventId event = trace::no_event;
};

/// A consumer's position moved other than by reading on. `to` -1: it has none until it is told one
/// (a partition that its group gave it).
struct PositionReset {
    trace::Name node;
    core::Offset from;
    core::Offset to;
    trace::EventId event = trace::no_event;
    trace::Name policy;         ///< as in the event: `committed`, `latest`, `seek` and so on
    core::Offset log_start{0};  ///< the highest of any replica at that time
};

/// An offset that a group's coordinator stored.
struct GroupCommit {
    core::Offset offset;
    trace::Name client;  ///< who committed it
    trace::EventId event = trace::no_event;
    /// It lies beyond a record that its committer had polled and not processed: the lowest such.
    std::optional<core::Offset> ahead_of;
};

/// One consumer: a group, or a consumer without one, named by its node.
struct ScopeState {
    trace::Name name;
    struct PartitionProgress {
        std::vector<Reading> polled;
        std::vector<PositionReset> resets;
        std::vector<GroupCommit> commits;
        ReaderProgress reader;
        /// Polled by the owner and not processed yet.
        OffsetSet open;
        /// What is committed beyond which open record, until the coordinator's word: by offset.
        std::map<core::Offset, core::Offset> ahead;
        /// Failed, and skipped by the application.
        std::set<core::Offset> given_up = {};
        ShareDeliveries share = {};
        /// Was its position ever at or before this offset, and later set past it? In between, the
        /// scope may have had no position, as when its committed offset has expired.
        bool passed_over(core::Offset offset) const {
            const auto is_before = [&](core::Offset position) {
                return position >= core::Offset{0} && position <= offset;
            };
            bool was_before = false;
            for (const PositionReset& reset : resets) {
                was_before = was_before || is_before(reset.from) || is_before(reset.to);
                if (was_before && offset < reset.to) return true;
            }
            return false;
        }
    };
    std::map<PartitionIndex, PartitionProgress> partitions;
    trace::EventId coordinated_since;  ///< when its coordinator became one
    EffectLog effects;                 ///< named effects
    EffectLog processed;               ///< successes
    /// Duplicates that an inbox filtered out. They are not in `processed`.
    EffectLog filtered;
    /// The records that it emitted or sent to a dead-letter topic, each with its input, in order.
    std::vector<std::pair<RecordSlot, Effect>> outputs;
    /// For entries of `effects` and `processed` that wrote a row: the record that the row names. In
    /// event order. An offset alone is ambiguous once a log has been truncated.
    std::vector<std::pair<trace::EventId, RecordSlot>> rows;
    /// The effects and processed records of members that no longer owned the partition, and whose
    /// they are. The offset may hold another record for the new owner.
    std::vector<std::pair<trace::EventId, trace::Name>> of_former_owners;
    std::set<trace::Name> stopped;  ///< members that ended themselves because of an error
    bool met_damage = false;        ///< one of them at a batch whose checksum is wrong
};

struct AuditedPartition {
    bool readable = false;
    core::Offset log_start;
    core::Offset hw;
    std::vector<Reading> batches;
};

/// Counts of the report that are not checks (SCENARIO_FORMAT "Counts").
struct Counts {
    std::int64_t sent = 0, acked = 0, failed = 0, unknown = 0, polled = 0, processed = 0;
    std::int64_t alarms = 0, retries = 0, elections = 0, rebalances = 0;
    std::int64_t dead_letters = 0, waiting = 0;  ///< from the account, so only in a report
};

class ClientHistory {
public:
    void on_event(const trace::Event& event);
    /// What `node` reads counts for `group` from now on. Before its first poll.
    void set_group(trace::Name node, trace::Name group) { group_of_[node] = group; }
    /// `node` does nothing with what it polls: no record of it waits to be processed.
    void set_only_polls(trace::Name node) { only_polls_.insert(node); }
    /// `node` does not give up a record that it fails to process, so that record is unfinished.
    void set_keeps_failures(trace::Name node) { keeps_failures_.insert(node); }
    /// `node` never retries such a record.
    void set_skips_failures(trace::Name node) { skips_failures_.insert(node); }

    /// `node` will probably send `count` more records. Reserving room for them halves the memory.
    void expect_records(trace::Name node, std::int64_t count) { expected_records_[node] += count; }

    /// Null unless `group` is a share group that has read the partition.
    const ShareDeliveries* share_deliveries(trace::Name group, PartitionIndex partition) const;
    /// Does its process run, by the last event?
    bool is_running(trace::Name node) const { return running_.contains(node); }

    /// The error that made an application stop itself, if its latest process did.
    std::optional<core::ErrorCode> stopped_by(trace::Name node) const;
    /// Was this partition deleted with its topic?
    bool is_deleted(PartitionIndex partition) const;
    /// The event that deleted it, or `no_event`.
    trace::EventId deleted_at(PartitionIndex partition) const;

    const std::vector<ClientState>& clients() const { return clients_; }
    const std::vector<trace::Partition>& partitions() const { return partitions_; }
    const std::vector<BatchState>& batches() const { return batches_; }
    const std::vector<ScopeState>& scopes() const { return scopes_; }
    /// By partition index; a partition without an audit is unreadable.
    const std::vector<AuditedPartition>& audit() const { return audit_; }
    /// Of services, in order.
    const std::vector<CalledEffect>& called_effects() const { return called_effects_; }
    const std::map<OwnRowId, OwnRow>& own_rows() const { return own_rows_; }
    /// In order.
    const std::vector<FailedSendRange>& failures() const { return failures_; }
    /// By batch: when a request with it was first lost or rejected. With acks=0, its producer never
    /// learns of that.
    const std::map<BatchIndex, trace::EventId>& unwritten_requests() const { return unwritten_; }
    /// When compaction first removed this offset from a replica, or `no_event`.
    trace::EventId compacted_at(PartitionIndex partition, core::Offset offset) const;
    /// Record `number` of a client; empty if it never sent one of that number.
    RecordSlot record_of(trace::Name client, std::int64_t number) const;
    const Counts& counts() const { return counts_; }
    const TransactionHistory& transactions() const { return transactions_; }
    /// What one client or consumer did; zero for a node that is neither.
    const Counts& counts_of(trace::Name node) const;

    const RecordState& state(RecordSlot record) const {
        return clients_[record.client].records[static_cast<std::size_t>(record.n - 1)];
    }
    MadeAs made_as(RecordSlot record) const {
        const std::vector<MadeAs>& made = clients_[record.client].made;
        const auto place = static_cast<std::size_t>(record.n - 1);
        return place < made.size() ? made[place] : MadeAs{};
    }
    /// The batch that lies at `base_offset` of a partition with this content; nothing for bytes
    /// that no client of the run sent.
    std::optional<BatchIndex> batch_at(PartitionIndex partition, core::Offset base_offset,
                                       trace::ContentHash content) const;
    /// The record at place `index` of a batch.
    RecordSlot record_in(BatchIndex batch, std::int32_t index) const;
    /// The record at `offset`, which lies in `reading`.
    RecordSlot record_at(PartitionIndex partition, const Reading& reading,
                         core::Offset offset) const;
    /// Calls `visit(offset, record)` for all of a reading.
    void for_each_record(PartitionIndex partition, const Reading& reading, auto&& visit) const {
        const auto batch = batch_at(partition, reading.batch_offset, reading.content);
        const auto first = static_cast<std::int32_t>(reading.offset - reading.batch_offset);
        for (std::int32_t i = 0; i < reading.count; ++i)
            visit(reading.offset + i, batch ? record_in(*batch, first + i) : RecordSlot{});
    }
    /// The business record that `record` was made of; `record` itself if it was made of none. A
    /// dead letter stands for what could not be processed.
    RecordSlot origin(RecordSlot record) const;
    /// Has compaction removed a record from any of its replicas?
    bool was_compacted(PartitionIndex partition) const {
        return compacted_logs_.contains(partitions()[partition]);
    }

private:
    ClientIndex client(trace::Name node);
    PartitionIndex partition(trace::Partition partition);
    /// The one that `reader` means: it may still hand out what it fetched before the topic was
    /// deleted.
    PartitionIndex read_by(trace::Name reader, trace::Partition partition);
    void move(BatchState& batch, PartitionIndex to);
    ScopeState& scope(trace::Name node);
    /// Where the work of a reader on a partition counts.
    struct Desk {
        trace::Name node;
        trace::Partition name;
        PartitionIndex partition = 0;
        ScopeState* scope = nullptr;
        ScopeState::PartitionProgress* progress = nullptr;
        Counts* counts = nullptr;
    };
    Desk& desk(trace::Name node, trace::Partition partition);
    /// The process of a consumer is gone: what it had is nobody's, and goes on from the last
    /// commit.
    void leave(const trace::Event& event);
    static void give_up(ScopeState::PartitionProgress& progress, trace::Name node);
    /// `node` as a member of a group; empty if it is none.
    trace::Name member(trace::Name node) const;
    RecordState& record(ClientIndex client, std::int64_t n) { return records(client, n, 1)[0]; }
    /// `count` records from `first` on. Valid until the next call.
    std::span<RecordState> records(ClientIndex client, std::int64_t first, std::int32_t count);
    BatchIndex batch_to_fill(trace::Name node, trace::BatchNumber number,
                             trace::Partition partition);
    BatchState* batch(trace::Name node, trace::BatchNumber number);
    void join_transaction(BatchIndex batch, trace::Name node,
                          std::optional<core::ProducerId> producer);
    static std::uint64_t place_key(PartitionIndex, core::Offset base, trace::ContentHash);
    void end_batch(trace::Name node, trace::BatchNumber number, BatchOutcome outcome,
                   trace::EventId event);

    void on(const trace::Event&, const trace::NodeStarted&);
    void on(const trace::Event&, const trace::LeaderElected&);
    void on(const trace::Event&, const trace::TopicDeleted&);
    void on(const trace::Event&, const trace::LeaderStarted&);
    void on(const trace::Event&, const trace::BatchAppended&);
    void on(const trace::Event&, const trace::BatchRecompressed&);
    void on(const trace::Event&, const trace::LogShrunk&);
    void on(const trace::Event&, const trace::RecordsCompacted&);
    void on(const trace::Event&, const trace::LogStartAdvanced&);
    void on(const trace::Event&, const trace::TombstoneMade&);
    void on(const trace::Event&, const trace::ProduceHandled&);
    void on(const trace::Event&, const trace::MessageLost&);
    void note_unwritten(trace::Name client, std::int32_t correlation, trace::Partition partition,
                        trace::EventId event);
    void note_failure(const FailedSendRange& failure);
    void on(const trace::Event&, const trace::RecordMade&);
    void on(const trace::Event&, const trace::RecordSent&);
    void on(const trace::Event&, const trace::RecordRefused&);
    void on(const trace::Event&, const trace::BatchSent&);
    void on(const trace::Event&, const trace::BatchRetried&);
    void on(const trace::Event&, const trace::BatchSplit&);
    void on(const trace::Event&, const trace::BatchAcknowledged&);
    void on(const trace::Event&, const trace::BatchFailed&);
    void on(const trace::Event&, const trace::AlarmRaised&);
    void on(const trace::Event&, const trace::ApplicationStopped&);
    void on(const trace::Event&, const trace::RecordPolled&);
    void on(const trace::Event&, const trace::PositionReset&);
    void on(const trace::Event&, const trace::RecordProcessed&);
    void on(const trace::Event&, const trace::RecordEffect&);
    void on(const trace::Event& event, const trace::RecordRecognised&) { filtering_ = event.node; }
    void on(const trace::Event& event, const trace::NodeCrashed&) { leave(event); }
    void on(const trace::Event& event, const trace::NodeStopped&) { leave(event); }
    void on(const trace::Event&, const trace::GroupRebalanced&);
    void on(const trace::Event&, const trace::PartitionAcquired&);
    void on(const trace::Event&, const trace::PartitionRevoked&);
    void on(const trace::Event& event, const trace::PollOverdue&) { overdue_.insert(event.node); }
    void on(const trace::Event&, const trace::CommitSent&);
    void on(const trace::Event&, const trace::CoordinatorStarted&);
    void on(const trace::Event&, const trace::OffsetsCommitted&);
    void on(const trace::Event& event, const trace::ShareLoaded& fact);
    void on(const trace::Event& event, const trace::ShareAdvanced& fact);
    void on(const trace::Event& event, const trace::ShareAcquired& fact);
    void on(const trace::Event& event, const trace::ShareAccepted& fact);
    void on(const trace::Event& event, const trace::ShareArchived& fact);
    void on(const trace::Event& event, const trace::ShareReset& fact);
    ScopeState::PartitionProgress& progress_of_group(trace::Name group, trace::Partition name);
    void on(const trace::Event&, const trace::RecordDerived&);
    void on(const trace::Event&, const trace::CallMade&);
    void on(const trace::Event&, const trace::CallAnswered&);
    void on(const trace::Event&, const trace::ServiceEffect&);
    void on(const trace::Event&, const trace::RowWritten&);
    void on(const trace::Event&, const trace::RowUndone&);
    void on(const trace::Event&, const trace::AuditRead&);
    void on(const trace::Event&, const trace::AuditEnded&);
    void on(const trace::Event&, const trace::TxnEnded&);
    void on(const trace::Event&, const trace::TxnSkipped&);
    template <class Other>
    void on(const trace::Event&, const Other&) {}

    std::vector<ClientState> clients_;
    std::vector<trace::Partition> partitions_;
    std::vector<BatchState> batches_;
    std::vector<ScopeState> scopes_;
    std::vector<AuditedPartition> audit_;
    std::map<trace::Partition, core::BrokerId> elected_;  ///< who leads, by the controller
    std::map<std::pair<trace::Partition, core::LeaderEpoch>, core::BrokerId> elected_in_;
    /// The latest epoch in which a broker has begun to lead.
    std::map<trace::Partition, core::LeaderEpoch> led_in_;
    std::map<trace::Partition, trace::Name> leaders_;  ///< in that epoch
    /// The epoch in which each broker last began to lead a partition.
    std::map<std::pair<trace::Partition, trace::Name>, core::LeaderEpoch> led_by_;
    /// A place at which two leaders wrote different batches with equal bytes.
    struct Contested {
        core::Offset offset;
        BatchIndex first = 0;
        std::map<core::LeaderEpoch, BatchIndex> later;
        std::map<trace::Name, BatchIndex> held_by;  ///< other replicas have `first`, or nothing
    };
    std::map<PartitionIndex, std::map<std::uint64_t, Contested>> contested_;
    TransactionHistory transactions_;
    std::map<trace::Name, ClientIndex> client_of_;
    std::map<trace::Partition, PartitionIndex> partition_of_;
    std::set<trace::Partition> deleted_;  ///< and not made again
    std::map<PartitionIndex, trace::EventId> deleted_at_;
    std::map<trace::Partition, std::vector<PartitionIndex>> former_;
    std::map<std::pair<trace::Name, trace::Partition>, PartitionIndex> read_by_;
    std::map<trace::Name, std::size_t> scope_of_;
    Coordinators coordinators_;
    bool is_over_ = false;  ///< what clients do while the logs are read out is no part of the run
    std::map<trace::Name, trace::Name> group_of_;
    std::set<trace::Name> only_polls_, keeps_failures_, skips_failures_;
    std::map<trace::Name, std::int64_t> expected_records_;
    /// What compaction left of batches, and where they lie.
    struct Left {
        PartitionIndex partition;
        trace::ContentHash content;
        core::Offset batch_offset;
        friend auto operator<=>(const Left&, const Left&) = default;
    };
    std::set<Left> compacted_;
    std::set<trace::Partition> compacted_logs_;
    /// What a leader compressed anew and has not answered: by place, the content that it has there.
    std::map<std::uint64_t, trace::ContentHash> recompressed_;
    std::set<trace::Name> running_;
    /// Members that left their group over max.poll.interval.ms, and have not polled since.
    std::set<trace::Name> overdue_;
    std::map<trace::Name, core::ErrorCode> stopped_by_;
    /// The consumer that has just written a row, and the record that the row is for.
    std::pair<trace::Name, RecordSlot> last_row_;
    trace::Name filtering_;  ///< its next `record.processed` is for a filtered duplicate
    std::map<trace::Name, Counts> counts_of_;
    std::vector<CalledEffect> called_effects_;
    std::map<OwnRowId, OwnRow> own_rows_;
    core::FlatMap by_content_;  // content -> latest batch with it
    core::FlatMap by_request_;  // (client, correlation, partition) -> batch
    core::FlatMap by_place_;    // (partition, base offset, content) -> batch
    Counts counts_;
    /// The latest: a reader works on one record of a partition after the other. Nothing else may
    /// happen meanwhile.
    std::optional<Desk> desk_;
    std::map<trace::Partition, core::Offset> log_starts_;
    std::vector<FailedSendRange> failures_;
    std::map<BatchIndex, trace::EventId> unwritten_;
    /// By the first offset that was removed: the end of those offsets, and when.
    std::map<std::pair<PartitionIndex, core::Offset>, std::pair<core::Offset, trace::EventId>>
        compactions_;
};

}  // namespace brokerscope::sim
