#pragma once
// The white-box invariants, judged at every event from the trace alone.
//
// The model keeps, for every partition, what each replica's log holds, what the controller decided
// and the *canonical* log: the records that a legitimate leader's high watermark has covered (ghost
// variable `true high watermark`). A break names the invariant, the event and, in a sentence, what
// was expected. Where a loss is outside what the configuration promises (an unclean election,
// more copies hit at a time than may be), the canonical log is legally replaced by the new
// leader's, and the invariants hold for that one from there on. A corrupted replica is exempt from
// the moment of the damage, and so is its partition once it leads. An invariant that needed either
// exemption is reported as not judged.
//
// Bytes on disk are in no event: a reader of the simulated disks tells at the end what it found.
// What is not verified: anything that a broker believes and does not report.

#include "core/trace/events.h"
#include "sim/events/deleted_logs.h"
#include "sim/judge/check/checks.h"
#include "sim/judge/guarantee/circumstances.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/judge/guarantee/renumbering.h"
#include "sim/judge/invariant/blocked_flushes.h"
#include "sim/judge/invariant/group_owners.h"
#include "sim/judge/invariant/quorum_history.h"
#include "sim/judge/invariant/response_order.h"
#include "sim/judge/invariant/share_locks.h"
#include "sim/judge/invariant/traced_log.h"
#include "sim/judge/invariant/transaction_decisions.h"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace brokerscope::sim {

enum class Invariant : std::uint8_t {
    epoch,   ///< at most one leader an epoch; a node's epochs never fall
    truehw,  ///< what was committed once stays committed
    match,   ///< two replicas are equal below both high watermarks
    log,     ///< offsets rise, leader epochs never fall within a log; its files say the same
    leader,  ///< a leader has everything that was committed
    strong,  ///< every running in-sync replica has everything that was committed
    trunc,   ///< an in-sync replica never cuts what was committed
    disk,    ///< after a restart a log is a prefix of what it was: all of it without a power loss,
             ///< all that was synced with one
    pid,     ///< equal logs have equal producer states; a producer's records have no gap
    group,  ///< a partition has at most one owner in a generation of a group; a coordinator answers
            ///< with the offsets that are in its log
    conv,   ///< when no fault acts any more, replicas become equal
    lso,    ///< a leader's last stable offset is the start of its first undecided transaction
    txn,    ///< a coordinator keeps its decisions, and writes a marker to every partition
    vote,   ///< the controller quorum has at most one leader in an epoch
    commit,  ///< a new leader of the controller quorum has all committed metadata
    meta,    ///< all controllers commit the same metadata at the same offsets
    lock,    ///< a record has at most one lock in a share group
    accept,  ///< a share group does not deliver a record again whose accept is stored
};
inline constexpr std::array<std::string_view, 18> invariant_names{
    "I-epoch", "I-truehw", "I-match",  "I-log",   "I-leader", "I-strong",
    "I-trunc", "I-disk",   "I-pid",    "I-group", "Q-conv",   "I-lso",
    "I-txn",   "I-vote",   "I-commit", "I-meta",  "I-lock",   "I-accept"};

struct Break {
    Invariant invariant;
    trace::EventId event;
    core::Instant time;
    std::string what;  ///< a sentence: what was found, what had to be
};

/// What a partition's configuration promises about losses.
struct PartitionRule {
    /// As the index in `partition`: the rule is for all partitions of the topic.
    static constexpr std::int32_t all = -1;

    trace::Partition partition;
    std::int32_t min_insync_replicas = 1;
    bool unclean_elections = false;  ///< a replica that was not in sync may be elected

    struct Declared {
        std::int32_t min_insync_replicas = 1;
        bool unclean_elections = false;
        std::int32_t highest_min_isr_set = 0;
    };
    /// If the values above come from a `set-config`: what holds until one fires for this topic.
    std::optional<Declared> declared = std::nullopt;
    /// A fault may ask for an unclean election, which is allowed wherever an `elect` has fired.
    bool may_be_forced = false;
    std::int32_t highest_min_isr_set = 0;  ///< by a `set-config`
    /// By number of a `set-config` or `elect` fault: the weakest settings that it alone brings. A
    /// fault that is not listed may bring the weakest of the whole run.
    std::map<std::int32_t, Declared> by_fault = {};

    Declared after(std::int32_t fault, Declared before) const;
};

class Invariants {
public:
    /// Not inline, or every source that reads a report would compile the destructors of all
    /// members.
    explicit Invariants(const trace::NameTable& names);

    /// `others`: of partitions that no rule names, as of __consumer_offsets.
    void set_rules(const std::vector<PartitionRule>& rules, const PartitionRule& others = {});
    /// Anywhere and at any time, whatever the configuration says, as a real program can ask.
    void allow_unclean_elections() { unclean_elections_ = true; }
    /// The controller lacks KIP-966, so it may elect a replica that lost data although another has
    /// it all.
    void expect_no_eligible_leader_replicas() { has_eligible_leader_replicas_ = false; }
    void on_event(const trace::Event& event);

    /// How a replica's files must have been left, by what happened to its node.
    struct Storage {
        bool is_open = false;   ///< by a running process, which has read all of it
        bool was_hit = false;   ///< since the log was last opened: a start may find any damage
        const TracedLog& log;   ///< what was written, less what was cut
        core::Offset clean_to;  ///< some of what lies below may be gone
        core::Offset synced;    ///< what lies below it no power loss takes
    };
    /// Nothing if the node never opened a log of this partition.
    std::optional<Storage> storage_of(trace::Partition partition, trace::Name node) const;
    /// A break of I-log that the bytes on a disk show, by the end of the run.
    void add_stored_fault(trace::EventId end, core::Instant time, std::string what);
    /// The same for a known replica, which is exempt if a fault corrupted it.
    void add_stored_fault(trace::Partition partition, trace::Name node, trace::EventId end,
                          core::Instant time, std::string what);
    /// A break of I-group: a coordinator answers something else than its log says.
    void add_committed_fault(trace::EventId end, core::Instant time, std::string what);

    /// What happened beyond the faults that a configuration stands.
    const Circumstances& circumstances() const { return circumstances_; }
    const std::vector<Break>& breaks() const { return breaks_; }
    std::int64_t broken(Invariant invariant) const {
        return counts_[static_cast<std::size_t>(invariant)];
    }
    /// A break of Q-conv: everything has had its time to come to rest, and did not.
    void add_unsettled(trace::EventId now, core::Instant time);
    /// Judges Q-conv, after the cluster had time to recover from all faults.
    void judge_convergence(trace::EventId now, core::Instant time);
    struct Throttle {
        std::set<trace::Name> topics;
        std::int64_t rate = INT64_MAX;  ///< the lowest, in bytes a second
    };
    /// A replica may still be catching up, if the throttle is too low for what was written.
    void judge_convergence(trace::EventId now, core::Instant time, const Throttle& throttle);
    /// Says why an invariant could not be judged in this run. The first reason is kept.
    void leave_unjudged(Invariant invariant, Promise reason);
    /// That reason; nothing if the invariant was judged everywhere and at every event.
    const std::optional<Promise>& unjudged(Invariant invariant) const {
        return unjudged_[static_cast<std::size_t>(invariant)];
    }
    /// Partitions with a running leader and at least min.insync.replicas in sync.
    std::set<trace::Partition> writable() const;
    /// Partitions whose replicas have lost data, and which have had no leader since.
    std::vector<LogLoss> losses_without_leader() const;
    /// Did any replica ever tell of it?
    bool knows(trace::Partition partition) const { return models_.contains(partition); }
    /// Who leads a partition at this moment; nothing if nobody does.
    std::optional<trace::Name> leader_of(trace::Partition partition) const;
    /// Has this broker not heard that another one leads a partition of its own?
    bool is_deposed_unheard(trace::Name node) const;
    /// A broker that has not heard that another one leads this partition, if there is one.
    std::optional<trace::Name> deposed_leader_of(trace::Partition partition) const;
    /// How far its leader knows a partition to be committed at this moment; a new one learns it.
    core::Offset leaders_watermark(trace::Partition partition) const;
    /// The same for each of its replicas.
    std::map<trace::Name, core::Offset> watermarks(trace::Partition partition) const;
    /// How far a partition is committed, by its legitimate leader's word.
    core::Offset high_watermark(trace::Partition partition) const;
    /// Every partition has a running leader, all its running replicas end where it ends, and all of
    /// it is committed.
    bool replicas_are_equal() const;
    /// What leaders have above their high watermarks, and what logs had let go that were replaced.
    std::vector<Unread> held_back() const;
    /// What was committed and had to be kept no longer, by retention or DeleteRecords.
    std::vector<Unread> let_go() const;
    /// All that was committed to logs of which some records may be gone.
    std::vector<Unread> compacted() const;
    /// Everything that was committed to each partition, and what its leader has beyond that.
    std::vector<Unread> logs() const;
    /// What topics held when they were deleted.
    const std::vector<Unread>& deleted() const { return deleted_; }
    /// Compares all replicas below both their high watermarks, as they stand now.
    std::vector<Divergence> divergences() const;

private:
    static constexpr std::size_t breaks_max = 64;

    struct Replica {
        TracedLog log;
        core::Offset hw{0};
        core::Offset synced{0};
        core::LeaderEpoch epoch = core::no_leader_epoch;  ///< highest it took part in
        bool leads = false;
        bool running = false;
        bool storage_lost = false;  ///< since its last recovery
        bool storage_open = false;  ///< it was recovered in this life of the process
        // Since it was last known to be complete:
        bool ended_badly = false;   ///< its process ended without closing it in good order
        bool lost_a_part = false;   ///< and was shorter than before
        std::vector<Hit> hits;      ///< the latest of each kind
        std::optional<Hit> damage;  ///< that corrupted its files
        void hit(Hit hit) {
            std::erase_if(hits, [&](const Hit& known) { return known.kind == hit.kind; });
            hits.push_back(hit);
        }
        void mark_complete() {
            ended_badly = lost_a_part = false;
            hits.clear();
        }
        trace::EventId last_event = trace::no_event;
        std::map<core::ProducerId, core::Offset> producers;  ///< in its log, from where on
        /// As its log was when less than had been synced was left of it: until the next sync, a
        /// power loss takes the cut back.
        struct Uncut {
            TracedLog log;
            std::map<core::ProducerId, core::Offset> producers;
        };
        std::optional<Uncut> uncut;
        void truncate(core::Offset to) {
            log.truncate(to);
            std::erase_if(producers, [&](const auto& known) { return known.second >= to; });
        }
    };
    /// I-lso.
    struct StableOffset {
        /// The batches that began or decided a transaction in some leader's log.
        struct Bound {
            core::ProducerId producer;
            bool is_marker = false;
        };
        std::map<std::pair<core::Offset, trace::ContentHash>, Bound> bounds;
        std::map<core::ProducerId, core::Offset> open;  ///< in the canonical log below `read_to`
        core::Offset read_to{0};
        std::map<trace::Name, core::Offset> held_at;  ///< as each leader last reported it
    };
    struct PartitionModel {
        std::map<trace::Name, Replica> replicas;
        std::map<core::LeaderEpoch, trace::Name> leader_of;  ///< who started to lead, by epoch
        core::LeaderEpoch controller_epoch = core::no_leader_epoch;
        trace::BrokerList isr;
        /// The ISR and the eligible leader replicas (KIP-966), now and before the last election.
        std::set<core::BrokerId> eligible;
        std::set<core::BrokerId> eligible_before;
        /// Were in the ELR when min.insync.replicas was set, which clears it (ClearElrRecord).
        std::set<core::BrokerId> cleared;
        std::set<core::BrokerId> cleared_before;
        /// `set-config` faults for that setting which the controller may handle at any moment.
        std::multiset<std::int32_t> minimum_changes;
        void note_cleared();
        std::int32_t failed_replicas() const;
        void set_isr(const trace::BrokerList& members);
        TracedLog canonical;
        core::Offset true_hw{0};
        core::Instant written_at;  ///< when a leader last appended a batch
        std::int64_t written_bytes = 0;
        core::LeaderEpoch replaced_in =
            core::no_leader_epoch;  ///< the last in which a leader came without all of it
        core::Offset clean_to{0};   ///< the latest end of a compaction
        trace::EventId clean_since = trace::no_event;
        core::Offset kept_from{0};                      ///< where the latest log begins
        std::map<core::Offset, trace::EventId> starts;  ///< each `kept_from`, and what set it
        std::vector<TracedLog::Batch> let_go_before;    ///< by a log that was replaced since
        std::int32_t min_insync_replicas = 1;
        bool unclean_elections = false;
        bool is_deleted = false;        ///< with its topic, which has not come back
        bool is_led_uncleanly = false;  ///< as is allowed: its next leader may lack anything
        /// A min.insync.replicas that the controller may have and the leader not yet.
        std::int32_t raised_minimum = 0;
        bool committed_below_raised = false;  ///< since the ISR last had that size
        bool is_led_from_stale_elr =
            false;  ///< by a replica that left the ISR before such a commit
        std::map<std::pair<core::Offset, std::uint64_t>, std::uint64_t> producers_of;  // I-pid
        bool forgets_producers = false;  ///< replicas do so at times of their own
        /// By producer and its epoch: the sequence of its next record, as long as one leader leads.
        std::map<std::pair<core::ProducerId, core::ProducerEpoch>, core::Sequence> next_sequence;
        /// Batches that a deposed leader took as their producer's first, although they were not.
        /// They matter if a later leader has them.
        std::map<std::pair<core::ProducerId, core::Offset>, trace::EventId> overtaken_on_deposed;
        StableOffset stable;
        std::set<core::BrokerId> removed;       ///< by a reassignment, and not added again
        std::set<core::BrokerId> ever_removed;  ///< a broker learns of that late
        /// In-sync copies that a canceled reassignment took from an ISR below the minimum.
        std::int32_t canceled_copies = 0;
    };

    void check_sequence(const trace::Event&, PartitionModel&, Replica& leader,
                        const trace::BatchAppended&);
    PartitionModel& model(trace::Partition partition);
    void broke(Invariant invariant, trace::EventId event, core::Instant time, std::string what);
    void broke(Invariant invariant, const trace::Event& event, std::string what) {
        broke(invariant, event.id, event.time, std::move(what));
    }
    void broke_group(trace::EventId event, core::Instant time, std::string what);

    // transaction_invariants.cpp
    void check_transactions(const trace::Event& event);
    void report(const trace::Event& event, ShareLocks::Violation violation);
    void check_stable_offset(const trace::Event& event, trace::Partition partition,
                             PartitionModel& model);

    // moved_replicas.cpp
    void on(const trace::Event&, const trace::ReassignmentStarted&);
    void on(const trace::Event&, const trace::ReassignmentEnded&);
    bool is_assigned(const PartitionModel& model, trace::Name node) const;
    bool forget_if_removed(PartitionModel& model, trace::Name node);

    // exemptions.cpp
    void check_quorum(const trace::Event& event);
    bool may_be_replaced(const PartitionModel& model) const;
    bool may_lead_incomplete(const PartitionModel& model, const Replica& leader) const;
    bool is_exempt_by_loss(Invariant invariant, trace::Partition, const PartitionModel& model);
    void note_loss(const trace::Event&, trace::Partition, const PartitionModel&,
                   const Replica& leader, LogLoss::Cause cause);
    void note_damage(const DamagedFile& file);
    void note_damaged_leader(trace::Partition partition, const Replica& replica);
    std::optional<Promise> damage_of(trace::Partition partition, trace::Name node) const;
    Promise reason(std::string_view why, std::string subject, const std::vector<Hit>& hits) const;
    static std::vector<Hit> hits_of(const PartitionModel& model);

    bool has_converged(trace::Partition partition, const PartitionModel& model) const;
    bool knows_of_deleted_topics() const;
    void note_deleted(trace::Partition partition, const PartitionModel& model,
                      trace::EventId event);
    static bool is_canonical(const PartitionModel& model, const TracedLog& log, core::Offset to);
    void adopt(PartitionModel& model, const Replica& leader, core::Offset true_hw);
    void take_up(const trace::Event&, trace::Partition, Replica&, core::Offset log_end,
                 core::LeaderEpoch epoch);
    static void add_untold(const PartitionModel& model, Replica& replica, core::Offset log_end);
    void reopen(const trace::Event&, trace::Partition, Replica&, core::Offset log_start,
                core::Offset log_end);
    void check_members(const trace::Event&, trace::Partition, PartitionModel&);
    void check_match(const trace::Event&, trace::Partition, PartitionModel&, const Replica&);
    bool is_legitimate(const PartitionModel& model, const Replica& replica) const;
    std::string name(trace::Partition partition) const;
    std::string node_name(const trace::Event& event) const;

    void on(const trace::Event&, const trace::NodeStarted&);
    void on(const trace::Event&, const trace::FaultFired&);
    void on(const trace::Event&, const trace::FaultTouched&);
    void on(const trace::Event&, const trace::NodeStopped&);
    void on(const trace::Event&, const trace::NodeCrashed&);
    void end_process(trace::Name node);
    void on(const trace::Event&, const trace::DiskLost&);
    void on(const trace::Event&, const trace::BrokerRegistered&);
    void on(const trace::Event&, const trace::BrokerUnfenced&);
    void on(const trace::Event&, const trace::TopicCreated&);
    void on(const trace::Event&, const trace::TopicDeleted&);
    void on(const trace::Event&, const trace::LeaderElected&);
    void on(const trace::Event&, const trace::IsrShrunk&);
    void on(const trace::Event&, const trace::IsrExpanded&);
    void on(const trace::Event&, const trace::LeaderStarted&);
    void on(const trace::Event&, const trace::FollowerStarted&);
    void on(const trace::Event&, const trace::BatchAppended&);
    void on(const trace::Event&, const trace::HwAdvanced&);
    void on(const trace::Event&, const trace::HwLowered&);
    void on(const trace::Event&, const trace::LogTruncated&);
    void on(const trace::Event&, const trace::LogStartAdvanced&);
    void on(const trace::Event&, const trace::LogShrunk&);
    void on(const trace::Event&, const trace::LogRecovered&);
    void on(const trace::Event&, const trace::LogFlushed&);
    void on(const trace::Event&, const trace::LogDeleted&);
    void on(const trace::Event&, const trace::ReplicaOffline&);
    void on(const trace::Event&, const trace::ProducersExpired&);
    void on(const trace::Event&, const trace::StateDigest&);

    const trace::NameTable& names_;
    GroupOwners owners_;
    ResponseOrder responses_;
    BlockedFlushes blocked_flushes_;
    TransactionDecisions decisions_;
    QuorumHistory quorum_;
    std::optional<Hit> voter_data_lost_;  ///< the first wipe or corruption of a voter's disk
    bool has_transactions_ = false;
    ShareLocks share_locks_;
    std::map<trace::Partition, PartitionModel> models_;
    DeletedLogs deleted_logs_;
    std::map<trace::Name, bool> registered_;  ///< under its present incarnation
    std::set<core::BrokerId> starting_;       ///< registered, and not unfenced since
    std::map<trace::Name, core::BrokerEpoch> broker_epochs_;  ///< the latest
    /// Brokers whose registration may have been replaced by a late one of their previous process.
    std::set<core::BrokerId> superseded_;
    bool unclean_elections_ = false;
    bool has_eligible_leader_replicas_ = true;
    trace::Name controller_;
    std::size_t damage_noted_ = 0;  ///< entries of `Incidents::damaged_files`
    /// Set while a corrupted replica is examined: what it violates is not counted.
    std::optional<Promise> exemption_;
    std::array<std::optional<Promise>, invariant_names.size()> unjudged_;
    PartitionRule others_;
    std::map<trace::Name, PartitionRule> topic_rules_;
    std::map<trace::Partition, PartitionRule> partition_rules_;
    /// By topic: the `set-config` faults that have fired.
    std::map<trace::Name, std::set<std::int32_t>> reconfigured_;
    std::set<std::int32_t> config_faults_;
    bool may_be_forced_ = false;
    std::set<std::string, std::less<>> forced_;  ///< partitions for which an `elect` has fired
    Circumstances circumstances_;
    CircumstanceFinder circumstance_finder_;
    RenumberingFinder renumbering_finder_;
    std::vector<Unread> deleted_;
    std::vector<Unread> deleted_held_back_;  ///< what `held_back` had for those topics
    std::vector<Break> breaks_;
    std::array<std::int64_t, invariant_names.size()> counts_{};
};

}  // namespace brokerscope::sim
