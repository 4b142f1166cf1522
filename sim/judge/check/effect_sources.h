#pragma once
// What stands for the side effects of a consumer that names none. Each function calls
// `visit(record, effect)` in order, as `Scope::for_each_effect` does.

#include "sim/judge/check/emitted_records.h"

#include <algorithm>

namespace brokerscope::sim {

/// A processor's output takes effect even if the processor crashes before it learns of that.
void for_each_output(const Evidence& evidence, const Scope& scope, auto&& visit) {
    if (scope.state == nullptr || !scope.rule.parts.empty()) return;
    const ClientHistory& history = evidence.history;
    for (const auto& [output, input] : scope.state->outputs)
        if (is_emitted(history, output) &&
            (scope.whole == nullptr ||
             std::ranges::count(scope.rule.nodes, history.clients()[output.client].name) > 0) &&
            (evidence.occurrences(output).count > 0 ||
             history.state(output).acked != trace::no_event))
            visit(history.origin(output), input);
}

void for_each_poll(const Evidence& evidence, const Scope& scope, auto&& visit) {
    if (scope.state == nullptr) return;
    std::map<trace::EventId, std::pair<PartitionIndex, const Reading*>> polls;
    for (const auto& [partition, progress] : scope.state->partitions)
        for (const Reading& reading : progress.polled)
            if (scope.partitions.contains(partition)) polls[reading.event] = {partition, &reading};
    for (const auto& poll : polls) {
        const PartitionIndex partition = poll.second.first;
        evidence.history.for_each_record(partition, *poll.second.second,
                                         [&](core::Offset offset, RecordSlot record) {
                                             if (record)
                                                 visit(evidence.history.origin(record),
                                                       Effect{offset, partition, {}, poll.first});
                                         });
    }
}

/// Whichever of these counts as the scope's work.
void for_each_work(const Evidence& evidence, const Scope& scope, auto&& visit) {
    if (!scope.rule.processes)
        for_each_poll(evidence, scope, visit);
    else if (scope.rule.emits && scope.rule.effect.empty())
        for_each_output(evidence, scope, visit);
    else
        scope.for_each_effect(visit);
}

}  // namespace brokerscope::sim
