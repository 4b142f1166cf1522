// The rule for two records that are out of order.
#include "sim/experiment/explain/slicer.h"

namespace brokerscope::sim::narrative {

/// Compares the two records of a reordering, from the producer to the worker.
void Slicer::note_order() {
    if ((aspects_ & aspect::reordered) == 0 || progress_.size() != 2 || steps_.empty()) return;
    const Fate &early = slice_.trail.fates[0], &late = slice_.trail.fates[1];
    if (early.writes.empty() || late.writes.empty()) return;
    const Placement& first = early.readable.empty() ? early.writes.back() : early.readable.front();
    const Placement& second = late.readable.empty() ? late.writes.back() : late.readable.front();
    Arguments arguments{
        {"early", early.label},
        {"late", late.label},
        {"early_at", first.offset},
        {"late_at", second.offset},
        {"early_in", words_.partition(first.partition)},
        {"late_in", words_.partition(second.partition)},
        {"error", core::to_string(progress_[1].retried_for)},
        {"limit",
         words_.setting_aside(late.id.client, "max.in.flight.requests.per.connection", "5")}};
    const auto add = [&](Message message) {
        slice_.facts.push_back({.place = place_,
                                .weight = 3,
                                .statement = words_.state(message, arguments),
                                .message = message});
    };
    // A send that was complete before the other one started cannot have been overtaken by it.
    for (const Touch& touch : slice_.trail.touches)
        if (touch.record == 1 && touch.place < early.first && late.sends == 1 &&
            std::holds_alternative<trace::BatchAcknowledged>(reader_.at(touch.place).payload))
            std::erase_if(slice_.facts,
                          [&](const Fact& fact) { return fact.place <= touch.place; });
    if (first.partition != second.partition) return add(Message::order_partitions);
    // Offsets start again in a re-created topic, and after a truncation.
    const bool is_new_log = first.offset <= second.offset &&
                            progress_[1].last_write < progress_[0].last_write &&
                            (early.readable.empty() || late.readable.empty());
    if (is_new_log) {
        std::erase_if(slice_.facts, [&](const Fact& fact) {
            return std::holds_alternative<trace::ProduceAnswered>(reader_.at(fact.place).payload);
        });
    } else if (first.offset < second.offset) {
        std::erase_if(slice_.facts,
                      [&](const Fact& fact) { return fact.place > progress_[1].kept_at; });
        if (early.id.client != late.id.client) return add(Message::order_producers);
        if (progress_[1].kept_abandoned && progress_[1].kept_request < progress_[0].kept_request)
            return add(Message::order_abandoned);
        if (progress_[1].retried_for == core::ErrorCode::none || late.sends > 1)
            return add(Message::order_in_log);
        const std::optional<trace::BatchAppended>& write = progress_[0].first_write;
        if (!write || write->producer_id.value >= 0) return add(Message::order_retry_idempotent);
        return add(progress_[0].kept_a_retry && !progress_[0].kept_abandoned
                       ? Message::order_both_retried
                       : Message::order_retry);
    }
    if (progress_[0].readings.empty() || progress_[1].readings.empty()) return;
    const Reading& a = progress_[0].readings.begin()->second;
    const Reading& b = progress_[1].readings.begin()->second;
    if (!a.finished || !b.finished) return;
    if (early.writes.size() == 1 && late.writes.size() == 1)
        std::erase_if(slice_.facts, [&](const Fact& fact) {
            return fact.place <= progress_[0].last_write &&
                   !members_.contains(reader_.at(fact.place).node);
        });
    arguments.emplace_back("early_by", words_.name(a.finished->node));
    arguments.emplace_back("late_by", words_.name(b.finished->node));
    arguments.emplace_back("took",
                           duration_text(b.finished->sentence.time.value_or(b.taken) - b.taken));
    if (a.finished->node != b.finished->node)
        return add(is_new_log ? Message::order_two_logs : Message::order_consumers);
    add(a.worker != b.worker && b.taken <= a.finished->sentence.time ? Message::order_workers
                                                                     : Message::order_processing);
}

}  // namespace brokerscope::sim::narrative
