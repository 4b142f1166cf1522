#pragma once
// The protocol steps at which faults are injected, recognized in the events of a run.

#include "core/trace/events.h"
#include "sim/scenario/scenario.h"
#include "sim/search/fault_search/cluster_health.h"

#include <array>
#include <compare>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace brokerscope::sim {

/// The steps at which the most state is at risk come first; those of transactions follow the rest,
/// then those between two actions of an application, and last the other messages.
enum class ProtocolStep : std::uint8_t {
    acknowledged_on_leader_only,
    acknowledged_not_replicated,
    committed_not_processed,
    response_in_flight,
    processed_not_committed,
    assigned_not_committed,
    appended_not_replicated,
    commit_response_in_flight,
    produce_in_flight,
    polled_not_processed,
    rebalance,
    acknowledged,
    commit_in_flight,
    replication_in_flight,
    appended_by_follower,
    fetch_in_flight,
    isr_shrunk,
    leader_elected,
    retrying,
    log_recovered,
    log_truncated,
    isr_restored,
    heartbeat,
    transaction_open,
    end_in_flight,
    decided_without_markers,
    marker_in_flight,
    end_response_in_flight,
    transaction_ended,
    transaction_request_in_flight,
    committing_not_processed,
    row_written,
    buffered_not_sent,
    processing,
    effect_done,
    offsets_added,
    transaction_ending,
    transaction_begun,
    commit_confirmed,
    partition_revoked,
    call_made,
    record_parked,
    send_failed,
    metadata_in_flight,
    request_in_flight,
};
inline constexpr auto protocol_step_names = std::to_array<std::string_view>({
    "acknowledged-on-leader-only",
    "acknowledged-not-replicated",
    "committed-not-processed",
    "response-in-flight",
    "processed-not-committed",
    "assigned-not-committed",
    "appended-not-replicated",
    "commit-response-in-flight",
    "produce-in-flight",
    "polled-not-processed",
    "rebalance",
    "acknowledged",
    "commit-in-flight",
    "replication-in-flight",
    "appended-by-follower",
    "fetch-in-flight",
    "isr-shrunk",
    "leader-elected",
    "retrying",
    "log-recovered",
    "log-truncated",
    "isr-restored",
    "heartbeat",
    "transaction-open",
    "end-in-flight",
    "decided-without-markers",
    "marker-in-flight",
    "end-response-in-flight",
    "transaction-ended",
    "transaction-request-in-flight",
    "committing-not-processed",
    "row-written",
    "buffered-not-sent",
    "processing",
    "effect-done",
    "offsets-added",
    "transaction-ending",
    "transaction-begun",
    "commit-confirmed",
    "partition-revoked",
    "call-made",
    "record-parked",
    "send-failed",
    "metadata-in-flight",
    "request-in-flight",
});
static_assert(protocol_step_names.size() ==
              static_cast<std::size_t>(ProtocolStep::request_in_flight) + 1);

constexpr std::string_view to_string(ProtocolStep step) {
    return protocol_step_names[static_cast<std::size_t>(step)];
}

/// Whether a record has just been acknowledged that some replica lacks.
constexpr bool exposes_a_record(ProtocolStep step) {
    return step <= ProtocolStep::acknowledged_not_replicated;
}

/// Whether the step is typical of a cluster that has already been hit by a fault.
constexpr bool follows_from_faults(ProtocolStep step) {
    return exposes_a_record(step) ||
           (step >= ProtocolStep::isr_shrunk && step <= ProtocolStep::isr_restored);
}

/// Whether it is a message of no other step. Only faults on that message are aimed at it.
constexpr bool is_other_message(ProtocolStep step) {
    return step >= ProtocolStep::metadata_in_flight;
}

/// Whether the step is between two actions of an application. No broker takes part in it.
constexpr bool is_in_application(ProtocolStep step) {
    return step >= ProtocolStep::committing_not_processed && !is_other_message(step);
}

/// The conditions of a `when` trigger. Empty fields are not part of it.
struct StepFilter {
    core::trace::KindIndex kind = 0;
    core::trace::Name node;  ///< of a message: its sender
    core::trace::Partition partition;
    core::trace::Name to;  ///< set for messages only, like `api` and `direction`
    core::ApiKey api = core::ApiKey::none;
    core::trace::Kind direction = core::trace::Kind::request;
    friend auto operator<=>(const StepFilter&, const StepFilter&) = default;
};

/// One occurrence of a step, and the nodes that take part in it.
struct StepOccurrence {
    ProtocolStep step = ProtocolStep::heartbeat;
    core::trace::EventId event;
    StepFilter filter;
    std::int64_t nth = 1;  ///< among the matches of `filter` since time 0
    core::trace::Name broker;
    core::trace::Name client;          ///< empty: none
    core::trace::Partition partition;  ///< empty: none
    core::trace::Name topic;           ///< empty unless the step is certain to concern it

    bool is_message() const { return filter.to != core::trace::Name{}; }
    /// The value of `when` that fires at this occurrence.
    std::string trigger(const core::trace::NameTable& names) const;
};

class StepFinder {
public:
    using Name = core::trace::Name;
    using Listener = std::function<void(const StepOccurrence&)>;

    /// The references outlive it. `health` sees each event first. `listener` is called for each
    /// step of the run's main phase.
    StepFinder(const scenario::Scenario& scenario, const core::trace::NameTable& names,
               const ClusterHealth& health, Listener listener);

    void on_event(const core::trace::Event& event);
    /// How often each filter has matched so far.
    const std::map<StepFilter, std::int64_t>& matches() const { return matches_; }

private:
    using Event = core::trace::Event;
    using Partition = core::trace::Partition;

    void on(const Event& event, const core::trace::RunPhase& fact);
    void on(const Event& event, const core::trace::NodeStarted& fact);
    void on(const Event& event, const core::trace::MessageSent& fact);
    void on(const Event& event, const core::trace::BatchSent& fact);
    void on(const Event& event, const core::trace::BatchAppended& fact);
    void on(const Event& event, const core::trace::BatchAcknowledged& fact);
    void on(const Event& event, const core::trace::BatchRetried& fact);
    void on(const Event& event, const core::trace::PositionReset& fact);
    void on(const Event& event, const core::trace::RecordPolled& fact);
    void on(const Event& event, const core::trace::RecordProcessed& fact);
    void on(const Event& event, const core::trace::RecordRecognised& fact);
    void on(const Event& event, const core::trace::OffsetsCommitted& fact);
    void on(const Event& event, const core::trace::ShareAccepted& fact);
    void on(const Event& event, const core::trace::IsrShrunk& fact);
    void on(const Event& event, const core::trace::IsrExpanded& fact);
    void on(const Event& event, const core::trace::LeaderElected& fact);
    void on(const Event& event, const core::trace::LogRecovered& fact);
    void on(const Event& event, const core::trace::LogTruncated& fact);
    void on(const Event& event, const core::trace::TxnChanged& fact);
    void on(const Event& event, const core::trace::TxnOpened& fact);
    void on(const Event& event, const core::trace::TxnEnded& fact);
    void on(const Event& event, const core::trace::CommitSent& fact);
    template <class Other>
    void on(const Event&, const Other&) {}

    /// Counts the event as a match of `filter`. Every match must be counted, step or not.
    StepOccurrence count(const Event& event, StepFilter filter);
    /// The same for the filter on the event's node and partition.
    StepOccurrence count_on(const Event& event, Partition partition);
    void report(StepOccurrence occurrence, ProtocolStep step, Name broker, Name client = {});
    void report_in_application(StepOccurrence occurrence, ProtocolStep step, Name client);
    void report_other_message(StepOccurrence occurrence, ProtocolStep step);
    Name leader_of(Partition partition) const;
    Name coordinator_or_leader(Name client, Partition partition) const;
    bool is_declared(Partition partition) const;
    const scenario::Client* client_named(Name node) const;

    const scenario::Scenario& scenario_;
    const core::trace::NameTable& names_;
    const ClusterHealth& health_;
    Listener listener_;
    bool is_main_phase_ = false;
    std::map<StepFilter, std::int64_t> matches_;
    std::map<Name, Partition> last_written_;  ///< by leader
    Partition last_produced_;
    std::map<Name, Name> last_topics_;  ///< by producer
    std::map<Partition, Name> producers_;
    std::map<Name, Name> coordinators_;              ///< by consumer
    std::map<Name, Name> transaction_coordinators_;  ///< by producer
    std::map<Partition, std::map<Name, core::Offset>> log_ends_;
    /// Leaders and followers between which new records are waiting to be fetched.
    std::map<std::pair<Name, Name>, Partition> unfetched_;
    /// By consumer and partition: the offsets that were polled and not yet processed.
    std::map<std::pair<Name, Partition>, std::set<std::int64_t>> unprocessed_;
    std::set<Name> committing_early_;  ///< consumers whose next OffsetCommit is past such an offset
};

}  // namespace brokerscope::sim
