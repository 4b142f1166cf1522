#include "sim/judge/check/processed_records.h"

#include "sim/judge/check/effect_sources.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// Input records for which these nodes emitted output, none of which was acknowledged or written.
std::set<RecordSlot> inputs_without_output(const Evidence& evidence,
                                           const std::vector<trace::Name>& nodes) {
    const ClientHistory& history = evidence.history;
    std::set<RecordSlot> missing;
    std::vector<RecordSlot> written;
    for_each_emitted(history, [&](RecordSlot record, const RecordState& state) {
        if (std::ranges::find(nodes, history.clients()[record.client].name) == nodes.end()) return;
        if (state.acked != trace::no_event || evidence.is_kept(record))
            written.push_back(history.origin(record));
        else
            missing.insert(history.origin(record));
    });
    for (const RecordSlot input : written) missing.erase(input);
    return missing;
}

/// A processor can crash after its commit, before it reports the records as processed.
void mark_committed_output(const Evidence& evidence, const Scope& scope, RecordMarks& done) {
    const ClientHistory& history = evidence.history;
    for (const TransactionFates::Part& part : evidence.fates().parts()) {
        const Transaction& transaction = history.transactions().all()[part.transaction];
        if (part.fate() == TransactionFates::Fate::aborted || part.batch == core::FlatMap::none ||
            transaction.commit_asked == trace::no_event ||
            std::ranges::count(scope.rule.nodes, transaction.client) == 0)
            continue;
        for (std::int32_t i = 0; i < history.batches()[part.batch].records.count(); ++i)
            done.mark(history.origin(history.record_in(part.batch, i)));
    }
}

}  // namespace

RecordMarks processed_records(const Evidence& evidence, const Scope& scope) {
    RecordMarks done(evidence.history);
    if (scope.state == nullptr) return done;
    // A processor's work includes its output.
    const std::set<RecordSlot> unfinished = inputs_without_output(evidence, scope.rule.nodes);
    const auto mark = [&](RecordSlot record, const Effect&) {
        if (!unfinished.contains(record)) done.mark(record);
    };
    const bool only_emits = scope.rule.emits && scope.rule.effect.empty();
    if (only_emits) for_each_output(evidence, scope, mark);
    if (!only_emits || scope.whole == nullptr) scope.for_each_effect(mark);
    if (!scope.rule.effect.empty()) return done;
    if (scope.rule.emits && evidence.history.transactions().is_used())
        mark_committed_output(evidence, scope, done);
    scope.state->filtered.for_each([&](const Effect& effect) {
        if (const RecordSlot record =
                scope.polled.at(effect.partition, effect.offset, effect.event))
            done.mark(record);
    });
    return done;
}

}  // namespace brokerscope::sim
