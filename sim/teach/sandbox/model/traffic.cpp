#include "sim/teach/sandbox/model/traffic.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

constexpr core::Duration dropped_shown = core::seconds(2);
/// By then its sender has given up on it.
constexpr core::Duration stuck_shown = core::seconds(10);

}  // namespace

void Traffic::apply(const trace::Event& event, const ClusterView& view,
                    const RecordLedger& ledger) {
    const trace::Payload& fact = event.payload;
    if (const auto* batch = std::get_if<trace::BatchSent>(&fact)) {
        note_batch(event, *batch, view);
    } else if (const auto* answer = std::get_if<trace::ProduceAnswered>(&fact)) {
        const auto [first, last] =
            requests_.equal_range({answer->client, event.node, answer->correlation_id});
        for (auto one = first; one != last; ++one)
            if (one->second.partition == answer->partition) one->second.error = answer->error;
    } else if (const auto* sent = std::get_if<trace::MessageSent>(&fact)) {
        const bool is_request = sent->kind == trace::Kind::request;
        if (sent->api == core::ApiKey::produce) send_produce(*sent, event.time);
        if (sent->api == core::ApiKey::fetch && !is_request && !sent->quiet)
            send_records(*sent, view, ledger);
        if (sent->api == core::ApiKey::offset_commit)
            parcels_.push_back(
                {.kind = is_request ? Parcel::Kind::commit : Parcel::Kind::commit_ack,
                 .message = sent->message,
                 .from = sent->from,
                 .to = sent->to,
                 .sent = event.time});
    } else if (const auto* delivered = std::get_if<trace::MessageDelivered>(&fact)) {
        std::erase_if(parcels_,
                      [&](const Parcel& one) { return one.message == delivered->message; });
        forget_old(event.time);
    } else if (const auto* lost = std::get_if<trace::MessageLost>(&fact)) {
        for (Parcel& parcel : parcels_) {
            if (parcel.message != lost->message) continue;
            parcel.dropped = event.time;
            fetched_.erase({parcel.to, parcel.partition});
        }
    } else if (const auto* acquired = std::get_if<trace::PartitionAcquired>(&fact)) {
        fetched_.erase({event.node, acquired->partition});
    }
}

void Traffic::forget_old(core::Instant now) {
    std::erase_if(parcels_, [&](const Parcel& one) {
        return one.dropped ? now - *one.dropped > dropped_shown : now - one.sent > stuck_shown;
    });
    std::erase_if(requests_, [&](const auto& one) { return now - one.second.sent > stuck_shown; });
}

void Traffic::note_batch(const trace::Event& event, const trace::BatchSent& sent,
                         const ClusterView& view) {
    for (const ProducerView& producer : view.producers())
        for (const ProducerBatchView& batch : producer.batches)
            if (producer.node == event.node && batch.batch == sent.batch)
                requests_.emplace(
                    Request{event.node, sent.to, sent.correlation_id},
                    Parcel{.partition = sent.partition,
                           .first = {event.node, trace::RecordNumber{batch.records.record_at(0)}},
                           .count = sent.count,
                           .sent = event.time});
}

void Traffic::send_produce(const trace::Message& message, core::Instant now) {
    const bool is_request = message.kind == trace::Kind::request;
    const auto [first, last] = requests_.equal_range(
        is_request ? Request{message.from, message.to, message.correlation_id}
                   : Request{message.to, message.from, message.correlation_id});
    for (auto one = first; one != last; ++one) {
        Parcel& parcel = parcels_.emplace_back(one->second);
        parcel.kind = is_request ? Parcel::Kind::produce : Parcel::Kind::ack;
        parcel.message = message.message;
        parcel.from = message.from;
        parcel.to = message.to;
        parcel.sent = now;
    }
    if (!is_request) requests_.erase(first, last);
}

/// Negative if `reader` does not read this partition.
core::Offset Traffic::next_wanted(const ReplicaView& leader, trace::Name reader,
                                  const ClusterView& view) const {
    if (const ReplicaView* follower = view.replica(leader.partition, reader))
        return follower->epoch == leader.epoch ? follower->log_end : core::Offset{-1};
    for (const ConsumedView& read : view.consumed()) {
        if (read.node != reader || read.partition != leader.partition || !read.position) continue;
        const auto sent = fetched_.find({reader, leader.partition});
        return sent == fetched_.end() ? *read.position : std::max(*read.position, sent->second);
    }
    return core::Offset{-1};
}

/// No event says which records a fetch response has, but the two ends' offsets do.
void Traffic::send_records(const trace::Message& message, const ClusterView& view,
                           const RecordLedger& ledger) {
    const NodeView* receiver = view.node(message.to);
    const bool is_follower = receiver != nullptr && receiver->registered;
    for (const ReplicaView& leader : view.replicas()) {
        if (leader.node != message.from || leader.role != ReplicaRole::leader) continue;
        const core::Offset from = next_wanted(leader, message.to, view);
        const core::Offset end = is_follower ? leader.log_end : leader.hw;
        const std::size_t batch = leader.log.lower_bound(from);
        if (from.value < 0 || from >= end || batch == leader.log.size() ||
            leader.log[batch].base > from)
            continue;
        const auto first = ledger.record_in(leader.partition, leader.log[batch], from);
        if (!first) continue;
        if (!is_follower) fetched_[{message.to, leader.partition}] = end;
        parcels_.push_back({.kind = is_follower ? Parcel::Kind::replicate : Parcel::Kind::fetch,
                            .message = message.message,
                            .from = message.from,
                            .to = message.to,
                            .partition = leader.partition,
                            .first = *first,
                            .count = end - from,
                            .offset = from,
                            .sent = view.now()});
    }
}

}  // namespace brokerscope::sim::sandbox
