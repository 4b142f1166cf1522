#include "sim/judge/view/cluster_view.h"

#include "sim/events/log_file.h"
#include "sim/events/service_calls.h"
#include "sim/judge/view/keyed.h"
#include "sim/judge/view/records/lost_records.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

// Keys pack small numbers; ones that do not fit would only share a place, never break one.
std::uint64_t key_of(trace::Name name) { return name.value; }
std::uint64_t key_of(trace::Partition partition) {
    return std::uint64_t{partition.topic.value} << 32 | static_cast<std::uint32_t>(partition.index);
}
std::uint64_t key_of(trace::Partition partition, trace::Name node) {
    return key_of(partition) ^ std::uint64_t{node.value} << 44;
}
template <class Id>
std::uint64_t number_key(Id id) {
    return static_cast<std::uint64_t>(id.value);
}

}  // namespace

/// What each kind of event changes; kinds without a case change nothing that a view holds.
struct ViewFold {
    ClusterView& view;
    const trace::Event& event;

    NodeView& node() {
        return obtain(view.nodes_, view.node_at_, key_of(event.node), [&] {
            NodeView made;
            made.name = event.node;
            return made;
        });
    }
    PartitionView& partition(trace::Partition id) {
        return obtain(view.partitions_, view.partition_at_, key_of(id), [&] {
            PartitionView made;
            made.partition = id;
            return made;
        });
    }
    ReplicaView& replica(trace::Partition id) {
        return obtain(view.replicas_, view.replica_at_, key_of(id, event.node), [&] {
            ReplicaView made;
            made.partition = id;
            made.node = event.node;
            return made;
        });
    }
    ProducerView& producer() {
        return obtain(view.producers_, view.producer_at_, key_of(event.node), [&] {
            ProducerView made;
            made.node = event.node;
            return made;
        });
    }
    ConsumedView& consumed(trace::Partition id) {
        return obtain(view.consumed_, view.consumed_at_, key_of(id, event.node), [&] {
            ConsumedView made;
            made.partition = id;
            made.node = event.node;
            return made;
        });
    }

    void become(ProcessState state) {
        NodeView& changed = node();
        changed.state = state;
        changed.since = event.time;
    }
    static void take_part_no_more(ReplicaView& held) {
        held.role = ReplicaRole::none;
        held.leader = core::no_broker;
        held.isr = {};
    }
    /// The process and its memory are gone; what is on its disk stays.
    void forget_process() {
        node().voter.reset();
        for (ReplicaView& held : view.replicas_) {
            if (held.node != event.node) continue;
            take_part_no_more(held);
            held.offline = false;
        }
        for (ProducerView& made : view.producers_)
            if (made.node == event.node) {
                made.batches.clear();
                made.errands.clear();
                made.producer_id = core::no_producer_id;
                made.producer_epoch = core::ProducerEpoch{-1};
            }
        for (ConsumedView& read : view.consumed_)
            if (read.node == event.node) {
                read.position.reset();
                read.share_poll_end.reset();
                read.in_work.clear();
                read.failing.reset();
                read.tries = 0;
            }
        std::erase_if(view.parked_, [&](const ParkedView& kept) {
            return kept.broker == event.node || kept.client == event.node;
        });
    }

    void operator()(const trace::NodeStarted& fact) {
        forget_process();
        become(ProcessState::up);
        view.faults_.start(event.node);
        node().incarnation = fact.incarnation;
        node().gave_up = false;
    }
    void operator()(const trace::NodeStopped&) {
        forget_process();
        become(ProcessState::stopped);
        node().power_lost = false;
    }
    void operator()(const trace::NodeCrashed& fact) {
        forget_process();
        become(ProcessState::crashed);
        node().power_lost = fact.power;
    }
    void operator()(const trace::NodePaused&) { become(ProcessState::paused); }
    void operator()(const trace::NodeResumed&) { become(ProcessState::up); }

    void operator()(const trace::ConnectionOpened& fact) {
        obtain(view.connections_, view.connection_at_, number_key(fact.connection),
               [&] { return ConnectionView{fact.connection, fact.from, fact.to, event.time}; });
    }
    void operator()(const trace::ConnectionClosed& fact) {
        remove(view.connections_, view.connection_at_, number_key(fact.connection),
               [](const ConnectionView& one) { return number_key(one.connection); });
        // Nobody is left to be answered, if it was their last one.
        std::erase_if(view.parked_, [&](const ParkedView& kept) {
            return std::ranges::none_of(view.connections_, [&](const ConnectionView& one) {
                return one.from == kept.client && one.to == kept.broker;
            });
        });
    }
    void operator()(const trace::MessageSent& fact) {
        if (fact.kind == trace::Kind::response && !view.parked_.empty()) answered(fact);
        obtain(view.messages_, view.message_at_, number_key(fact.message),
               [&] { return MessageView{fact, event.id, event.time, -1}; });
    }
    void arrived(trace::MessageId message) {
        remove(view.messages_, view.message_at_, number_key(message),
               [](const MessageView& one) { return number_key(one.message.message); });
    }
    void operator()(const trace::MessageDelivered& fact) {
        arrived(fact.message);
        if (fact.api == core::ApiKey::broker_registration && fact.kind == trace::Kind::request)
            view.registering_ = fact.from;
    }
    void operator()(const trace::MessageLost& fact) { arrived(fact.message); }
    void operator()(const trace::MessageHeld& fact) {
        const std::uint32_t place = view.message_at_.find(number_key(fact.message));
        if (place != core::FlatMap::none) view.messages_[place].held_by = fact.fault;
    }

    void operator()(const trace::RequestParked& fact) {
        const NodeView* client = view.node(fact.client);
        if (client != nullptr && client->registered) return;
        const ParkedView kept{event.node, fact.client, fact.api};
        if (std::ranges::find(view.parked_, kept) == view.parked_.end())
            view.parked_.push_back(kept);
    }
    /// A Fetch that found nothing is sent again at once, and as nothing comes of such exchanges a
    /// trace may leave them out: the client is still one that waits.
    void answered(const trace::Message& answer) {
        if (answer.api == core::ApiKey::fetch && has_read_all(answer.to, answer.from)) return;
        std::erase(view.parked_, ParkedView{answer.from, answer.to, answer.api});
    }
    /// What it asks for from now on is something else, and told as such.
    void operator()(const trace::PartitionRevoked& fact) {
        for (ConsumedView& read : view.consumed_)
            if (read.node == event.node && read.partition == fact.partition) read.position.reset();
        std::erase_if(view.parked_, [&](const ParkedView& kept) {
            return kept.client == event.node && kept.api == core::ApiKey::fetch;
        });
    }
    bool has_read_all(trace::Name client, trace::Name broker) const {
        const NodeView* node = view.node(client);
        if (node == nullptr || node->state != ProcessState::up) return false;
        return std::ranges::none_of(view.consumed_, [&](const ConsumedView& read) {
            if (read.node != client) return false;
            const ReplicaView* leader = view.replica(read.partition, broker);
            return leader != nullptr && leader->role == ReplicaRole::leader && read.position &&
                   *read.position < leader->hw;
        });
    }

    void operator()(const trace::FaultFired& fact) { view.faults_.apply(fact, event.time, view); }
    void operator()(const trace::FaultTouched& fact) { view.faults_.apply(fact); }
    void operator()(const trace::FaultEnded& fact) { view.faults_.apply(fact); }
    void operator()(const trace::LogDirFailed& fact) {
        view.faults_.apply(fact, event.node, event.time);
    }
    void operator()(const trace::RunPhase& fact) { view.phase_ = fact.phase; }

    NodeView* broker(core::BrokerId id) {
        for (NodeView& candidate : view.nodes_)
            if (candidate.broker == id) return &candidate;
        return nullptr;
    }
    void operator()(const trace::BrokerRegistered& fact) {
        // A quorum commits a registration later, when another one may have arrived.
        const trace::Name* named = view.names().find("broker-" + std::to_string(fact.broker.value));
        const std::uint32_t place =
            view.node_at_.find(key_of(named != nullptr ? *named : view.registering_));
        if (place == core::FlatMap::none) return;
        NodeView& registered = view.nodes_[place];
        registered.broker = fact.broker;
        registered.registered = true;
        registered.fenced = true;
    }
    void operator()(const trace::BrokerFenced& fact) {
        if (NodeView* fenced = broker(fact.broker)) fenced->fenced = true;
    }
    void operator()(const trace::BrokerUnfenced& fact) {
        if (NodeView* unfenced = broker(fact.broker)) unfenced->fenced = false;
    }

    void operator()(const trace::TopicDeleted& fact) {
        drop_if(
            view.partitions_, view.partition_at_,
            [&](const PartitionView& one) { return one.partition.topic == fact.topic; },
            [](const PartitionView& one) { return key_of(one.partition); });
    }
    void operator()(const trace::LogDeleted& fact) {
        drop_if(
            view.replicas_, view.replica_at_,
            [&](const ReplicaView& one) {
                return one.partition == fact.partition && one.node == event.node;
            },
            [](const ReplicaView& one) { return key_of(one.partition, one.node); });
    }

    void operator()(const trace::LeaderElected& fact) {
        PartitionView& elected = partition(fact.partition);
        elected.leader = fact.leader;
        elected.epoch = fact.epoch;
        elected.partition_epoch = fact.partition_epoch;
        elected.isr = fact.isr;
    }
    void operator()(const trace::IsrShrunk& fact) {
        PartitionView& changed = partition(fact.partition);
        changed.partition_epoch = fact.partition_epoch;
        changed.isr = fact.isr;
    }
    void operator()(const trace::IsrExpanded& fact) {
        PartitionView& changed = partition(fact.partition);
        changed.partition_epoch = fact.partition_epoch;
        changed.isr = fact.isr;
    }
    void operator()(const trace::ReassignmentStarted& fact) {
        partition(fact.partition).adding = fact.adding;
        partition(fact.partition).removing = fact.removing;
    }
    void operator()(const trace::ReassignmentEnded& fact) {
        partition(fact.partition).adding = partition(fact.partition).removing = {};
    }
    void operator()(const trace::VoterChanged& fact) {
        node().voter = fact.state;
        node().quorum_epoch = fact.epoch;
    }
    void operator()(const trace::QuorumElected& fact) {
        (*this)(trace::VoterChanged{trace::VoterState::leader, fact.epoch, core::no_broker});
    }
    void operator()(const trace::ReplicaOffline& fact) {
        take_part_no_more(replica(fact.partition));
        replica(fact.partition).offline = true;
    }
    void operator()(const trace::IsrAdopted& fact) { replica(fact.partition).isr = fact.isr; }

    /// What is no longer there may have gone with a disk.
    void begin_at(ReplicaView& held, core::Offset log_end) {
        if (log_end < held.log_end) cut(held, log_end);
        held.log_end = log_end;
    }
    void operator()(const trace::LeaderStarted& fact) {
        for (ConsumedView& read : view.consumed_)
            if (read.partition == fact.partition) lose_records(read, fact.log_end_offset, view);
        ReplicaView& leader = replica(fact.partition);
        leader.role = ReplicaRole::leader;
        leader.epoch = fact.epoch;
        leader.leader = core::no_broker;
        leader.isr = fact.isr;
        begin_at(leader, fact.log_end_offset);
        leader.hw = fact.hw;
    }
    void operator()(const trace::FollowerStarted& fact) {
        ReplicaView& follower = replica(fact.partition);
        follower.role = ReplicaRole::follower;
        follower.epoch = fact.epoch;
        follower.leader = fact.leader;
        follower.isr = {};
        begin_at(follower, fact.log_end_offset);
        follower.hw = fact.hw;
    }
    void operator()(const trace::BatchAppended& fact) {
        ReplicaView& written = replica(fact.partition);
        written.log.append({fact.base_offset, fact.content, fact.count, fact.epoch, fact.bytes,
                            fact.control, event.time, fact.producer_id});
        written.log_end = fact.base_offset + fact.count;
    }
    void operator()(const trace::HwAdvanced& fact) {
        ReplicaView& advanced = replica(fact.partition);
        advanced.hw = fact.hw;
        advanced.log_end = fact.log_end_offset;
    }
    void operator()(const trace::TxnOpened& fact) {
        replica(fact.partition).log.open_transaction(fact.producer_id, fact.first_offset);
    }
    void operator()(const trace::MarkerAppended& fact) {
        replica(fact.partition).log.end_transaction(fact.producer_id, fact.offset, fact.commit);
    }
    void operator()(const trace::HwLowered& fact) { replica(fact.partition).hw = fact.hw; }
    void cut(ReplicaView& shortened, core::Offset end) {
        shortened.log.truncate(end);
        shortened.log_end = end;
        shortened.synced = std::min(shortened.synced, end);
    }
    void operator()(const trace::LogTruncated& fact) {
        ReplicaView& truncated = replica(fact.partition);
        // Who lacks what its leader has let go begins anew, where the leader begins.
        if (fact.to > fact.from) truncated.log.clear();
        if (fact.to > fact.from || fact.to < truncated.log_start) truncated.log_start = fact.to;
        cut(truncated, fact.to);
        truncated.hw = fact.hw;
    }
    void operator()(const trace::RecordsCompacted& fact) {
        if (fact.from < fact.to) replica(fact.partition).log.compact(fact.from, fact.to);
    }
    void operator()(const trace::LogStartAdvanced& fact) {
        replica(fact.partition).log_start = fact.log_start_offset;
    }
    /// A process that died in a write may have done a part of it and told nobody: what another
    /// replica has there.
    void add_untold(ReplicaView& longer, core::Offset log_end) {
        while (longer.log_end < log_end) {
            const LogBatch* batch = batch_in_any_log(view, longer.partition, longer.log_end);
            if (batch == nullptr || batch->base != longer.log_end || batch->end() > log_end) return;
            LogBatch found = *batch;
            found.written = event.time;
            longer.log.append(found);
            longer.log_end = found.end();
        }
    }
    void operator()(const trace::LogRecovered& fact) {
        ReplicaView& recovered = replica(fact.partition);
        add_untold(recovered, fact.log_end_offset);
        cut(recovered, fact.log_end_offset);
        recovered.log_start = fact.log_start_offset;
        recovered.hw = fact.hw;
        // What is there after a power loss came from the device.
        if (node().power_lost) recovered.synced = fact.log_end_offset;
    }
    /// The disk was emptied, as where a machine is replaced.
    void operator()(const trace::DiskLost& fact) {
        if (!view.names_->text(fact.file).empty()) return;
        for (ReplicaView& held : view.replicas_)
            if (held.node == event.node)
                held = {.partition = held.partition, .node = held.node, .epoch = held.epoch};
    }
    /// `visit` the replica whose log a file of this node belongs to, with the offset at which that
    /// segment begins.
    template <class Visit>
    void in_log(trace::Name name, const Visit& visit) {
        const std::string_view file = view.names_->text(name);
        for (ReplicaView& replica : view.replicas_) {
            if (replica.node != event.node) continue;
            const auto base = segment_base(file, view.names_->text(replica.partition.topic),
                                           replica.partition.index);
            if (base) visit(replica, *base);
        }
    }
    /// What the operating system has written back, too, survives a power loss.
    void operator()(const trace::DiskSynced& fact) {
        in_log(fact.file, [&](ReplicaView& replica, core::Offset base) {
            // Behind a gap nothing survives: recovery cuts there.
            if (base > std::max(replica.synced, replica.log_start)) return;
            replica.synced = std::max(replica.synced, replica.log.end_of_bytes(base, fact.size));
        });
    }
    /// Any other damage shows only when the power fails: until then the page cache has it right.
    void operator()(const trace::DiskDamaged& fact) {
        if (fact.how != trace::Damage::flipped) return;
        in_log(fact.file, [&](ReplicaView& replica, core::Offset base) {
            replica.log.damage(replica.log.end_of_bytes(base, fact.position));
        });
    }
    void operator()(const trace::LogFlushed& fact) {
        ReplicaView& flushed = replica(fact.partition);
        flushed.synced = std::max(flushed.synced, fact.offset);
    }

    /// A producer's batch that is not at its end, made if it is new.
    ProducerBatchView& batch(ProducerView& owner, trace::BatchNumber number,
                             trace::Partition partition) {
        auto& batches = owner.batches;
        const auto at = std::ranges::lower_bound(batches, number, {}, &ProducerBatchView::batch);
        if (at != batches.end() && at->batch == number) return *at;
        return *batches.insert(at, ProducerBatchView{number, partition});
    }
    void finish(ProducerView& owner, trace::BatchNumber number) {
        auto& batches = owner.batches;
        const auto at = std::ranges::lower_bound(batches, number, {}, &ProducerBatchView::batch);
        if (at != batches.end() && at->batch == number) batches.erase(at);
    }
    void operator()(const trace::RecordSent& fact) {
        ProducerView& owner = producer();
        owner.sent += fact.count;
        ProducerBatchView& open = batch(owner, fact.batch, fact.partition);
        open.records.add({fact.record.value, fact.count, fact.index});
        open.count += fact.count;
    }
    void operator()(const trace::RecordRefused& fact) {
        producer().sent += fact.count;
        producer().refused += fact.count;
    }
    void operator()(const trace::BatchSent& fact) {
        ProducerBatchView& sent = batch(producer(), fact.batch, fact.partition);
        sent.count = fact.count;
        sent.attempt = fact.attempt;
        sent.in_flight = true;
        sent.to = fact.to;
        sent.correlation_id = fact.correlation_id;
    }
    void operator()(const trace::BatchRetried& fact) {
        ProducerView& owner = producer();
        ++owner.retries;
        batch(owner, fact.batch, fact.partition).in_flight = false;
    }
    void operator()(const trace::BatchSplit& fact) {
        ProducerView& owner = producer();
        BatchContents records =
            batch(owner, fact.batch, fact.partition).records.part(fact.index, fact.count);
        ProducerBatchView& part = batch(owner, fact.into, fact.partition);
        part.records = std::move(records);
        part.count += fact.count;
        ProducerBatchView& whole = batch(owner, fact.batch, fact.partition);
        whole.count -= fact.count;
        whole.in_flight = false;
        if (whole.count <= 0) finish(owner, fact.batch);
    }
    void operator()(const trace::BatchAcknowledged& fact) {
        ProducerView& owner = producer();
        owner.acked += fact.count;
        finish(owner, fact.batch);
    }
    void operator()(const trace::BatchFailed& fact) {
        ProducerView& owner = producer();
        (fact.outcome == trace::Outcome::failed ? owner.failed : owner.unknown) += fact.count;
        finish(owner, fact.batch);
    }
    /// Services may be called at the same time, or one after the other: then an errand that seemed
    /// to be at its end goes on at once.
    void operator()(const trace::CallMade& fact) {
        ProducerView& owner = producer();
        const auto known = std::ranges::find(owner.errands, fact.record, &ErrandView::record);
        if (known != owner.errands.end()) {
            ++known->open;
            return;
        }
        if (owner.last_errand == fact.record)
            --owner.acked;
        else
            ++owner.sent;
        owner.errands.push_back({.record = fact.record, .open = 1});
    }
    void operator()(const trace::CallAnswered& fact) {
        ProducerView& owner = producer();
        const auto errand = std::ranges::find(owner.errands, fact.record, &ErrandView::record);
        if (errand == owner.errands.end()) return;
        --errand->open;
        if (fact.error != core::ErrorCode::none && !errand->failed) {
            errand->failed = true;
            ++(is_certain(fact.error) ? owner.failed : owner.unknown);
        }
        if (errand->open > 0) return;
        if (!errand->failed) {
            ++owner.acked;
            owner.last_errand = fact.record;
        }
        owner.errands.erase(errand);
    }
    void operator()(const trace::ProducerIdentified& fact) {
        producer().producer_id = fact.producer_id;
        producer().producer_epoch = fact.producer_epoch;
    }
    void operator()(const trace::AlarmRaised& fact) { producer().alarms += fact.count; }
    void operator()(const trace::ApplicationStopped&) { node().gave_up = true; }

    void operator()(const trace::ShareAcquired& fact) {
        const std::uint32_t place = view.node_at_.find(key_of(fact.client));
        if (place != core::FlatMap::none) view.nodes_[place].is_share_consumer = true;
    }
    void operator()(const trace::PositionReset& fact) {
        consumed(fact.partition).position = fact.to;
    }
    void operator()(const trace::TxnSkipped& fact) { consumed(fact.partition).position = fact.to; }
    void operator()(const trace::RecordPolled& fact) {
        ConsumedView& read = consumed(fact.partition);
        // Real consumers of both kinds can use one client.id, so a known position stays one.
        const bool has_position = read.position || !node().is_share_consumer;
        (has_position ? read.position : read.share_poll_end) = fact.offset + fact.count;
        read.polled += fact.count;
        note_poll(read, fact, view);
    }
    void operator()(const trace::RecordTaken& fact) {
        auto& in_work = consumed(fact.partition).in_work;
        in_work.insert(std::ranges::upper_bound(in_work, fact.offset), fact.offset);
    }
    void operator()(const trace::RecordProcessed& fact) {
        ConsumedView& read = consumed(fact.partition);
        ++(fact.failed ? read.failures : read.processed);
        const bool same = read.failing == fact.offset;
        if (fact.failed) {
            read.tries = same ? read.tries + 1 : 1;
            read.failing = fact.offset;
        } else if (same) {
            read.failing.reset();
        }
        const auto at = std::ranges::lower_bound(read.in_work, fact.offset);
        if (at != read.in_work.end() && *at == fact.offset) read.in_work.erase(at);
    }
    void operator()(const trace::RecordEffect& fact) {
        note_effect(consumed(fact.partition), fact, node().effects++);
    }

    template <class Fact>
    void operator()(const Fact&) {}
};

void ClusterView::apply(const trace::Event& event) {
    last_event_ = event.id;
    now_ = event.time;
    trace::visit_fact(ViewFold{*this, event}, event.payload);
    groups_.apply(event);
    throttled_.apply(event);
}

const NodeView* ClusterView::node(trace::Name name) const {
    return find(nodes_, node_at_, key_of(name));
}
const NodeView* ClusterView::active_controller() const {
    const NodeView* active = nullptr;
    for (const NodeView& one : nodes_)
        if (one.voter == trace::VoterState::leader &&
            (active == nullptr || one.quorum_epoch > active->quorum_epoch))
            active = &one;
    return active;
}

const PartitionView* ClusterView::partition(trace::Partition id) const {
    return find(partitions_, partition_at_, key_of(id));
}
const ReplicaView* ClusterView::replica(trace::Partition id, trace::Name node) const {
    return find(replicas_, replica_at_, key_of(id, node));
}
const ReplicaView* ClusterView::log_of(trace::Partition partition) const {
    const ReplicaView* best = nullptr;
    for (const ReplicaView& replica : replicas_) {
        if (replica.partition != partition) continue;
        // A deposed leader may not know of its successor.
        const bool leads = replica.role == ReplicaRole::leader;
        if (best == nullptr ||
            (best->role == ReplicaRole::leader ? leads && replica.epoch > best->epoch
                                               : leads || replica.log_end > best->log_end))
            best = &replica;
    }
    return best;
}
const ReplicaView* ClusterView::log_at(trace::Partition partition, trace::Name node) const {
    const ReplicaView* own = replica(partition, node);
    return own != nullptr ? own : log_of(partition);
}

core::Offset ClusterView::committed_end(const ReplicaView& replica) const {
    core::Offset end = replica.hw;
    if (end >= replica.log_end) return end;
    for (const ReplicaView& other : replicas_)
        if (other.partition == replica.partition && other.hw > end)
            end = std::max(end,
                           agreed_end(replica.log, other.log, std::min(other.hw, replica.log_end)));
    return end;
}

const MessageView* ClusterView::message(trace::MessageId id) const {
    return find(messages_, message_at_, number_key(id));
}

}  // namespace brokerscope::sim
