#include "sim/picture/scene/visible.h"

#include "core/base/api_key.h"
#include "core/base/time.h"

#include <variant>

namespace brokerscope::sim::scene {

namespace {

namespace trace = core::trace;

/// How much an entry matters to somebody who watches.
enum class Weight : std::uint8_t { routine, visible, notable };

struct Sight {
    Weight weight = Weight::routine;
    Translatable words;
};

/// Requests that carry records, or decide about them; the rest is bookkeeping.
bool is_story(core::ApiKey api) {
    switch (api) {
        case core::ApiKey::produce:
        case core::ApiKey::fetch:
        case core::ApiKey::share_fetch:
        case core::ApiKey::share_acknowledge:
        case core::ApiKey::init_producer_id:
        case core::ApiKey::offset_for_leader_epoch:
        case core::ApiKey::alter_partition:
        case core::ApiKey::elect_leaders:
        case core::ApiKey::vote:
        case core::ApiKey::begin_quorum_epoch:
        case core::ApiKey::end_quorum_epoch:
        case core::ApiKey::offset_commit:
        case core::ApiKey::add_partitions_to_txn:
        case core::ApiKey::add_offsets_to_txn:
        case core::ApiKey::txn_offset_commit:
        case core::ApiKey::end_txn:
        case core::ApiKey::write_txn_markers:
        case core::ApiKey::join_group:
        case core::ApiKey::sync_group:
        case core::ApiKey::leave_group:
        case core::ApiKey::consumer_group_heartbeat: return true;
        default: return false;
    }
}

Sight of_message(const trace::Message& message, Translatable request, Translatable response) {
    if (message.quiet || !is_story(message.api)) return {};
    return {Weight::visible, message.kind == trace::Kind::request ? request : response};
}

/// What each kind of entry is to a watcher; kinds without a case are routine.
struct Judge {
    const trace::Event& event;

    Sight operator()(const trace::NodeStarted& fact) const {
        if (fact.incarnation > 1) return {Weight::notable, msg("process restarted")};
        return {Weight::visible, msg("process started")};
    }
    Sight operator()(const trace::TxnBegun&) const {
        return {Weight::visible, msg("transaction begun")};
    }
    Sight operator()(const trace::TxnEnded& fact) const {
        if (fact.commit) return {Weight::visible, msg("transaction committed")};
        return {Weight::notable, msg("transaction aborted")};
    }
    Sight operator()(const trace::TxnFailed&) const {
        return {Weight::notable, msg("transaction failed")};
    }
    Sight operator()(const trace::TxnChanged& fact) const {
        if (fact.cause == trace::TxnCause::fenced) return {Weight::notable, msg("producer fenced")};
        if (fact.cause == trace::TxnCause::timeout)
            return {Weight::notable, msg("transaction timed out")};
        return {Weight::visible, msg("transaction state stored")};
    }
    Sight operator()(const trace::MarkerAppended& fact) const {
        if (fact.role != trace::Role::leader) return {};
        return {Weight::visible, msg("marker appended")};
    }
    Sight operator()(const trace::MarkerRejected&) const {
        return {Weight::notable, msg("marker rejected")};
    }
    Sight operator()(const trace::LsoChanged&) const {
        return {Weight::visible, msg("last stable offset changed")};
    }
    Sight operator()(const trace::NodeStopped&) const {
        return {Weight::notable, msg("process stopped")};
    }
    Sight operator()(const trace::NodeCrashed& fact) const {
        if (fact.power) return {Weight::notable, msg("power lost")};
        return {Weight::notable, msg("process crashed")};
    }
    Sight operator()(const trace::NodePaused&) const {
        return {Weight::notable, msg("process paused")};
    }
    Sight operator()(const trace::NodeResumed&) const {
        return {Weight::notable, msg("process resumed")};
    }
    Sight operator()(const trace::ConnectionClosed& fact) const {
        if (fact.reason == trace::CloseCause::orderly) return {};
        if (fact.reason == trace::CloseCause::timed_out)
            return {Weight::visible, msg("no connection")};
        return {Weight::visible, msg("connection broken")};
    }

    Sight operator()(const trace::MessageSent& fact) const {
        return of_message(fact, msg("request sent"), msg("response sent"));
    }
    Sight operator()(const trace::MessageDelivered& fact) const {
        return of_message(fact, msg("request arrived"), msg("response arrived"));
    }
    Sight operator()(const trace::MessageLost& fact) const {
        if (!is_story(fact.api)) return {Weight::visible, msg("message lost")};
        if (fact.quiet) return {Weight::visible, msg("message lost")};
        if (fact.kind == trace::Kind::request) return {Weight::notable, msg("request lost")};
        return {Weight::notable, msg("response lost")};
    }
    Sight operator()(const trace::MessageHeld&) const {
        return {Weight::notable, msg("message held")};
    }
    Sight operator()(const trace::FaultFired&) const { return {Weight::notable, msg("fault")}; }
    Sight operator()(const trace::FaultEnded&) const {
        return {Weight::notable, msg("fault ends")};
    }
    Sight operator()(const trace::DiskLost&) const {
        return {Weight::notable, msg("disk data lost")};
    }
    Sight operator()(const trace::LogDirFailed&) const {
        return {Weight::notable, msg("log directory failed")};
    }
    Sight operator()(const trace::ReplicaOffline&) const {
        return {Weight::notable, msg("replica offline")};
    }
    Sight operator()(const trace::DiskFailed&) const {
        return {Weight::notable, msg("disk error")};
    }
    Sight operator()(const trace::DiskDamaged&) const {
        return {Weight::notable, msg("disk data corrupted")};
    }

    Sight operator()(const trace::BrokerFenced&) const {
        return {Weight::notable, msg("broker fenced")};
    }
    Sight operator()(const trace::BrokerUnfenced&) const {
        return {Weight::visible, msg("broker unfenced")};
    }
    Sight operator()(const trace::LeaderElected& fact) const {
        if (fact.leader == core::no_broker)
            return {Weight::notable, msg("partition has no leader")};
        if (fact.unclean) return {Weight::notable, msg("unclean election")};
        if (fact.first) return {Weight::visible, msg("first leader")};
        return {Weight::notable, msg("leader elected")};
    }
    Sight operator()(const trace::QuorumElected&) const {
        return {Weight::notable, msg("controller elected")};
    }
    Sight operator()(const trace::VoterChanged&) const {
        return {Weight::visible, msg("voter changes state")};
    }
    Sight operator()(const trace::ReassignmentStarted&) const {
        return {Weight::notable, msg("reassignment starts")};
    }
    Sight operator()(const trace::ReassignmentEnded&) const {
        return {Weight::notable, msg("reassignment ends")};
    }
    Sight operator()(const trace::ReadReplicaChanged&) const {
        return {Weight::notable, msg("consumer changes replica")};
    }
    Sight operator()(const trace::ShareLoaded&) const {
        return {Weight::routine, msg("share state loaded")};
    }
    Sight operator()(const trace::ShareUnloaded&) const {
        return {Weight::routine, msg("locks dropped")};
    }
    Sight operator()(const trace::ShareAdvanced&) const {
        return {Weight::routine, msg("start offset advanced")};
    }
    Sight operator()(const trace::ShareAcquired&) const {
        return {Weight::visible, msg("records locked")};
    }
    Sight operator()(const trace::ShareRenewed&) const {
        return {Weight::visible, msg("lock renewed")};
    }
    Sight operator()(const trace::ShareAccepted&) const {
        return {Weight::visible, msg("records accepted")};
    }
    Sight operator()(const trace::ShareReleased&) const {
        return {Weight::notable, msg("records released")};
    }
    Sight operator()(const trace::ShareArchived&) const {
        return {Weight::notable, msg("records archived")};
    }
    Sight operator()(const trace::ShareAckFailed&) const {
        return {Weight::notable, msg("acknowledgment failed")};
    }
    Sight operator()(const trace::ShareReset&) const {
        return {Weight::notable, msg("start offset reset")};
    }
    Sight operator()(const trace::IsrShrunk&) const { return {Weight::notable, msg("ISR shrunk")}; }
    Sight operator()(const trace::IsrExpanded&) const {
        return {Weight::notable, msg("ISR expanded")};
    }
    Sight operator()(const trace::LeaderStarted&) const {
        return {Weight::visible, msg("replica leads")};
    }
    Sight operator()(const trace::FollowerStarted&) const {
        return {Weight::visible, msg("replica follows")};
    }
    Sight operator()(const trace::BatchAppended& fact) const {
        if (fact.role == trace::Role::leader) return {Weight::visible, msg("leader writes")};
        return {Weight::visible, msg("follower writes")};
    }
    Sight operator()(const trace::BatchDeduplicated&) const {
        return {Weight::notable, msg("duplicate detected")};
    }
    Sight operator()(const trace::BatchRejected&) const {
        return {Weight::notable, msg("batch rejected")};
    }
    Sight operator()(const trace::RequestRejected&) const {
        return {Weight::notable, msg("invalid request")};
    }
    Sight operator()(const trace::ClientThrottled&) const {
        return {Weight::notable, msg("throttled")};
    }
    Sight operator()(const trace::HwAdvanced& fact) const {
        if (fact.role == trace::Role::leader) return {Weight::visible, msg("high watermark rises")};
        return {};
    }
    Sight operator()(const trace::HwLowered&) const {
        return {Weight::visible, msg("high watermark lowered")};
    }
    Sight operator()(const trace::TopicDeleted&) const {
        return {Weight::notable, msg("topic deleted")};
    }
    Sight operator()(const trace::LogDeleted&) const {
        return {Weight::visible, msg("log deleted")};
    }
    Sight operator()(const trace::ProducersExpired&) const {
        return {Weight::notable, msg("producer IDs expire")};
    }
    Sight operator()(const trace::LogTruncated&) const {
        return {Weight::notable, msg("log truncated")};
    }
    Sight operator()(const trace::LogStartAdvanced&) const {
        return {Weight::notable, msg("old records removed")};
    }
    Sight operator()(const trace::RecordsCompacted&) const {
        return {Weight::visible, msg("record compacted away")};
    }
    Sight operator()(const trace::BatchRecompressed&) const {
        return {Weight::visible, msg("batch recompressed")};
    }
    Sight operator()(const trace::LogRecovered& fact) const {
        if (fact.cut_bytes > 0) return {Weight::notable, msg("log tail cut")};
        return {Weight::visible, msg("log opened")};
    }

    Sight operator()(const trace::RecordSent&) const {
        return {Weight::visible, msg("send() called")};
    }
    Sight operator()(const trace::RecordRefused&) const {
        return {Weight::notable, msg("send() rejected")};
    }
    Sight operator()(const trace::BatchRetried&) const {
        return {Weight::notable, msg("will retry")};
    }
    Sight operator()(const trace::BatchSplit&) const {
        return {Weight::notable, msg("batch split")};
    }
    Sight operator()(const trace::BatchAcknowledged&) const {
        return {Weight::visible, msg("send() succeeded")};
    }
    Sight operator()(const trace::BatchFailed&) const {
        return {Weight::notable, msg("batch failed")};
    }
    Sight operator()(const trace::ProducerIdentified&) const {
        return {Weight::visible, msg("producer ID")};
    }
    Sight operator()(const trace::LeaderLearned&) const {
        return {Weight::visible, msg("new leader learned")};
    }
    Sight operator()(const trace::AlarmRaised&) const { return {Weight::notable, msg("alarm")}; }
    Sight operator()(const trace::ApplicationStopped&) const {
        return {Weight::notable, msg("application stopped itself")};
    }
    Sight operator()(const trace::RecordPolled&) const {
        return {Weight::visible, msg("records polled")};
    }
    Sight operator()(const trace::PositionReset&) const {
        return {Weight::visible, msg("position set")};
    }
    Sight operator()(const trace::RecordTaken&) const {
        return {Weight::visible, msg("processing starts")};
    }
    Sight operator()(const trace::RecordProcessed& fact) const {
        if (fact.failed) return {Weight::notable, msg("processing failed")};
        return {Weight::visible, msg("processed")};
    }
    Sight operator()(const trace::RecordEffect&) const {
        return {Weight::visible, msg("side effect")};
    }

    // Groups.
    Sight operator()(const trace::MemberJoined&) const {
        return {Weight::visible, msg("member joins")};
    }
    Sight operator()(const trace::MemberLeft&) const {
        return {Weight::notable, msg("member left")};
    }
    Sight operator()(const trace::GroupRebalancing&) const {
        return {Weight::notable, msg("group rebalances")};
    }
    Sight operator()(const trace::GroupRebalanced&) const {
        return {Weight::visible, msg("new assignment")};
    }
    Sight operator()(const trace::PartitionAcquired&) const {
        return {Weight::visible, msg("partition gained")};
    }
    Sight operator()(const trace::PartitionRevoked&) const {
        return {Weight::visible, msg("partition revoked")};
    }
    Sight operator()(const trace::OffsetsCommitted&) const {
        return {Weight::visible, msg("offset committed")};
    }
    Sight operator()(const trace::CommitRejected&) const {
        return {Weight::notable, msg("commit rejected")};
    }

    // Databases and services of applications.
    Sight operator()(const trace::RecordParked&) const {
        return {Weight::notable, msg("record parked")};
    }
    Sight operator()(const trace::RecordRecognised&) const {
        return {Weight::notable, msg("duplicate skipped")};
    }
    Sight operator()(const trace::RowWritten&) const {
        return {Weight::visible, msg("row written")};
    }
    Sight operator()(const trace::RowUndone&) const { return {Weight::notable, msg("row undone")}; }
    Sight operator()(const trace::PollOverdue&) const {
        return {Weight::notable, msg("poll overdue")};
    }
    Sight operator()(const trace::CallMade&) const {
        return {Weight::visible, msg("service called")};
    }
    Sight operator()(const trace::CallRefused&) const {
        return {Weight::notable, msg("call refused")};
    }
    Sight operator()(const trace::ServiceEffect&) const {
        return {Weight::visible, msg("side effect")};
    }

    template <class Fact>
    Sight operator()(const Fact&) const {
        return {};
    }
};

Sight sight_of(const trace::Event& event) {
    if (event.time < core::Instant{}) return {};
    return trace::visit_fact(Judge{event}, event.payload);
}

}  // namespace

bool is_visible(const trace::Event& event) { return sight_of(event).weight != Weight::routine; }

bool is_notable(const trace::Event& event) { return sight_of(event).weight == Weight::notable; }

Translatable word_of(const trace::Event& event) { return sight_of(event).words; }

Translatable notable_word(const trace::Event& event) {
    const Sight sight = sight_of(event);
    return sight.weight == Weight::notable ? sight.words : Translatable{};
}

}  // namespace brokerscope::sim::scene
