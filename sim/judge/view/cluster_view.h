#pragma once
// The cluster at one moment, as plain values: a fold of the trace.
//
// `apply` takes the events in order; nothing else is needed to know what a window shows: nodes,
// connections, messages on their way, partitions as the controller sees them, each replica's log as
// ranges of batches, what producers have open and consumers have done, faults that act.
// Things are found by small indices, so that a fold does no work on text; blocks of a log that are
// full are shared between copies, so that a copy is cheap.

#include "core/base/flat_map.h"
#include "core/trace/events.h"
#include "sim/events/batch_contents.h"
#include "sim/judge/view/faults_view.h"
#include "sim/judge/view/groups_view.h"
#include "sim/judge/view/replica_log.h"
#include "sim/judge/view/throttled_view.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim {

namespace trace = core::trace;

enum class ProcessState : std::uint8_t { unknown, up, paused, stopped, crashed };
std::string_view name_of(ProcessState state);

struct NodeView {
    trace::Name name;
    ProcessState state = ProcessState::unknown;
    std::int32_t incarnation = 0;
    core::BrokerId broker = core::no_broker;  ///< its id, if it is a broker that registered
    bool power_lost = false;                  ///< its last crash took the machine too
    bool registered = false;                  ///< as a broker, by the controller
    bool fenced = false;
    bool gave_up = false;  ///< its application stopped itself because of an error
    core::Instant since;   ///< of `state`
    /// Of a running controller that is one of several.
    std::optional<trace::VoterState> voter = {};
    core::LeaderEpoch quorum_epoch = core::no_leader_epoch;
    std::int64_t effects = 0;        ///< of a consumer, in all partitions
    bool is_share_consumer = false;  ///< known once a leader has locked records for it
};

struct ConnectionView {
    trace::LinkId connection;
    trace::Name from;
    trace::Name to;
    core::Instant opened;
};

struct MessageView {
    trace::Message message;
    trace::EventId sent_event;
    core::Instant sent;
    std::int32_t held_by = -1;  ///< the fault that keeps it back; -1: none
};

/// A partition as the controller has decided it.
struct PartitionView {
    trace::Partition partition;
    core::BrokerId leader = core::no_broker;
    core::LeaderEpoch epoch = core::no_leader_epoch;
    core::PartitionEpoch partition_epoch{-1};
    trace::BrokerList isr;
    trace::BrokerList adding = {};  ///< by a reassignment in progress
    trace::BrokerList removing = {};
};

enum class ReplicaRole : std::uint8_t { none, leader, follower };
std::string_view name_of(ReplicaRole role);

/// A partition's replica on one broker, as that broker has it.
struct ReplicaView {
    trace::Partition partition;
    trace::Name node;
    ReplicaRole role = ReplicaRole::none;
    core::LeaderEpoch epoch = core::no_leader_epoch;
    core::BrokerId leader = core::no_broker;  ///< whom it follows
    trace::BrokerList isr;                    ///< by which a leader acts
    core::Offset log_start;
    core::Offset log_end;
    core::Offset hw;
    core::Offset synced;   ///< below it survives a power loss
    bool offline = false;  ///< its log directory has failed, and its broker goes on
    ReplicaLog log;
};

/// A batch that a producer has not brought to an end yet.
struct ProducerBatchView {
    trace::BatchNumber batch;
    trace::Partition partition;
    std::int32_t count = 0;
    std::int32_t attempt = 0;  ///< 0: open or waiting; from 1: in a request
    bool in_flight = false;
    BatchContents records;
    trace::Name to;                    ///< of its last request
    std::int32_t correlation_id = -1;  ///< of its last request
};

/// A business record for which services are being called.
struct ErrandView {
    trace::RecordNumber record;
    std::int32_t open = 0;  ///< calls without an answer
    bool failed = false;
};

struct ProducerView {
    trace::Name node;
    core::ProducerId producer_id = core::no_producer_id;
    core::ProducerEpoch producer_epoch{-1};
    std::vector<ProducerBatchView> batches;  ///< by number
    std::vector<ErrandView> errands;         ///< as they began
    trace::RecordNumber last_errand;         ///< that came to a good end; a chain may go on with it
    std::int64_t sent = 0;                   ///< records and errands, as the counts of a report
    std::int64_t acked = 0;
    std::int64_t failed = 0;
    std::int64_t unknown = 0;
    std::int64_t refused = 0;
    std::int64_t retries = 0;
    std::int64_t alarms = 0;
};

/// Effects of one name on records [from, to), each once; a second effect is a second entry.
struct EffectRange {
    trace::Name effect;
    core::Offset from;
    core::Offset to;
    /// The batch in which they lay, if a new leader came without it: other records may have their
    /// offsets now, and these had no effect by it.
    std::optional<LogBatch> lost;
    /// How many effects its consumer had before. The first `ordered_max` can be sorted by it.
    std::int64_t turn = 0;
    static constexpr std::int64_t ordered_max = 256;
};

/// One partition in one consumer.
struct ConsumedView {
    trace::Partition partition;
    trace::Name node;
    /// What it reads next. It lives in the memory of its process: nothing before that knows where
    /// to begin, and after it is gone or has given the partition up.
    /// A share consumer has none, because the leader chooses its records.
    std::optional<core::Offset> position;
    std::int64_t polled = 0;
    std::int64_t processed = 0;
    std::int64_t failures = 0;
    std::optional<core::Offset> failing;  ///< failed last, and has not been processed since
    std::int64_t tries = 0;               ///< of `failing`, one after the other
    std::vector<core::Offset> in_work;    ///< taken and not finished, ascending
    std::vector<EffectRange> effects;
    /// Batches that it polled and the partition has lost. It may still process their records.
    std::vector<LogBatch> lost_batches;
    /// Where the last poll of a share consumer ended. Its next poll can start before or after this.
    std::optional<core::Offset> share_poll_end = {};
};

/// A client's request that a broker keeps until it can answer it: a Fetch until there are records,
/// a Produce until the copies are made, a join until the group is complete.
struct ParkedView {
    trace::Name broker;
    trace::Name client;
    core::ApiKey api = core::ApiKey::none;
    friend bool operator==(const ParkedView&, const ParkedView&) = default;
};

class ClusterView {
public:
    /// `names` is the trace's table and outlives the view.
    explicit ClusterView(const trace::NameTable& names) : names_(&names) {}

    /// Pre: `event` is the next entry of the trace.
    void apply(const trace::Event& event);

    trace::EventId last_event() const { return last_event_; }
    core::Instant now() const { return now_; }
    trace::Phase phase() const { return phase_; }
    const trace::NameTable& names() const { return *names_; }

    std::span<const NodeView> nodes() const { return nodes_; }
    std::span<const PartitionView> partitions() const { return partitions_; }
    std::span<const ReplicaView> replicas() const { return replicas_; }
    std::span<const ProducerView> producers() const { return producers_; }
    std::span<const ConsumedView> consumed() const { return consumed_; }
    /// Consumer groups, services that are called directly, and applications' databases.
    std::span<const GroupView> groups() const { return groups_.groups(); }
    std::span<const ServiceView> services() const { return groups_.services(); }
    std::span<const TableView> tables() const { return groups_.tables(); }
    const GroupView* group(trace::Name name) const { return groups_.group(name); }
    /// Those that have fired, by number.
    std::span<const FaultView> faults() const { return faults_.faults(); }
    /// Of brokers that have not started again since.
    std::span<const FailedLogDir> failed_log_dirs() const { return faults_.failed_log_dirs(); }
    /// In no order that means anything.
    std::span<const ConnectionView> connections() const { return connections_; }
    std::span<const MessageView> in_flight() const { return messages_; }
    /// As they came. Followers are not among them: one of their requests always waits.
    std::span<const ParkedView> parked() const { return parked_; }
    /// Clients that had more than their quota.
    std::span<const ThrottledClient> throttled() const { return throttled_.clients(); }

    const NodeView* node(trace::Name name) const;
    /// The running quorum leader with the highest epoch. Null with a single controller.
    const NodeView* active_controller() const;
    const PartitionView* partition(trace::Partition partition) const;
    const ReplicaView* replica(trace::Partition partition, trace::Name node) const;
    const MessageView* message(trace::MessageId message) const;
    /// The log that tells what lies at an offset: the leader's, else the longest; null: none.
    const ReplicaView* log_of(trace::Partition partition) const;
    /// The same for what is at a node: a broker's own log; a reader has none.
    const ReplicaView* log_at(trace::Partition partition, trace::Name node) const;
    /// Below it, what a replica holds is committed. A follower hears of the high watermark with its
    /// next fetch, and a new leader has still to find it: what another replica knew counts, as far
    /// as both hold the same records.
    core::Offset committed_end(const ReplicaView& replica) const;

private:
    friend struct ViewFold;

    const trace::NameTable* names_;
    trace::EventId last_event_ = trace::no_event;
    core::Instant now_;
    trace::Phase phase_ = trace::Phase::boot;
    trace::Name registering_;  // whose registration reached the controller last

    std::vector<NodeView> nodes_;
    std::vector<ConnectionView> connections_;
    std::vector<MessageView> messages_;
    std::vector<ParkedView> parked_;
    std::vector<PartitionView> partitions_;
    std::vector<ReplicaView> replicas_;
    std::vector<ProducerView> producers_;
    std::vector<ConsumedView> consumed_;
    FaultsView faults_;
    GroupsView groups_;
    ThrottledView throttled_;

    // Places in the vectors above, by packed keys.
    core::FlatMap node_at_;
    core::FlatMap connection_at_;
    core::FlatMap message_at_;
    core::FlatMap partition_at_;
    core::FlatMap replica_at_;
    core::FlatMap producer_at_;
    core::FlatMap consumed_at_;
};

}  // namespace brokerscope::sim
