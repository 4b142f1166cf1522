#include "sim/judge/check/completion.h"

#include "sim/judge/check/evidence.h"

namespace brokerscope::sim {

trace::EventId Crossings::past(core::Offset offset) const {
    const auto step = std::ranges::upper_bound(lowest_, std::pair(offset, trace::no_event));
    return step == lowest_.end() ? trace::no_event : step->second;
}

Completions::Completions(const Evidence& evidence) : history_(evidence.history) {
    if (!history_.transactions().is_used()) return;
    const auto note = [&](BatchIndex batch, const TransactionHistory::Marker* marker) {
        for (std::int32_t i = 0; i < history_.batches()[batch].records.count(); ++i) {
            const RecordSlot record = history_.record_in(batch, i);
            if (!record) continue;
            if (marker != nullptr && !marker->fact.commit) aborted_.insert(record);
            const bool is_final =
                marker != nullptr && (!marker->fact.commit || evidence.is_kept(record));
            trace::EventId& last =
                decided_.try_emplace(history_.origin(record), trace::EventId{0}).first->second;
            last = is_final ? std::max(last, marker->event) : trace::no_event;
        }
    };
    std::vector<bool> is_in_log(history_.batches().size());
    for (const TransactionFates::Part& part : evidence.fates().parts()) {
        if (part.batch == core::FlatMap::none) continue;
        is_in_log[part.batch] = true;
        note(part.batch, part.marker);
    }
    for (const Transaction& transaction : history_.transactions().all())
        for (const BatchIndex batch : transaction.batches)
            if (!is_in_log[batch] && transaction.commit_asked != trace::no_event)
                note(batch, nullptr);
}

trace::EventId Completions::of(Check check, const Witness& witness) const {
    trace::EventId completed = witness.completed;
    switch (check) {
        case Check::inconsistent_offset:
        case Check::phantom:
        case Check::nonmonotonic_poll:
        case Check::commit_regress:
        case Check::commit_ahead: return witness.event;
        case Check::torn_txn:
        case Check::txn_lost:
        case Check::aborted_read:
        case Check::dirty_read: return completed;
        case Check::dup_effect:
        case Check::order_key:
        case Check::order_global: completed = witness.event; break;
        case Check::dup_log:
        case Check::order_log: completed = trace::EventId{0}; break;
        case Check::lost_acked:
            // It is still in its log, but behind an abort marker.
            if (aborted_.contains(witness.records.back())) completed = witness.event;
            break;
        default: break;
    }
    for (const RecordSlot record : witness.records)
        if (const auto decided = decided_.find(history_.origin(record)); decided != decided_.end())
            completed = std::max(completed, decided->second);
    return completed;
}

}  // namespace brokerscope::sim
