#include "sim/judge/trace/causes/decision_joins.h"

#include <fmt/format.h>

namespace brokerscope::sim {

const std::vector<InEdge>& DecisionJoins::on_event(Place place, const trace::Event& event) {
    place_ = place;
    node_ = event.node;
    edges_.clear();
    trace::visit_fact([this](const auto& fact) { on(fact); }, event.payload);
    return edges_;
}

Place DecisionJoins::find(const Key& key) const {
    const auto found = latest_.find(key);
    return found == latest_.end() ? no_place : found->second;
}
void DecisionJoins::join(const Key& key, JoinKind kind, Place since) {
    if (const Place from = find(key); from != no_place && from >= since)
        edges_.push_back({from, kind});
}
void DecisionJoins::join_once(const Key& key, JoinKind kind) {
    join(key, kind);
    latest_.erase(key);
}
DecisionJoins::Key DecisionJoins::failure(core::ErrorCode error) const {
    return {Slot::failure, node_, {}, static_cast<std::int64_t>(error)};
}

// Processes and disks

void DecisionJoins::on(const trace::NodeCrashed&) { note({Slot::down, node_}); }
void DecisionJoins::on(const trace::NodePaused&) { note({Slot::down, node_}); }
void DecisionJoins::on(const trace::NodeResumed&) {
    join_once({Slot::down, node_}, JoinKind::silenced);
}
void DecisionJoins::on(const trace::NodeStopped&) {
    join_once({Slot::exiting, node_}, JoinKind::resolved);
    note({Slot::down, node_});
}
void DecisionJoins::on(const trace::NodeStarted&) {
    join({Slot::down, node_}, JoinKind::silenced);
    note({Slot::started, node_});
    for (const Slot slot : {Slot::txn_failed, Slot::fenced, Slot::exiting, Slot::overdue})
        latest_.erase({slot, node_});
    std::erase_if(attempts_, [&](const auto& attempt) { return attempt.first.first == node_; });
}
void DecisionJoins::on(const trace::ApplicationStopped& fact) {
    const Place started = find({Slot::started, node_});
    join(failure(fact.error), JoinKind::resolved, started);
    if (fact.error == core::ErrorCode::fenced_instance_id)
        join({Slot::left, node_}, JoinKind::resolved, started);
    join_fencing(node_, fact.error);
    note({Slot::exiting, node_});
}
void DecisionJoins::on(const trace::DiskFailed&) { note({Slot::disk_error, node_}); }
void DecisionJoins::on(const trace::LogDirFailed& fact) {
    join_once({Slot::disk_error, node_}, JoinKind::resolved);
    note({Slot::dir_failed, node_});
    if (fact.halts) note({Slot::exiting, node_});
}
void DecisionJoins::on(const trace::ReplicaOffline&) {
    join({Slot::dir_failed, node_}, JoinKind::resolved);
}
void DecisionJoins::on(const trace::DiskDamaged& fact) {
    note({Slot::damaged, node_, {fact.file}});
}
void DecisionJoins::on(const trace::DiskLost& fact) {
    if (fact.file == trace::Name{}) note({Slot::damaged, node_});  // the whole disk
}
void DecisionJoins::on(const trace::LogRecovered& fact) {
    const Place down = find({Slot::down, node_});
    if (down == no_place) return;
    if (!fact.clean) edges_.push_back({down, JoinKind::cut});
    join({Slot::damaged, node_}, JoinKind::cut, down);
    const std::string folder =
        fmt::format("/{}-{}/", names_.text(fact.partition.topic), fact.partition.index);
    for (auto at = latest_.upper_bound({Slot::damaged, node_});
         at != latest_.end() && at->first.slot == Slot::damaged && at->first.name == node_; ++at)
        if (fact.cut_bytes > 0 &&
            fmt::format("/{}", names_.text(at->first.partition.topic)).contains(folder))
            edges_.push_back({at->second, JoinKind::cut});
}
void DecisionJoins::on(const trace::TopicDeleted& fact) { note({Slot::deleted, fact.topic}); }
void DecisionJoins::on(const trace::TopicCreated& fact) {
    latest_.erase({Slot::deleted, fact.topic});
}
void DecisionJoins::on(const trace::LogDeleted& fact) {
    join({Slot::deleted, fact.partition.topic}, JoinKind::cut);
}

// Produce requests

void DecisionJoins::on(const trace::MessageSent& fact) {
    if (fact.api != core::ApiKey::produce) return;
    in_flight_.emplace(fact.message, fact.kind == trace::Kind::request
                                         ? Key{Slot::hit, fact.from, {fact.to}}
                                         : Key{Slot::hit, fact.to, {fact.from}});
}
void DecisionJoins::hit(trace::MessageId message) {
    if (const auto found = in_flight_.find(message); found != in_flight_.end()) note(found->second);
}
void DecisionJoins::on(const trace::MessageDelivered& fact) { in_flight_.erase(fact.message); }
void DecisionJoins::on(const trace::MessageLost& fact) {
    hit(fact.message);
    in_flight_.erase(fact.message);
}
void DecisionJoins::on(const trace::FaultTouched& fact) {
    if (fact.what == trace::Touched::message) hit(fact.message);
}
void DecisionJoins::on(const trace::IsrShrunk& fact) { note({Slot::shrunk, {}, fact.partition}); }
void DecisionJoins::on(const trace::IsrExpanded& fact) {
    latest_.erase({Slot::shrunk, {}, fact.partition});
}

void DecisionJoins::reject(trace::Name client, trace::Partition partition,
                           std::int32_t correlation_id, core::ErrorCode error) {
    if (error == core::ErrorCode::none) return;
    if (error == core::ErrorCode::not_enough_replicas ||
        error == core::ErrorCode::not_enough_replicas_after_append)
        join({Slot::shrunk, {}, partition}, JoinKind::answered);
    if (error == core::ErrorCode::kafka_storage_error)
        join({Slot::disk_error, node_}, JoinKind::answered);
    join_fencing(client, error);
    note({Slot::rejected, client, partition, correlation_id});
}
void DecisionJoins::on(const trace::ProduceAnswered& fact) {
    reject(fact.client, fact.partition, fact.correlation_id, fact.error);
}
void DecisionJoins::on(const trace::BatchSent& fact) {
    attempts_[{node_, fact.batch}] = {place_, fact.to, fact.correlation_id};
}
void DecisionJoins::on(const trace::BatchAcknowledged& fact) {
    attempts_.erase({node_, fact.batch});
}

void DecisionJoins::end_attempt(trace::BatchNumber batch, trace::Partition partition) {
    const auto attempt = attempts_.find({node_, batch});
    if (attempt == attempts_.end()) return;
    const auto& [sent, broker, correlation_id] = attempt->second;
    join({Slot::rejected, node_, partition, correlation_id}, JoinKind::resolved, sent);
    if (!edges_.empty()) return;
    // The broker is down, or has been since the request was sent.
    const Place started = find({Slot::started, broker});
    join({Slot::down, broker}, JoinKind::silenced, started < sent ? started : 0);
    if (edges_.empty()) join({Slot::hit, node_, {broker}}, JoinKind::resolved, sent);
}
void DecisionJoins::on(const trace::BatchRetried& fact) { end_attempt(fact.batch, fact.partition); }
void DecisionJoins::on(const trace::BatchSplit& fact) { end_attempt(fact.batch, fact.partition); }
void DecisionJoins::on(const trace::BatchFailed& fact) {
    end_attempt(fact.batch, fact.partition);
    attempts_.erase({node_, fact.batch});
    if (edges_.empty()) join({Slot::txn_failed, node_}, JoinKind::resolved);
    note(failure(fact.error));
}
void DecisionJoins::on(const trace::RecordRefused& fact) {
    join({Slot::txn_failed, node_}, JoinKind::resolved);
    note(failure(fact.error));
}

// Groups and commits

void DecisionJoins::on(const trace::RecordProcessed& fact) {
    if (fact.failed) note(failure(core::ErrorCode::none));
}
void DecisionJoins::on(const trace::PollOverdue&) { note({Slot::overdue, node_}); }
void DecisionJoins::on(const trace::MemberJoined& fact) {
    latest_.erase({Slot::left, fact.client});
    note({Slot::joined, fact.member});
    note({Slot::membership, fact.client});
}
void DecisionJoins::on(const trace::MemberLeft& fact) {
    const Place joined = find({Slot::joined, fact.member});
    join({Slot::overdue, fact.client}, JoinKind::silenced, joined);
    join({Slot::exiting, fact.client}, JoinKind::silenced, joined);
    if (fact.departure != trace::Departure::left)
        join({Slot::down, fact.client}, JoinKind::silenced, joined);
    note({Slot::left, fact.client});
    note({Slot::membership, fact.client});
}
void DecisionJoins::on(const trace::GroupRebalancing& fact) {
    if (fact.why == trace::Rebalance::joined || fact.why == trace::Rebalance::left)
        join_once({Slot::membership, fact.client}, JoinKind::elected);
    note({Slot::rebalancing, fact.group});
}
void DecisionJoins::on(const trace::GroupRebalanced& fact) {
    join_once({Slot::rebalancing, fact.group}, JoinKind::elected);
    note({Slot::rebalanced, fact.group});
}
void DecisionJoins::on(const trace::PartitionAcquired& fact) {
    join({Slot::rebalanced, fact.group}, JoinKind::elected);
}
void DecisionJoins::on(const trace::CommitSent& fact) {
    note({Slot::commit_sent, node_, fact.partition, fact.offset.value});
}
void DecisionJoins::on(const trace::OffsetsCommitted& fact) {
    join_once({Slot::commit_sent, fact.client, fact.partition, fact.offset.value},
              JoinKind::committed);
}
void DecisionJoins::on(const trace::CommitRejected& fact) {
    if (fact.error == core::ErrorCode::rebalance_in_progress)
        join({Slot::rebalancing, fact.group}, JoinKind::answered);
    if (fact.error == core::ErrorCode::unknown_member_id)
        join({Slot::left, fact.client}, JoinKind::answered);
    note({Slot::commit_denied, fact.client, fact.partition, fact.offset.value});
}
void DecisionJoins::on(const trace::CommitAnswered& fact) {
    if (fact.error == core::ErrorCode::none) return;
    join_once({Slot::commit_denied, node_, fact.partition, fact.offset.value}, JoinKind::resolved);
    // A consumer that has left its group fails a commit without sending it.
    if (edges_.empty()) join({Slot::left, node_}, JoinKind::resolved);
    note(failure(fact.error));
}

// Transactions

void DecisionJoins::join_fencing(trace::Name client, core::ErrorCode error) {
    using enum core::ErrorCode;
    if (error == producer_fenced || error == invalid_producer_epoch || error == invalid_txn_state)
        join({Slot::fenced, client}, JoinKind::answered);
    if (error == invalid_producer_id_mapping) join({Slot::expired, client}, JoinKind::answered);
}
void DecisionJoins::on(const trace::ProducerIdentified&) {
    latest_.erase({Slot::fenced, node_});
    latest_.erase({Slot::expired, node_});
}
void DecisionJoins::on(const trace::TxnBegun&) { latest_.erase({Slot::txn_failed, node_}); }
void DecisionJoins::on(const trace::TxnChanged& fact) {
    using trace::TxnCause;
    using trace::TxnState;
    if (fact.cause == TxnCause::loaded) return;
    trace::Name& owner = owners_[fact.transactional_id];
    const bool is_taken = fact.state == TxnState::empty && fact.client != owner;
    // The first of these is what made the producer's epoch stale.
    if (is_taken || fact.cause == TxnCause::fenced || fact.cause == TxnCause::timeout)
        latest_.try_emplace({Slot::fenced, owner}, place_);
    if (fact.cause == TxnCause::expired) note({Slot::expired, owner});
    if (is_taken) owner = fact.client;
    if (fact.state == TxnState::prepare_commit || fact.state == TxnState::prepare_abort)
        note({Slot::decided, {}, {}, fact.producer_id.value});
}
void DecisionJoins::on(const trace::MarkerAppended& fact) {
    if (fact.role == trace::Role::leader)
        join({Slot::decided, {}, {}, fact.producer_id.value}, JoinKind::committed);
}
void DecisionJoins::on(const trace::TxnRejected& fact) { join_fencing(fact.client, fact.error); }
void DecisionJoins::on(const trace::TxnFailed& fact) {
    join_fencing(node_, fact.error);
    if (edges_.empty()) join(failure(fact.error), JoinKind::resolved, find({Slot::started, node_}));
    note({Slot::txn_failed, node_});
    note(failure(fact.error));
}
void DecisionJoins::on(const trace::TxnEnded& fact) {
    if (!fact.commit) join({Slot::txn_failed, node_}, JoinKind::resolved);
}

}  // namespace brokerscope::sim
