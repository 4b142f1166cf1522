// Duplicates: dup-log, dup-delivery, dup-effect.

#include "sim/judge/check/effect_sources.h"
#include "sim/judge/check/shared_work.h"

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

/// Records whose side effect happened again, whoever did it. A record counts once: with its first
/// repeat that nothing allows, or else with its first.
void judge_effects(const Evidence& evidence, const SharedWork& work, CheckResults& results) {
    std::vector<std::pair<Witness, Allowance>> found;
    std::map<RecordSlot, std::size_t> counted;
    work.for_each_repeat([&](const RecordEffect& again, Witness witness) {
        Allowance allowance = evidence.decide(Check::dup_effect, work.name, witness);
        const auto [known, is_new] = counted.try_emplace(again.record, found.size());
        if (is_new)
            found.emplace_back(std::move(witness), std::move(allowance));
        else if (!allowance && found[known->second].second)
            found[known->second] = {std::move(witness), Allowance{}};
    });
    for (auto& [witness, allowance] : found)
        results[check_name(Check::dup_effect)].add(work.name, std::move(witness), 1,
                                                   std::move(allowance));
}

}  // namespace

void judge_duplicates(const Evidence& evidence, const std::vector<Scope>& scopes,
                      CheckResults& results) {
    judge_copies(evidence, results);
    judge_emitted(evidence, results);
    for (const SharedWork& work : shared_work(evidence, scopes))
        judge_effects(evidence, work, results);
    for (const Scope& scope : scopes) {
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
