// Duplicates: dup-log, dup-delivery, dup-effect.

#include "sim/judge/check/effect_sources.h"
#include "sim/judge/check/evidence.h"

#include <set>
#include <tuple>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Extra copies of a record in the logs, even if they were removed later; each extra copy is one
/// witness.
void judge_copies(const Evidence& evidence, CheckResults& results) {
    for (PartitionIndex partition = 0; partition < evidence.history.partitions().size();
         ++partition)
        evidence.for_each_written(partition, [&](const LogEntry& entry) {
            if (!entry.record || evidence.occurrences(entry.record).count < 2) return;
            const Copies& copies = evidence.occurrences(entry.record);
            if (copies.is_first(partition, entry.offset)) return;
            evidence.add(results, Check::dup_log, evidence.partition_name(partition),
                         {.records = {entry.record},
                          .partition = partition,
                          .offsets = {copies.first, entry.offset},
                          .event = entry.event,
                          .earlier_partition = copies.first_partition});
        });
}

/// A processor's results that are in their topic more than once.
void judge_emitted(const Evidence& evidence, CheckResults& results) {
    const ClientHistory& history = evidence.history;
    std::map<EmittedResult, RecordSlot> firsts;
    for_each_emitted(history, [&](RecordSlot record, const RecordState& state) {
        if (evidence.occurrences(record).count == 0) return;
        const auto [first, is_new] = firsts.try_emplace(result_of(history, record), record);
        if (!is_new && state.sent < history.state(first->second).sent) first->second = record;
    });
    if (firsts.empty()) return;
    for (PartitionIndex partition = 0; partition < history.partitions().size(); ++partition)
        evidence.for_each_written(partition, [&](const LogEntry& entry) {
            if (!is_emitted(history, entry.record) ||
                !evidence.occurrences(entry.record).is_first(partition, entry.offset))
                return;
            const auto first = firsts.find(result_of(history, entry.record));
            if (first == firsts.end() || first->second == entry.record) return;
            const Copies& earlier = evidence.occurrences(first->second);
            evidence.add(results, Check::dup_log, evidence.partition_name(partition),
                         {.records = {first->second, entry.record},
                          .partition = partition,
                          .offsets = {earlier.first, entry.offset},
                          .event = entry.event,
                          .earlier_partition = earlier.first_partition});
        });
}

/// Dead letters for a record that the same scope has already written there from the same offset.
void judge_dead_letters(const Evidence& evidence, const Scope& scope, CheckResults& results) {
    if (scope.state == nullptr) return;
    const ClientHistory& history = evidence.history;
    std::map<std::tuple<EmittedResult, PartitionIndex, core::Offset>, RecordSlot> firsts;
    for (const auto& [letter, input] : scope.state->outputs) {
        const Copies& copies = evidence.occurrences(letter);
        if (is_emitted(history, letter) || copies.count == 0) continue;
        const auto [first, is_new] =
            firsts.try_emplace({result_of(history, letter), input.partition, input.offset}, letter);
        if (is_new) continue;
        const Copies& earlier = evidence.occurrences(first->second);
        evidence.add(results, Check::dup_log, evidence.partition_name(copies.first_partition),
                     {.records = {first->second, letter},
                      .partition = copies.first_partition,
                      .offsets = {earlier.first, copies.first},
                      .event = input.event,
                      .earlier_partition = earlier.first_partition});
    }
}

/// Records that a scope polled again at the same offset; each further time is one witness. An
/// offset that holds another record after a truncation does not count.
void judge_polls(const Evidence& evidence, const Scope& scope, CheckResults& results) {
    if (scope.state == nullptr) return;
    for (const auto& [partition, progress] : scope.state->partitions) {
        core::Offset reached{0};
        for (const Reading& reading : progress.polled) {
            const bool is_new = reading.offset >= reached;
            reached = std::max(reached, reading.offset + reading.count);
            if (is_new) continue;
            for (std::int32_t i = 0; i < reading.count; ++i) {
                const core::Offset offset = reading.offset + i;
                if (scope.polled.times(partition, offset, reading.event) == 0) continue;
                const RecordSlot record = evidence.history.record_at(partition, reading, offset);
                if (!scope.polled.returned(partition, offset, record, reading.event)) continue;
                evidence.add(results, Check::dup_delivery, scope.name,
                             {.records = {record},
                              .partition = partition,
                              .offsets = {offset},
                              .event = reading.event,
                              .consumer = scope.name});
            }
        }
    }
}

/// A record whose effect happened again in the same scope.
void judge_effects(const Evidence& evidence, const Scope& scope, CheckResults& results) {
    const auto for_each = [&](auto&& visit) {
        if (scope.rule.emits && scope.rule.effect.empty())
            for_each_output(evidence, scope, visit);
        else
            scope.for_each_effect(visit);
    };
    RecordMarks done(evidence.history);
    std::map<RecordSlot, std::pair<Effect, Effect>> seen;  // the first and the latest effect
    for_each([&](RecordSlot record, const Effect&) {
        if (!done.mark(record)) seen.try_emplace(record);
    });
    if (seen.empty()) return;
    for_each([&](RecordSlot record, const Effect& effect) {
        const auto at = seen.find(record);
        if (at == seen.end()) return;
        auto& [first, latest] = at->second;
        const Effect previous = std::exchange(latest, effect);
        if (first.event == trace::no_event) {
            first = effect;
            return;
        }
        // An effect that repeats the previous one's offset is a redelivery, wherever the first was.
        const bool is_redelivery =
            previous.partition == effect.partition && previous.offset == effect.offset;
        const Effect& earlier = is_redelivery ? previous : first;
        evidence.add(results, Check::dup_effect, scope.effect_name(),
                     {.records = {record},
                      .partition = effect.partition,
                      .offsets = {earlier.offset, effect.offset},
                      .event = effect.event,
                      .consumer = scope.name,
                      .earlier_partition = earlier.partition,
                      .earlier_event = previous.event});
    });
}

/// What a service did again for a record that it had been called with before.
void judge_calls(const Evidence& evidence, CheckResults& results) {
    std::set<std::pair<trace::Name, RecordSlot>> done;
    for (const CalledEffect& effect : evidence.history.called_effects()) {
        if (done.emplace(effect.effect, effect.record).second) continue;
        evidence.add(results, Check::dup_effect, std::string(evidence.names.text(effect.effect)),
                     {.records = {effect.record}, .offsets = {}, .event = effect.event});
    }
}

}  // namespace

void judge_duplicates(const Evidence& evidence, const std::vector<Scope>& scopes,
                      CheckResults& results) {
    judge_copies(evidence, results);
    judge_emitted(evidence, results);
    judge_calls(evidence, results);
    for (const Scope& scope : scopes) {
        judge_effects(evidence, scope, results);
        if (scope.whole != nullptr) continue;
        judge_polls(evidence, scope, results);
        judge_dead_letters(evidence, scope, results);
    }
}

void judge_polled_duplicates(const Evidence& evidence, const Scope& scope, CheckResults& results) {
    RecordMarks polled(evidence.history);
    for_each_poll(evidence, scope, [&](RecordSlot record, const Effect& poll) {
        if (!polled.mark(record))
            results[check_name(Check::dup_effect)].gaps.insert(
                {CheckResult::Gap::Why::only_polls, scope.name, scope.name, poll.partition});
    });
}

}  // namespace brokerscope::sim
