#include "sim/judge/guarantee/renumbering.h"

#include <algorithm>
#include <variant>

namespace brokerscope::sim {

namespace {

void note_renumbered(const trace::Event& event, trace::Partition partition,
                     core::ProducerId producer, Circumstances& circumstances) {
    circumstances.incidents.sequence_breaks[partition].push_back(
        {SequenceBreak::Kind::retry_renumbered, producer, event.id});
}

/// Another broker has started to lead the partition in a later epoch.
bool is_deposed(trace::Name broker, trace::Partition partition, const Incidents& incidents) {
    const auto known = incidents.leaderships.find(partition);
    return known != incidents.leaderships.end() && !known->second.empty() &&
           std::ranges::max(known->second, {}, &Leadership::epoch).node != broker;
}

/// A leader has taken a later batch as the producer's first, although an earlier leader may have
/// written the ones before it.
bool is_overtaken(trace::Partition partition, core::ProducerId producer, trace::EventId since,
                  const Incidents& incidents) {
    const auto breaks = incidents.sequence_breaks.find(partition);
    return breaks != incidents.sequence_breaks.end() &&
           std::ranges::any_of(breaks->second, [&](const SequenceBreak& one) {
               return one.kind == SequenceBreak::Kind::first_batch_overtaken &&
                      one.producer_id == producer && one.event >= since;
           });
}

}  // namespace

void RenumberingFinder::on_written(const trace::Event& event, const trace::BatchAppended& batch,
                                   Circumstances& circumstances) {
    if (batch.role != trace::Role::leader || batch.producer_id == core::no_producer_id) return;
    const Producer producer{batch.partition, batch.producer_id};
    const Numbers numbers{batch.producer_epoch, batch.base_sequence};
    Written& written =
        written_.try_emplace(producer, Written{numbers, numbers, event.id}).first->second;
    if (written.first.epoch != numbers.epoch) {
        written_before_.insert_or_assign({producer, written.first.epoch}, written);
        written.first = numbers;
        written.since = event.id;
    } else if (batch.control) {
        return;  // a marker has no sequence number
    }
    written.last = numbers;
    if (renumbered_.contains({producer, numbers}))
        note_renumbered(event, batch.partition, batch.producer_id, circumstances);
}

/// A batch that is out of order and not behind the last one is an old one, or it was overtaken when
/// it was the first.
void RenumberingFinder::on_out_of_order(const trace::Event& event,
                                        const trace::BatchRejected& refused,
                                        Circumstances& circumstances) {
    const Producer producer{refused.partition, refused.producer_id};
    const auto written = written_.find(producer);
    if (written == written_.end() || refused.base_sequence > written->second.last.sequence) return;
    if (refused.base_sequence < written->second.first.sequence ||
        is_overtaken(refused.partition, refused.producer_id, written->second.since,
                     circumstances.incidents))
        gap_in_[producer] = written->second.first.epoch;
    // A deposed leader can lack earlier batches that its successor has acknowledged.
    if (is_deposed(event.node, refused.partition, circumstances.incidents))
        gap_in_[producer] = written->second.last.epoch;
    if (starts_[event.node] <= 1) return;
    circumstances.incidents.sequence_breaks[refused.partition].push_back(
        {SequenceBreak::Kind::retry_forgotten, refused.producer_id, event.id});
}

void RenumberingFinder::on_failed(trace::Name client, const trace::BatchFailed& failed) {
    const auto last = sent_.extract({client, failed.batch});
    // A retriable error is final too, if it comes after delivery.timeout.ms (Sender.canRetry).
    if (last && failed.error != core::ErrorCode::out_of_order_sequence_number)
        gap_in_[{failed.partition, last.mapped().producer_id}] = last.mapped().producer_epoch;
}

void RenumberingFinder::on_sent(const trace::Event& event, const trace::BatchSent& sent,
                                Circumstances& circumstances) {
    const trace::Name client = event.node;
    if (sent.producer_id == core::no_producer_id) return;
    const auto known = sent_.try_emplace({client, sent.batch}, sent).first;
    const trace::BatchSent before = std::exchange(known->second, sent);
    const Producer producer{sent.partition, sent.producer_id};
    const auto gap = gap_in_.find(producer);
    if (const auto written = written_.find(producer);
        sent.attempt == 1 && gap != gap_in_.end() && gap->second == sent.producer_epoch &&
        written != written_.end() && written->second.first.epoch == sent.producer_epoch &&
        (written->second.first.sequence.value > 0 ||
         sent.base_sequence <= written->second.last.sequence))
        circumstances.incidents.sequences_reused[{client, sent.partition}].push_back(event.id);
    const bool is_for_gap = before.producer_id == sent.producer_id &&
                            before.producer_epoch < sent.producer_epoch && gap != gap_in_.end() &&
                            gap->second >= before.producer_epoch;
    if (!is_for_gap) return;
    const Numbers numbers{before.producer_epoch, before.base_sequence};
    renumbered_.insert({producer, numbers});
    const auto has_batch = [&](const auto& all, const auto& key) {
        const auto written = all.find(key);
        return written != all.end() && written->second.first <= numbers &&
               numbers <= written->second.last;
    };
    if (has_batch(written_, producer) ||
        has_batch(written_before_, std::pair(producer, numbers.epoch)))
        note_renumbered(event, sent.partition, sent.producer_id, circumstances);
}

void RenumberingFinder::on_event(const trace::Event& event, Circumstances& circumstances) {
    if (std::holds_alternative<trace::NodeStarted>(event.payload)) ++starts_[event.node];
    if (const auto* written = std::get_if<trace::BatchAppended>(&event.payload))
        on_written(event, *written, circumstances);
    const auto* refused = std::get_if<trace::BatchRejected>(&event.payload);
    if (refused != nullptr && refused->error == core::ErrorCode::out_of_order_sequence_number)
        on_out_of_order(event, *refused, circumstances);
    if (const auto* sent = std::get_if<trace::BatchSent>(&event.payload))
        on_sent(event, *sent, circumstances);
    if (const auto* failed = std::get_if<trace::BatchFailed>(&event.payload))
        on_failed(event.node, *failed);
    if (const auto* done = std::get_if<trace::BatchAcknowledged>(&event.payload))
        sent_.erase({event.node, done->batch});
    if (const auto* parts = std::get_if<trace::BatchSplit>(&event.payload))
        sent_.erase({event.node, parts->batch});
}

}  // namespace brokerscope::sim
