#pragma once
// The records that processors emitted, grouped by the result that they carry. A processor that
// handles a record twice emits two records with one result.

#include "sim/judge/check/evidence.h"

#include <map>
#include <utility>
#include <vector>

namespace brokerscope::sim {

/// An output topic, and the business record that the output came from.
using EmittedResult = std::pair<trace::Name, RecordSlot>;

/// A dead letter is derived too, but has no `record.made`.
inline bool is_emitted(const ClientHistory& history, RecordSlot record) {
    return record && history.origin(record) != record &&
           record.n <= std::ssize(history.clients()[record.client].made);
}

/// Calls `visit(record, state)` for every emitted record.
inline void for_each_emitted(const ClientHistory& history, auto&& visit) {
    for (ClientIndex client = 0; client < history.clients().size(); ++client) {
        const std::int64_t made = std::ssize(history.clients()[client].made);
        if (history.clients()[client].origins.empty()) continue;
        for (RecordSlot record{client, 1}; record.n <= made; ++record.n)
            if (is_emitted(history, record)) visit(record, history.state(record));
    }
}

/// Pre: `record` has reached a batch.
inline EmittedResult result_of(const ClientHistory& history, RecordSlot record) {
    return {history.partitions()[history.state(record).partition].topic, history.origin(record)};
}

}  // namespace brokerscope::sim
