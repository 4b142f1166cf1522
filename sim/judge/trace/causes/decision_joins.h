#pragma once
// Joins a failure or a decision to the earlier event that is its reason: a retry to the lost
// response, a rebalance to the crash, a marker to the timeout. The kernel's causes cannot say this,
// because such events follow a timer or an unrelated message. Private to `TraceIndexBuilder`.

#include "sim/judge/trace/causes/trace_index.h"

#include <map>
#include <tuple>
#include <vector>

namespace brokerscope::sim {

class DecisionJoins {
public:
    explicit DecisionJoins(const trace::NameTable& names) : names_(names) {}

    /// The edges into `event`, valid until the next call.
    const std::vector<InEdge>& on_event(Place place, const trace::Event& event);

private:
    /// Each comment lists the rest of the key.
    enum class Slot : std::uint8_t {
        down,           ///< node
        started,        ///< node
        exiting,        ///< node
        disk_error,     ///< node
        dir_failed,     ///< node
        damaged,        ///< node, file
        hit,            ///< producer, broker
        rejected,       ///< producer, partition, correlation ID
        failure,        ///< client, error
        shrunk,         ///< partition
        deleted,        ///< topic
        joined,         ///< member
        membership,     ///< client
        left,           ///< client
        overdue,        ///< client
        rebalancing,    ///< group
        rebalanced,     ///< group
        commit_sent,    ///< client, partition, offset
        commit_denied,  ///< client, partition, offset
        decided,        ///< producer ID
        fenced,         ///< producer
        expired,        ///< producer
        txn_failed,     ///< producer
    };
    struct Key {
        Slot slot;
        trace::Name name = {};
        trace::Partition partition = {};
        std::int64_t number = 0;
        friend auto operator<=>(const Key&, const Key&) = default;
    };
    struct Request {
        Place place = no_place;
        trace::Name broker;
        std::int32_t correlation_id = 0;
    };

    void note(const Key& key) { latest_[key] = place_; }
    Place find(const Key& key) const;
    /// Joins the latest event under `key`, unless it came before `since`.
    void join(const Key& key, JoinKind kind, Place since = 0);
    void join_once(const Key& key, JoinKind kind);
    Key failure(core::ErrorCode error) const;
    void join_fencing(trace::Name client, core::ErrorCode error);
    void hit(trace::MessageId message);
    void reject(trace::Name client, trace::Partition partition, std::int32_t correlation_id,
                core::ErrorCode error);
    void end_attempt(trace::BatchNumber batch, trace::Partition partition);

    void on(const trace::NodeCrashed&);
    void on(const trace::NodePaused&);
    void on(const trace::NodeResumed&);
    void on(const trace::NodeStopped&);
    void on(const trace::NodeStarted&);
    void on(const trace::ApplicationStopped& fact);
    void on(const trace::DiskFailed&);
    void on(const trace::LogDirFailed& fact);
    void on(const trace::ReplicaOffline&);
    void on(const trace::DiskDamaged& fact);
    void on(const trace::DiskLost& fact);
    void on(const trace::LogRecovered& fact);
    void on(const trace::TopicDeleted& fact);
    void on(const trace::TopicCreated& fact);
    void on(const trace::LogDeleted& fact);
    void on(const trace::MessageSent& fact);
    void on(const trace::MessageDelivered& fact);
    void on(const trace::MessageLost& fact);
    void on(const trace::FaultTouched& fact);
    void on(const trace::IsrShrunk& fact);
    void on(const trace::IsrExpanded& fact);
    void on(const trace::ProduceAnswered& fact);
    void on(const trace::BatchSent& fact);
    void on(const trace::BatchAcknowledged& fact);
    void on(const trace::BatchRetried& fact);
    void on(const trace::BatchSplit& fact);
    void on(const trace::BatchFailed& fact);
    void on(const trace::RecordRefused& fact);
    void on(const trace::RecordProcessed& fact);
    void on(const trace::PollOverdue&);
    void on(const trace::MemberJoined& fact);
    void on(const trace::MemberLeft& fact);
    void on(const trace::GroupRebalancing& fact);
    void on(const trace::GroupRebalanced& fact);
    void on(const trace::PartitionAcquired& fact);
    void on(const trace::CommitSent& fact);
    void on(const trace::OffsetsCommitted& fact);
    void on(const trace::CommitRejected& fact);
    void on(const trace::CommitAnswered& fact);
    void on(const trace::ProducerIdentified&);
    void on(const trace::TxnBegun&);
    void on(const trace::TxnChanged& fact);
    void on(const trace::MarkerAppended& fact);
    void on(const trace::TxnRejected& fact);
    void on(const trace::TxnFailed& fact);
    void on(const trace::TxnEnded& fact);
    template <class Fact>
    void on(const Fact&) {}

    const trace::NameTable& names_;
    Place place_ = 0;
    trace::Name node_;
    std::vector<InEdge> edges_;
    std::map<Key, Place> latest_;
    std::map<trace::MessageId, Key> in_flight_;  // Produce requests and responses
    std::map<std::pair<trace::Name, trace::BatchNumber>, Request> attempts_;
    std::map<trace::Name, trace::Name> owners_;  // of transactional IDs
};

}  // namespace brokerscope::sim
