// Duplicates: dup-log, dup-delivery, dup-effect.

#include "sim/judge/check/evidence.h"

#include <set>

namespace brokerscope::sim {

namespace {

/// Extra copies of a record in the final logs; each extra copy is one witness.
void judge_copies(const Evidence& evidence, CheckResults& results) {
    for (PartitionIndex partition = 0; partition < evidence.history.partitions().size();
         ++partition)
        evidence.for_each_entry(partition, [&](const LogEntry& entry) {
            if (!entry.record || evidence.copies(entry.record).count < 2) return;
            const core::Offset first = evidence.copies(entry.record).first;
            if (evidence.copies(entry.record).is_first(partition, entry.offset)) return;
            results[check_name(Check::dup_log)].add(evidence.partition_name(partition),
                                                    {.records = {entry.record},
                                                     .partition = partition,
                                                     .offsets = {first, entry.offset},
                                                     .event = entry.event});
        });
}

/// Offsets that a scope polled more than once; each further time is one witness.
void judge_polls(const Evidence& evidence, const Scope& scope, CheckResults& results) {
    if (scope.state == nullptr) return;
    for (const auto& [partition, progress] : scope.state->partitions) {
        for (const Reading& reading : progress.polled) {
            for (std::int32_t i = 0; i < reading.count; ++i) {
                const core::Offset offset = reading.offset + i;
                if (scope.polled.times(partition, offset, reading.event) == 0) continue;
                const RecordSlot record = evidence.history.record_at(partition, reading, offset);
                results[check_name(Check::dup_delivery)].add(scope.name, {.records = {record},
                                                                          .partition = partition,
                                                                          .offsets = {offset},
                                                                          .event = reading.event});
            }
        }
    }
}

/// A record whose effect happened again in the same scope.
void judge_effects(const Evidence& evidence, const Scope& scope, CheckResults& results) {
    RecordMarks done(evidence.history);
    std::map<RecordSlot, core::Offset> first;  // of those that have it twice
    scope.for_each_effect([&](RecordSlot record, const Effect&) {
        if (!done.mark(record)) first.try_emplace(record, -1);
    });
    if (first.empty()) return;
    scope.for_each_effect([&](RecordSlot record, const Effect& effect) {
        const auto at = first.find(record);
        if (at == first.end()) return;
        if (at->second < core::Offset{0}) {
            at->second = effect.offset;
            return;
        }
        results[check_name(Check::dup_effect)].add(scope.effect_name(),
                                                   {.records = {record},
                                                    .partition = effect.partition,
                                                    .offsets = {at->second, effect.offset},
                                                    .event = effect.event});
    });
}

/// What a service did again for a record that it had been called with before.
void judge_calls(const Evidence& evidence, CheckResults& results) {
    std::set<std::pair<trace::Name, RecordSlot>> done;
    for (const CalledEffect& effect : evidence.history.called_effects()) {
        if (done.emplace(effect.effect, effect.record).second) continue;
        results[check_name(Check::dup_effect)].add(
            std::string(evidence.names.text(effect.effect)),
            {.records = {effect.record}, .offsets = {}, .event = effect.event});
    }
}

}  // namespace

void judge_duplicates(const Evidence& evidence, const std::vector<Scope>& scopes,
                      CheckResults& results) {
    judge_copies(evidence, results);
    judge_calls(evidence, results);
    for (const Scope& scope : scopes) {
        judge_polls(evidence, scope, results);
        judge_effects(evidence, scope, results);
    }
}

}  // namespace brokerscope::sim
