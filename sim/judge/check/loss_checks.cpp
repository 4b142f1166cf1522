// Loss: lost-acked, lost-delivery, lost-effect, lost-silent, lost-unheard, unseen.

#include "sim/judge/check/evidence.h"

#include <algorithm>
#include <set>

namespace brokerscope::sim {

namespace {

using Lost = std::set<RecordSlot>;

/// Acknowledged, and no longer readable anywhere.
void judge_acked(const Evidence& evidence, CheckResults& results, Lost& lost) {
    evidence.for_each_record([&](RecordSlot record, const RecordState& state) {
        if (state.acked == trace::no_event || evidence.is_kept(record)) return;
        if (state.called) return;  // it was never to lie in a log
        if (!evidence.readable(state.partition)) return;
        lost.insert(record);
        results[check_name(Check::lost_acked)].add(evidence.partition_name(state.partition),
                                                   {.records = {record},
                                                    .partition = state.partition,
                                                    .offsets = {},
                                                    .event = state.acked});
    });
}

/// Sent, never answered with success, not in any log, and nobody was told or tried again.
void judge_unheard(const Evidence& evidence, CheckResults& results) {
    evidence.for_each_record([&](RecordSlot record, const RecordState& state) {
        if (state.sent == trace::no_event || state.acked != trace::no_event) return;
        if (evidence.is_kept(record)) return;
        const ClientState& client = evidence.history.clients()[record.client];
        if (state.sends > 1 || state.alarmed || record.n <= client.sent_before_stop) return;
        results[check_name(Check::lost_unheard)].add(
            std::string(evidence.names.text(client.name)),
            {.records = {record}, .offsets = {}, .event = state.sent});
    });
}

/// The records whose effect the scope has, whichever copies brought them.
RecordMarks effects_of(const Evidence& evidence, const Scope& scope) {
    RecordMarks done(evidence.history);
    scope.for_each_effect([&](RecordSlot record, const Effect&) { done.mark(record); });
    return done;
}

const ScopeState::PartitionProgress* progress_of(const Scope& scope, PartitionIndex partition) {
    if (scope.state == nullptr) return nullptr;
    const auto at = scope.state->partitions.find(partition);
    return at == scope.state->partitions.end() ? nullptr : &at->second;
}

/// Walks one partition's final log below and beyond the scope's position.
void judge_partition(const Evidence& evidence, const Scope& scope, PartitionIndex partition,
                     const RecordMarks& effects, CheckResults& results, Lost& lost) {
    const auto* progress = progress_of(scope, partition);
    const core::Offset position = progress == nullptr ? core::Offset{0} : progress->reader.position;
    // Below it nobody will process anything any more.
    const core::Offset settled =
        progress != nullptr && scope.rule.is_group ? progress->reader.committed : position;
    const bool stopped =
        scope.state != nullptr && scope.state->stopped.size() >= scope.rule.members;
    // Whom a person has sent home, and started no more, sees nothing.
    const std::vector<trace::Name>& nodes = scope.rule.nodes;
    const bool is_there = nodes.empty() || std::ranges::any_of(nodes, [&](trace::Name node) {
                              return evidence.history.is_running(node);
                          });
    const bool is_owed =
        is_there && !stopped && (scope.rule.begins_at_start || position >= core::Offset{0});
    const auto judge_entry = [&](const LogEntry& entry) {
        const auto add = [&](Check check, const std::string& counted_for) {
            results[check_name(check)].add(counted_for, {.records = {entry.record},
                                                         .partition = partition,
                                                         .offsets = {entry.offset},
                                                         .event = entry.event});
        };
        if (entry.offset >= position) {
            if (is_owed) add(Check::unseen, scope.name);
            return;
        }
        if (scope.polled.times(partition, entry.offset) == 0) {
            add(Check::lost_delivery, scope.name);
            if (entry.record) lost.insert(entry.record);
        }
        if (entry.offset >= settled || !scope.rule.processes) return;
        const RecordSlot record = evidence.history.origin(entry.record);
        if (record && !effects.has(record)) {
            add(Check::lost_effect, scope.effect_name());
            lost.insert(record);
        }
    };
    evidence.for_each_entry(partition, judge_entry);
    if (progress == nullptr) return;
    // What its log had let go before it came, it lost; what went before it began was never its own.
    evidence.for_each_let_go(partition, [&](const LogEntry& entry) {
        if (entry.offset < position && progress->passed_over(entry.offset)) judge_entry(entry);
    });
    for (const Evidence::Deletion& deletion : evidence.deletions(partition)) {
        const bool knows_the_key = std::ranges::any_of(deletion.before, [&](core::Offset offset) {
            return scope.polled.times(partition, offset) > 0;
        });
        if (knows_the_key && deletion.entry.offset < position) judge_entry(deletion.entry);
    }
}

}  // namespace

void judge_loss(const Evidence& evidence, const std::vector<Scope>& scopes, CheckResults& results) {
    Lost lost;
    judge_acked(evidence, results, lost);
    judge_unheard(evidence, results);
    const auto& partitions = evidence.history.partitions();
    for (const Scope& scope : scopes) {
        const RecordMarks effects = effects_of(evidence, scope);
        const std::set<trace::Partition> assigned(scope.rule.assigned.begin(),
                                                  scope.rule.assigned.end());
        for (PartitionIndex partition = 0; partition < partitions.size(); ++partition)
            if (assigned.contains(partitions[partition]))
                judge_partition(evidence, scope, partition, effects, results, lost);
    }
    for (const RecordSlot record : lost) {
        const RecordState& state = evidence.history.state(record);
        if (state.alarmed || state.failed || state.unknown) continue;
        const auto has_stumbled = [&](const Scope& scope) {
            return progress_of(scope, state.partition) != nullptr && scope.state->met_damage;
        };
        if (!evidence.is_kept(record) && std::ranges::any_of(scopes, has_stumbled)) continue;
        results[check_name(Check::lost_silent)].add("", {.records = {record},
                                                         .partition = state.partition,
                                                         .offsets = {},
                                                         .event = state.sent});
    }
}

}  // namespace brokerscope::sim
