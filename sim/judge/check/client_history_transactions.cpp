// Which batches belong to which transaction, and what its end means for their records.

#include "sim/judge/check/client_history.h"

namespace brokerscope::sim {

/// A real client may have several producers, which only its batches tell apart.
void ClientHistory::join_transaction(BatchIndex batch, trace::Name node,
                                     std::optional<core::ProducerId> producer) {
    const TransactionIndex open = transactions_.open_in(node, producer);
    if (std::exchange(batches_[batch].transaction, open) != open && open != no_transaction)
        transactions_.add_batch(open, batch);
}

void ClientHistory::on(const trace::Event& event, const trace::TxnEnded& fact) {
    const TransactionIndex index = transactions_.find(event.node, fact.transaction);
    if (index == no_transaction) return;
    const Transaction& transaction = transactions_.all()[index];
    const bool is_chosen = !transaction.has_failed && transaction.commit_asked == trace::no_event;
    for (const BatchIndex place : transaction.batches) {
        const BatchState& batch = batches_[place];
        if (batch.transaction != index) continue;
        const bool is_acked = fact.commit && batch.outcome == BatchOutcome::acknowledged;
        for (const RecordRun& run : batch.records.runs()) {
            // A processor's input is still there, whatever made it abort.
            const RecordSlot first{batch.client, run.first};
            const bool is_withdrawn = !fact.commit && (is_chosen || origin(first) != first);
            for (RecordState& state : records(batch.client, run.first, run.count)) {
                if (is_acked && state.acked == trace::no_event) state.acked = event.id;
                state.withdrawn |= is_withdrawn;
            }
        }
    }
}

void ClientHistory::on(const trace::Event& event, const trace::TxnSkipped& fact) {
    scope(event.node)
        .partitions[read_by(event.node, fact.partition)]
        .reader.poll(member(event.node), fact.to);
}

}  // namespace brokerscope::sim
