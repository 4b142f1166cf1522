#pragma once
// The table from event kind to sentence, and the state that its rules share. Internal to
// `make_slice`.

#include "sim/events/roles.h"
#include "sim/experiment/explain/contains.h"
#include "sim/experiment/explain/slice.h"
#include "sim/experiment/explain/steps.h"

#include <map>
#include <tuple>

namespace brokerscope::sim::narrative {

class Slicer {
public:
    Slicer(TraceReader& reader, const Words& words, const Focus& focus);
    Slice run() &&;

private:
    /// A record in one replica's log.
    struct Replica {
        trace::Name node;
        trace::Partition partition;
        core::Offset offset;
        bool committed = false;
    };
    /// What one group has done with a record.
    struct Reading {
        trace::Partition partition;
        core::Offset offset{-1};              ///< of the last poll; -1: never polled
        std::map<trace::Name, bool> holders;  ///< who polled it, and whether they finished it
        std::int32_t effects = 0;
        // The first time that it was finished.
        std::optional<Step> finished;
        std::int32_t worker = 0;
        core::Instant taken;
        std::optional<Fact> early_commit;  ///< that was sent before it was finished
        std::optional<Step> early_step;
        std::optional<Step> unstored_commit;  ///< the first one that was sent for it
        Place moved_back = no_place;          ///< since its last poll
    };
    struct Progress {
        std::int32_t sends = 0, attempts = 0;
        bool pending = false;      ///< the producer has no final result yet
        bool restarted = false;    ///< the producer's process ended after the last send
        bool send_failed = false;  ///< send() itself failed
        bool has_left = false;     ///< a request with it has reached the network
        bool has_row = false;      ///< in the producer's database
        bool was_removed = false;  ///< by retention, compaction or a deletion
        core::Instant sent, written;
        trace::Name awaits;                                ///< the broker of the request in flight
        core::ErrorCode response = core::ErrorCode::none;  ///< to the last request
        core::ErrorCode retried_for = core::ErrorCode::none;  ///< before `kept_at`
        std::int32_t rejections = 0;              ///< requests that were answered with an error
        std::optional<trace::BatchSent> request;  ///< the last one
        /// The requests that the producer has not given up: broker and correlation ID.
        std::map<trace::BatchNumber, std::pair<trace::Name, std::int32_t>> awaited;
        Place kept_at = no_place;  ///< the write of the first copy in the final log
        std::int32_t kept_request = 0;
        Place last_write = 0;               ///< by a leader, in the whole run
        std::int64_t queued_behind = 0;     ///< other records, at its last send
        std::int64_t rows_meanwhile = 0;    ///< that its sender wrote
        std::int64_t splits_meanwhile = 0;  ///< of batches for its partition
        bool last_request_wrote = false;
        bool ends_up_aborted = false;      ///< by the last marker for it in the whole run
        bool is_last_write_cut = false;    ///< its duplicates come from other writes
        std::set<core::ErrorCode> errors;  ///< of all responses in the run
        std::vector<std::pair<Place, trace::Name>> polls;  ///< in the whole run
        bool kept_abandoned = false;  ///< it came from a request that had been given up
        std::optional<trace::BatchAppended> first_write;
        trace::Name writer;         ///< the leader of its last write
        bool kept_a_retry = false;  ///< the first copy in the final log was written by a retry
        std::vector<Replica> replicas;
        std::map<std::string, Reading> readings;  ///< by group
        std::map<trace::Name, std::int32_t> calls;
    };
    struct Leadership {
        bool was_passed_over = false;  ///< the first record, by the last clean election
        core::BrokerId last_leader = core::no_broker;
        trace::BrokerList isr;
        trace::EventId elected = trace::no_event;
        std::map<std::string, trace::EventId> replaced;  ///< by broker: the election that did it
        std::map<core::ProducerId, core::Offset> last_batches;
        core::Instant too_few_at =
            core::Instant::never();            ///< the last append that lacked replicas
        std::set<core::ProducerId> forgotten;  ///< a leader started without their last batch
    };
    /// One group's position in one partition.
    struct Cursor {
        core::Offset committed{-1};
        std::optional<Step> commit;  ///< the last one, if it has not been told
        trace::Name owner;
        std::map<trace::Name, core::Offset> committed_when_fetched;  ///< by consumer
        bool is_held = false;  ///< the owner has not given it up
        core::Offset position{-1};
        std::optional<Fact> interrupted;  ///< why its last owner lost it
        std::set<core::Offset> parked;    ///< records that have failed, and wait for a retry
    };
    struct Firing {
        trace::FaultFired fact;
        trace::EventId event;
        core::Instant time;
        std::optional<std::size_t> step;
        std::vector<trace::Name> disks = {};  ///< the nodes whose disks it affects
    };
    /// A transaction that holds one of the records, or the output for one.
    struct Followed {
        trace::Name client;
        trace::TxnBegun as;
        std::size_t record = 0;
        bool is_output = false;
        std::optional<bool> asked_commit = std::nullopt;
        bool has_ended = false;   ///< for its application
        bool is_decided = false;  ///< by its coordinator
        bool has_failed = false;
        Place forced_at = no_place;  ///< by a timeout or a newer producer
        bool is_orphan = false;      ///< the process that began it has ended
        /// Its first and last offset in each partition.
        std::map<trace::Partition, std::pair<core::Offset, core::Offset>> spans = {};
    };
    struct Watched {
        trace::Message message;
        std::optional<std::size_t> record;  ///< none: an offset commit
    };

    // slicer.cpp
    void select_consumers();
    void select_nodes();
    Fate& fate() { return slice_.trail.fates[record_]; }
    Progress& progress() { return progress_[record_]; }
    Arguments with_record(Arguments arguments) const;
    Step step(Message message, const Arguments& arguments = {}) const;
    /// Adds a step of the current record, or of the surroundings if the event is about no record.
    void tell(Message message, const Arguments& arguments = {}, std::string variety = {});
    /// Adds a fact if the harm has one of `aspects`. Only the first of a kind counts.
    void note(unsigned aspects, std::int32_t weight, Message message,
              const Arguments& arguments = {});
    /// Adds an earlier event to the fact that the current event has just given, if there is one.
    void cite(trace::EventId event);
    /// Takes back the facts of a kind, which a later event has made irrelevant.
    void retract(Message message);
    /// Calls `visit` with each record as the current one.
    void for_each_record(const std::function<void()>& visit);
    bool concerns(trace::Partition partition) const;
    bool concerns_topic(trace::Name topic) const;
    std::string holders();
    void drop_aftermath();
    void finish();

    // slicer_world.cpp
    bool follows(trace::Name node);
    void retract_idle_pause();
    bool tell_node(Message message, const Arguments& arguments = {});
    void interrupt(Message step, Message fact, bool ends_process);
    const Firing* firing_behind() const;
    bool is_irrelevant_disk_trouble() const;
    bool is_irrelevant_deletion(trace::Name topic) const;
    bool hits_slice(const trace::FaultFired& fact);
    bool is_our_log(trace::Name file) const;
    void tell_message(const Watched& watched, Message message, Message fact, Arguments arguments);
    void on(const trace::FaultFired&);
    void on(const trace::FaultTouched&);
    void on(const trace::FaultEnded&);
    void on(const trace::MessageSent&);
    void on(const trace::MessageDelivered&);
    void on(const trace::MessageLost&);
    void on(const trace::ConnectionOpened&);
    void on(const trace::ConnectionClosed&);
    void on(const trace::NodeStarted&);
    void on(const trace::NodeStopped&);
    void on(const trace::NodeCrashed&);
    void on(const trace::NodePaused&);
    void on(const trace::NodeResumed&);
    void on(const trace::ApplicationStopped&);
    void on(const trace::DiskSynced&);
    void on(const trace::DiskLost&);
    void on(const trace::DiskDamaged&);
    void on(const trace::DiskFailed&);
    void on(const trace::LogDirFailed&);
    void on(const trace::ClientThrottled&);
    void on(const trace::RequestRejected&);

    // slicer_producer.cpp
    void interrupt_sends(const std::string& event, bool ends_process);
    void note_rejection(trace::Partition partition, core::ErrorCode error);
    void note_missing_key(trace::Partition partition, core::ErrorCode error);
    void note_unhandled();
    void note_missing_partition();
    bool is_abandoned(std::int32_t correlation_id);
    void about(const trace::RecordMade&);
    void about(const trace::RecordSent&);
    void about(const trace::RecordRefused&);
    void about(const trace::BatchSent&);
    void about(const trace::BatchSplit&);
    void about(const trace::MessageSent&);
    void about(const trace::ProduceHandled&);
    void about(const trace::ProduceAnswered&);
    void about(const trace::BatchRetried&);
    void about(const trace::BatchAcknowledged&);
    void about(const trace::BatchFailed&);
    void about(const trace::AlarmRaised&);
    void about(const trace::RowWritten&);
    void on(const trace::RowWritten&);
    void note_database();
    void note_input_reset(const trace::PositionReset& fact);
    bool note_slow_filling(trace::Name client);
    void note_open_at_end();
    void note_other_batch(const trace::BatchFailed& fact);
    void interrupt_input(const std::string& event);
    bool is_mere_reader() const;
    void about(const trace::RowUndone&);
    void about(const trace::CallMade&);
    void about(const trace::CallAnswered&);
    void about(const trace::CallRefused&);
    void about(const trace::ServiceEffect&);
    void on(const trace::BatchAppended&);
    void on(const trace::BatchRejected&);
    void on(const trace::BatchSplit&);
    void on(const trace::ProducerIdentified&);
    void on(const trace::RecordSent&);
    bool is_stalled_producer(trace::Partition partition) const;
    void on(const trace::BatchRetried&);
    void on(const trace::BatchAcknowledged&);
    void on(const trace::BatchFailed&);

    // slicer_log.cpp
    bool is_skipped_already() const;
    bool is_written_later() const;
    void note_lost_while_down();
    void tell_once(Message message, const Arguments& arguments);
    void note_hindrance(trace::Name source);
    void note_lost_state(const trace::LeaderStarted& fact);
    void note_rewrite(const trace::BatchAppended& fact);
    bool drop_from(trace::Partition partition, core::Offset end, Message step, Message fact);
    void remove(trace::Partition partition, core::Offset from, core::Offset to, Message step,
                Message fact, const Arguments& arguments);
    Message unclean_reason(const trace::LeaderElected& fact) const;
    void tell_broker(core::BrokerId broker, Message message);
    void about(const trace::BatchAppended&);
    void on(const trace::HwAdvanced&);
    void on(const trace::LogTruncated&);
    void on(const trace::LogRecovered&);
    void on(const trace::LogStartAdvanced&);
    void on(const trace::RecordsCompacted&);
    void on(const trace::LogDeleted&);
    void on(const trace::ReassignmentStarted&);
    void on(const trace::ReassignmentEnded&);
    void on(const trace::TopicDeleted&);
    void on(const trace::TopicCreated&);
    void on(const trace::ProducersExpired&);
    void on(const trace::ReplicaOffline&);
    void on(const trace::LeaderElected&);
    void on(const trace::LeaderStarted&);
    void on(const trace::FollowerStarted&);
    void on(const trace::IsrShrunk&);
    void on(const trace::IsrExpanded&);
    void on(const trace::BrokerRegistered&);
    void on(const trace::BrokerFenced&);
    void on(const trace::BrokerUnfenced&);
    void on(const trace::AuditEnded&);

    // slicer_consumer.cpp and slicer_commits.cpp
    /// The group that `node` reads for; null if that group is not in the slice.
    const std::string* group_of(trace::Name node) const;
    bool is_our_group(trace::Name group) const;
    bool processes(trace::Name node) const;
    Reading* reading();
    std::optional<core::Offset> offset_in(trace::Partition partition, const std::string& group);
    void tell_commit(Cursor& cursor);
    void interrupt_reading(trace::Name node, const std::string& event,
                           std::optional<trace::Partition> partition = std::nullopt);
    void finish_reading(Reading& reading, std::int32_t worker);
    void note_reset(const trace::PositionReset& fact, const std::string& group);
    void note_commit(const trace::OffsetsCommitted& fact, bool& tells);
    void reject_commit(trace::Name client, trace::Partition partition, core::Offset offset,
                       core::ErrorCode error);
    void note_input_commit(const trace::OffsetsCommitted& fact);
    bool polls_again();
    void note_forgotten(const Cursor& cursor, bool goes_past);
    void note_inbox(core::Duration since_first);
    void about(const trace::RecordPolled&);
    void about(const trace::RecordTaken&);
    void about(const trace::RecordEffect&);
    void about(const trace::RecordProcessed&);
    void about(const trace::RecordParked&);
    void about(const trace::RecordDerived&);
    void about_output(const trace::RecordDerived&);
    void about(const trace::RecordRecognised&);
    void on(const trace::RecordPolled&);
    void on(const trace::RecordTaken&);
    void on(const trace::RecordProcessed&);
    void on(const trace::PositionReset&);
    void on(const trace::PartitionAcquired&);
    void on(const trace::PartitionRevoked&);
    void on(const trace::CommitSent&);
    void on(const trace::OffsetsCommitted&);
    void on(const trace::CommitRejected&);
    void on(const trace::CommitAnswered&);
    void on(const trace::OffsetsExpired&);

    // slicer_group.cpp
    bool is_former_coordinator(trace::Name group) const;
    void on(const trace::PollOverdue&);
    void on(const trace::MemberJoined&);
    void on(const trace::MemberLeft&);
    void on(const trace::GroupRebalancing&);
    void on(const trace::GroupRebalanced&);

    // slicer_order.cpp
    void note_order();

    // slicer_transactions.cpp
    void follow_transaction(bool is_output);
    /// Calls `visit` for each transaction that `is_meant`, with its record as the current one.
    void for_each_transaction(const std::function<bool(const Followed&)>& is_meant,
                              const std::function<void(Followed&)>& visit);
    void for_own_transaction(std::int64_t number, const std::function<void(Followed&)>& visit);
    static Arguments arguments_of(const Followed& transaction, const Words& words);
    Followed* latest_transaction();
    void note_late_write();
    Message reason_for_abort(const trace::TxnChanged& fact);
    void note_self_fencing(const trace::TxnChanged& fact);
    void note_unstored_timeout(const trace::TxnRejected& fact);
    void note_timeout(trace::Name client);
    void note_isolation();
    void extend_transactions(const trace::BatchAppended& fact);
    void note_interleaving();
    void about(const trace::MarkerAppended&);
    void on(const trace::TxnBegun&);
    void on(const trace::TxnOffsetSent&);
    void on(const trace::TxnEnding&);
    void on(const trace::TxnEnded&);
    void on(const trace::TxnFailed&);
    void on(const trace::TxnChanged&);
    void on(const trace::TxnRejected&);
    void on(const trace::MarkerRejected&);
    void on(const trace::LsoChanged&);

    /// `about`: the event is one of the current record's. `on`: any event.
    template <class Other>
    void about(const Other&) {}
    template <class Other>
    void on(const Other&) {}

    TraceReader& reader_;
    const Words& words_;
    const Focus& focus_;
    trace::NameTable role_names_;
    Roles roles_;
    Slice slice_;
    unsigned aspects_ = 0;
    bool tells_log_ = false;  ///< requests, replication and brokers matter

    Place place_ = 0, last_leader_write_ = 0;
    /// Records without a result, by producer.
    std::map<trace::Name, std::map<trace::Partition, std::int64_t>> buffered_;
    std::map<trace::MessageId, std::pair<trace::Name, trace::Name>> fetches_;  ///< in flight
    std::map<std::pair<trace::Name, trace::Name>, std::set<std::int32_t>>
        hindered_;  ///< Fetch traffic, by this fault
    /// The transaction that each client aborted since its last poll, and why.
    std::map<trace::Name, std::pair<std::int64_t, std::string>> aborts_;
    std::map<trace::Name, Fact> forced_aborts_;  ///< of open transactions that are not followed yet
    std::map<trace::Name, core::ErrorCode>
        failing_;  ///< producers whose open transaction has failed
    const trace::Event* event_ = nullptr;
    static constexpr std::size_t no_record = SIZE_MAX;
    std::size_t record_ = no_record;
    core::Offset offset_{-1};  ///< of the current record in the current event

    std::vector<Step> steps_;
    std::vector<Sentence> ending_;
    std::set<std::tuple<Message, std::size_t, trace::Name>> noted_;
    std::vector<Progress> progress_;
    std::map<trace::Partition, Leadership> leadership_;
    std::map<trace::Name, std::string> members_;  ///< with their groups
    std::set<trace::Name> readers_;               ///< members that have read a partition of ours
    std::set<trace::Name> brokers_;               ///< replicas, controllers and coordinators
    std::map<std::pair<std::string, trace::Partition>, Cursor> cursors_;
    std::set<trace::Name> auto_committing_;
    std::map<trace::Name, core::Instant> failed_commits_;  ///< the last of each consumer
    std::map<trace::Name, trace::TxnBegun> begun_;         ///< the open transaction of each client
    std::vector<Followed> transactions_;
    std::map<trace::Name, core::Instant> begun_at_;
    /// By client: the records of its current transaction, and when it sent the last.
    std::map<trace::Name, std::pair<std::int64_t, core::Instant>> filling_;
    std::map<trace::Name, trace::Name> heartbeats_;  ///< where each client sent its last
    std::set<trace::Name> ongoing_;  ///< whose coordinator knows of their transaction
    std::set<std::string, std::less<>> expired_ids_;  ///< transactional IDs
    std::map<std::int32_t, Firing> firings_;          ///< the last of each fault
    std::map<trace::MessageId, Watched> watched_;
    std::map<trace::Name, std::string> down_;                ///< with a clause that says how
    std::pair<trace::Partition, core::Offset> first_input_;  ///< of the first record, if emitted
    core::Offset input_committed_{-1};
    bool input_rewound_ = false;
    std::set<trace::Name> harmlessly_down_;  ///< by a fault that the harm does not need
    std::set<trace::Name> halting_, wiped_, lost_unsynced_, damaged_, ever_damaged_;
    std::set<trace::Name> deleted_topics_;
    std::map<trace::Partition, core::Offset> high_watermarks_;
    std::map<std::pair<trace::Name, trace::BatchNumber>, core::Instant> batch_starts_, batch_ends_;
    std::map<std::string, std::int32_t> recreated_;  ///< topics, with their number of partitions
    std::map<trace::Name, Place> starts_, joins_;  ///< the last of each node, and of each member ID
    std::set<trace::Name> expelled_;               ///< consumers that do not know it yet
    std::set<trace::Name> overdue_;  ///< consumers that polled too late, and have not rejoined
    std::map<trace::Name, trace::EventId> pauses_;  ///< that still last
    std::map<trace::Name, core::Instant> paused_at_;
    std::map<trace::Name, core::ProducerEpoch> stored_epochs_;  ///< by transactional ID
    std::set<trace::Name> unusable_;                 ///< producers that have had a fatal error
    std::map<trace::Name, std::string> rebalances_;  ///< by group: what started the current one
    std::set<trace::Name> syncing_;    ///< clients that have sent nothing since an fsync
    std::set<trace::Name> preparing_;  ///< transactional IDs whose markers are not all written
    std::map<trace::Name, trace::EventId> power_losses_;      ///< the last of each node
    std::map<trace::Name, trace::EventId> expired_in_pause_;  ///< members, with that pause
    std::set<trace::Partition> reassigned_;
    core::Instant stall_start_;  ///< the time of `focus_.from`

    std::set<std::string> fenced_, registering_;
    std::set<std::string> unregistered_;  ///< not unfenced since their last start

    /// Of real clients.
    std::map<trace::Name, std::int32_t> connections_;
    std::set<trace::Name> in_group_;
    /// Members that owe a SyncGroup request, and when they last processed a record.
    std::map<trace::Name, core::Instant> rejoining_;
};

}  // namespace brokerscope::sim::narrative
