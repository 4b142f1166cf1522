#pragma once
// The closed list of events: what a run can tell.
//
// `Payload` is the fact; `Event` adds where it stands in the run: its number, the virtual time, the
// node at which it became true, and its cause (the event that delivered the input, or armed the
// timer, in which it happened; `no_event` for what the scenario itself did).

#include "core/trace/application_events.h"
#include "core/trace/client_events.h"
#include "core/trace/cluster_events.h"
#include "core/trace/group_events.h"
#include "core/trace/placement_events.h"
#include "core/trace/quorum_events.h"
#include "core/trace/share_events.h"
#include "core/trace/transaction_events.h"
#include "core/trace/world_events.h"

#include <array>
#include <cstdint>
#include <new>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

namespace brokerscope::core::trace {

using Payload = std::variant<
    NodeStarted, NodeStopped, NodeCrashed, NodePaused, NodeResumed, ConnectionOpened,
    ConnectionClosed, MessageSent, MessageDelivered, MessageLost, MessageHeld, FaultFired,
    FaultTouched, FaultEnded, DiskSynced, DiskLost, RunPhase, Idle, BrokerRegistered, BrokerFenced,
    BrokerUnfenced, TopicCreated, TopicDeleted, LeaderElected, IsrShrunk, IsrExpanded, IsrProposed,
    IsrAdopted, LeaderStarted, FollowerStarted, BatchAppended, BatchDeduplicated, BatchRejected,
    ProduceHandled, ProduceAnswered, RequestParked, HwAdvanced, HwLowered, LogTruncated,
    LogRecovered, LogDeleted, ProducersExpired, SegmentRolled, LogFlushed, StateDigest, RecordMade,
    RecordSent, RecordRefused, BatchSent, BatchRetried, BatchSplit, BatchAcknowledged, BatchFailed,
    ProducerIdentified, LeaderLearned, AlarmRaised, ApplicationStopped, RecordPolled, PositionReset,
    RecordTaken, RecordProcessed, RecordEffect, AuditRead, AuditEnded, CoordinatorStarted,
    CoordinatorStopped, MemberJoined, MemberLeft, GroupRebalancing, GroupRebalanced,
    PartitionAssigned, OffsetsCommitted, OffsetsExpired, CommitRejected, PartitionAcquired,
    PartitionRevoked, CommitSent, CommitAnswered, RecordDerived, RecordParked, RecordRecognised,
    RowWritten, RowUndone, CallMade, CallAnswered, CallRefused, ServiceEffect, PollOverdue,
    LogStartAdvanced, LogShrunk, RecordsCompacted, TombstoneMade, BatchRecompressed, DiskDamaged,
    LogDirFailed, ReplicaOffline, DiskFailed, ClientThrottled, RequestRejected, TxnBegun,
    TxnOffsetSent, TxnEnding, TxnEnded, TxnFailed, TxnChanged, TxnPartitionAdded, TxnRejected,
    TxnOpened, TxnOffsetStored, MarkerAppended, MarkerRejected, LsoChanged, TxnSkipped,
    VoterChanged, VoteCast, QuorumElected, ControllerActivated, MetadataAppended, MetadataCommitted,
    SnapshotWritten, SnapshotLoaded, ReassignmentStarted, ReassignmentEnded, ReadReplicaChanged,
    ShareLoaded, ShareUnloaded, ShareAcquired, ShareRenewed, ShareAccepted, ShareReleased,
    ShareArchived, ShareAdvanced, ShareAckFailed, ShareReset>;

struct Event {
    EventId id;
    core::Instant time;
    Name node;  ///< empty: the world itself
    EventId cause = no_event;
    Payload payload;
};

/// Number of an event's kind: its place in `Payload`.
using KindIndex = std::size_t;
inline constexpr KindIndex kind_count = std::variant_size_v<Payload>;

inline constexpr auto kind_names = []<class... Facts>(const std::variant<Facts...>*) {
    return std::array<std::string_view, kind_count>{Facts::kind_name...};
}(static_cast<const Payload*>(nullptr));

constexpr std::string_view kind_of(const Payload& payload) { return kind_names[payload.index()]; }

constexpr std::optional<KindIndex> kind_index(std::string_view name) {
    for (KindIndex i = 0; i < kind_count; ++i)
        if (kind_names[i] == name) return i;
    return std::nullopt;
}

namespace detail {

// Every alternative starts at the variant's own address.
inline constexpr Payload some_payload;
static_assert(static_cast<const void*>(std::get_if<0>(&some_payload)) == &some_payload);

template <class Result, class Fact, class Visitor, class PayloadOrConst>
Result call_with_fact(Visitor& visitor, PayloadOrConst& payload) {
    using Same = std::conditional_t<std::is_const_v<PayloadOrConst>, const Fact, Fact>;
    return visitor(*std::launder(reinterpret_cast<Same*>(&payload)));
}

template <class Visitor, class PayloadOrConst, class... Facts>
decltype(auto) visit_among(Visitor& visitor, PayloadOrConst& payload,
                           const std::variant<Facts...>&) {
    using Result = decltype(visitor(*std::get_if<0>(&payload)));
    static constexpr Result (*calls[])(
        Visitor&, PayloadOrConst&) = {call_with_fact<Result, Facts, Visitor, PayloadOrConst>...};
    return calls[payload.index()](visitor, payload);
}

}  // namespace detail

/// Use this instead of `std::visit`, which reaches each kind through all the kinds before it. That
/// is some thousand functions, and four seconds for the compiler, in every source that does it.
template <class Visitor, class PayloadOrConst>
decltype(auto) visit_fact(Visitor&& visitor, PayloadOrConst& payload) {
    return detail::visit_among(visitor, payload, payload);
}

/// Calls `visit(name, value)` for each field of the payload, in stored order.
template <class PayloadOrConst, class Visit>
void visit_fields(PayloadOrConst& payload, Visit&& visit) {
    visit_fact([&](auto& fact) { fact.fields(fact, visit); }, payload);
}

}  // namespace brokerscope::core::trace
