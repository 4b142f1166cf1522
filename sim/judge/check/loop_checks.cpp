// eos-loop: a processor's visible output has exactly one record for each visible input record below
// its group's committed offset.

#include "sim/judge/check/emitted_records.h"
#include "sim/judge/check/evidence.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <vector>

namespace brokerscope::sim {

namespace {

/// For each business record: its visible output, less its input below the committed offset.
class Balance {
public:
    explicit Balance(const ClientHistory& history) {
        for (const ClientState& client : history.clients())
            by_client_.emplace_back(client.records.size());
    }
    std::int32_t& operator[](RecordSlot record) {
        return by_client_[record.client][static_cast<std::size_t>(record.n - 1)];
    }

private:
    std::vector<std::vector<std::int32_t>> by_client_;
};

/// A record that the group never polled counts under lost-delivery.
void subtract_input(const Evidence& evidence, const Scope& scope, PartitionIndex partition,
                    const ScopeState::PartitionProgress& progress, Balance& balance) {
    std::set<core::Offset> expired;
    evidence.for_each_let_go(partition,
                             [&](const LogEntry& entry) { expired.insert(entry.offset); });
    evidence.for_each_written(partition, [&](const LogEntry& entry) {
        if (!entry.record || entry.offset >= progress.reader.committed ||
            scope.polled.times(partition, entry.offset) == 0)
            return;
        // Compaction can remove a record between an aborted attempt and the next one.
        const bool is_compacted =
            evidence.is_superseded(partition, entry.offset) ||
            (evidence.copies(entry.record).count == 0 && !expired.contains(entry.offset) &&
             !evidence.history.is_deleted(partition));
        std::int32_t& outputs = balance[evidence.history.origin(entry.record)];
        if (outputs > 0 || !is_compacted ||
            scope.polled.reached_last_reader(partition, entry.offset, progress.resets))
            --outputs;
    });
}

void judge_loop(const Evidence& evidence, const Scope& scope, CheckResults& results) {
    const ClientHistory& history = evidence.history;
    Balance balance(history);
    std::set<RecordSlot> undecided;
    for_each_emitted(history, [&](RecordSlot record, const RecordState& state) {
        if (std::ranges::count(scope.rule.nodes, history.clients()[record.client].name) == 0)
            return;
        const std::int32_t visible = evidence.occurrences(record).count;
        balance[history.origin(record)] += visible;
        const bool is_hidden = visible == 0 && state.sends > 0 && evidence.may_be_hidden(record);
        if (is_hidden)
            evidence.add_gap(results, {Check::eos_loop}, scope.name, state.partition, scope.name);
        if (is_hidden || (visible == 0 && evidence.is_kept(record)))
            undecided.insert(history.origin(record));
    });
    bool is_readable = true;
    for (const auto& [partition, progress] : scope.state->partitions) {
        if (evidence.may_hide_records(partition)) {
            evidence.add_gap(results, {Check::eos_loop}, scope.name, partition, scope.name);
            is_readable = false;
        }
        subtract_input(evidence, scope, partition, progress, balance);
    }
    if (!is_readable) return;
    for (const auto& [partition, progress] : scope.state->partitions) {
        const Crossings commits(progress.commits);
        for (const Reading& reading : progress.polled)
            history.for_each_record(
                partition, reading, [&, at = partition](core::Offset offset, RecordSlot input) {
                    const RecordSlot record = input ? history.origin(input) : input;
                    const std::int32_t excess = record ? std::exchange(balance[record], 0) : 0;
                    if (excess == 0 || undecided.contains(record)) return;
                    // A result is also one too many if its input or its offset is lost later.
                    const bool is_passed =
                        excess < 0 && evidence.occurrences(input).count == 1 && input == record;
                    evidence.add(results, Check::eos_loop, scope.name,
                                 {.records = {record},
                                  .partition = at,
                                  .offsets = {offset},
                                  .event = reading.event,
                                  .consumer = scope.name,
                                  .completed = is_passed ? commits.past(offset) : trace::no_event});
                });
    }
}

}  // namespace

void judge_loops(const Evidence& evidence, const std::vector<Scope>& scopes,
                 CheckResults& results) {
    for (const Scope& scope : scopes)
        if (scope.rule.emits && scope.state != nullptr) judge_loop(evidence, scope, results);
}

}  // namespace brokerscope::sim
