#include "sim/explain/history/chronicle.h"
#include "sim/judge/trace/batch_identity.h"

#include <map>

namespace brokerscope::sim::narrative {

namespace {

bool is_state_change(const Moment& one) {
    using namespace trace;
    if (const auto* done = one.as<RecordProcessed>()) return done->failed;
    if (const auto* closed = one.as<ConnectionClosed>())
        return closed->reason == CloseCause::timed_out;
    if (const auto* lost = one.as<MessageLost>()) return lost->api == core::ApiKey::produce;
    if (const auto* marker = one.as<MarkerAppended>()) return marker->role == Role::leader;
    if (one.error != core::ErrorCode::none) return !one.is<BatchRejected, ProduceHandled>();
    return one.is<FaultFired, FaultTouched, FaultEnded, NodeStarted, NodeStopped, NodeCrashed,
                  NodePaused, NodeResumed, DiskLost, DiskDamaged, DiskFailed, LogDirFailed,
                  ReplicaOffline, BrokerFenced, TopicDeleted, LeaderElected, LeaderStarted,
                  IsrShrunk, IsrExpanded, IsrProposed, LogTruncated, LogRecovered, LogStartAdvanced,
                  ProducersExpired, ReassignmentStarted, ControllerActivated, ClientThrottled,
                  RequestRejected, BatchSplit, ApplicationStopped, trace::PositionReset,
                  ReadReplicaChanged, MemberJoined, MemberLeft, PollOverdue, GroupRebalancing,
                  GroupRebalanced, PartitionAssigned, PartitionAcquired, PartitionRevoked,
                  OffsetsCommitted, OffsetsExpired, TxnEnding, TxnEnded, TxnChanged, LsoChanged,
                  RunPhase, ShareLoaded, ShareAccepted, ShareReleased, ShareArchived, ShareReset>();
}

}  // namespace

bool Moment::is_write() const {
    const auto* appended = as<trace::BatchAppended>();
    return appended != nullptr && appended->role == trace::Role::leader;
}

Moment moment_at(TraceReader& reader, Place place) {
    Moment one{place, reader.at(place)};
    one.client = one.event.node;
    trace::visit_fact(
        [&](const auto& fact) {
            if constexpr (requires { fact.partition; }) one.partition = fact.partition;
            if constexpr (requires { fact.group; }) one.group = fact.group;
            if constexpr (requires { fact.client; }) one.client = fact.client;
            if constexpr (requires { fact.error; }) one.error = fact.error;
        },
        one.event.payload);
    return one;
}

Moments between(Moments all, Place from, Place until) {
    const auto begin = std::ranges::lower_bound(all, from, {}, &Moment::place);
    return {begin, std::ranges::upper_bound(begin, all.end(), until, {}, &Moment::place)};
}

const Moment* first_where(Moments all, const MomentTest& test) {
    for (const Moment& one : all)
        if (test(one)) return &one;
    return nullptr;
}

const Moment* last_where(Moments all, const MomentTest& test) {
    for (std::size_t i = all.size(); i-- > 0;)
        if (test(all[i])) return &all[i];
    return nullptr;
}

std::vector<Moment> life_of(TraceReader& reader, const TraceIndex& index, RecordId record) {
    const std::vector<RecordInBatch> batches = index.batches_of(record);
    std::vector<Moment> life;
    std::int32_t position = 0;  // in the batch that the latest event named
    for (const Place place : index.life_of(record)) {
        Moment one = moment_at(reader, place);
        const auto batch = std::ranges::find(batches, index.as_sent(identity_of(index, one.event)),
                                             &RecordInBatch::content);
        if (batch != batches.end()) position = batch->index;
        trace::visit_fact(
            [&](const auto& fact) {
                if constexpr (requires { fact.batch_offset; })
                    one.offset = fact.batch_offset + position;
                else if constexpr (requires { fact.base_offset; })
                    one.offset = fact.base_offset + (fact.base_offset.value < 0 ? 0 : position);
                else if constexpr (requires { fact.offset; })
                    one.offset = fact.offset;
            },
            one.event.payload);
        // After compaction, the final read can start in the middle of a batch.
        if (const auto* read = one.as<trace::AuditRead>())
            for (const Moment& earlier : life)
                if (earlier.is_write() && earlier.partition == one.partition &&
                    earlier.offset >= read->base_offset &&
                    earlier.offset < read->base_offset + read->count)
                    one.offset = earlier.offset;
        life.push_back(one);
    }
    return life;
}

std::vector<Moment> state_changes(TraceReader& reader) {
    std::vector<Moment> changes;
    std::map<trace::Name, trace::Name> owners;  // of transactional IDs
    for (Place place = 0; place < reader.size(); ++place) {
        Moment one = moment_at(reader, place);
        if (!is_state_change(one)) continue;
        // Such a change is about the producer that has had the ID so far.
        if (const auto* changed = one.as<trace::TxnChanged>()) {
            one.client = owners[changed->transactional_id];
            if (changed->state == trace::TxnState::empty && changed->client != trace::Name{})
                owners[changed->transactional_id] = changed->client;
        }
        changes.push_back(one);
        if (one.is<trace::RunPhase>() && one.get<trace::RunPhase>().phase >= trace::Phase::audit)
            break;
    }
    return changes;
}

}  // namespace brokerscope::sim::narrative
