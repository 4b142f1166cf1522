#include "sim/judge/account/reader_ends.h"

#include "sim/judge/check/effect_sources.h"
#include "sim/judge/check/processed_records.h"

namespace brokerscope::sim {

ReaderEnds::ReaderEnds(const Evidence& evidence, const Scope& scope, const SendEnds& sends,
                       const CheckResults& checks, bool is_real, std::span<const Scope> all)
    : evidence_(evidence),
      scope_(scope),
      sends_(sends),
      is_real_(is_real),
      done_(scope.rule.processes ? processed_records(evidence, scope)
                                 : RecordMarks(evidence.history)),
      repeated_(evidence.history),
      skipped_(evidence.history),
      expired_(evidence.history),
      dead_lettered_(evidence.history),
      missed_tombstones_(evidence.history) {
    if (!scope.rule.processes) {
        note_polls();
        for (const Scope& other : all)
            if (other.rule.processes && (!other.rule.emits || !other.rule.effect.empty()))
                observed_.insert(other.partitions.begin(), other.partitions.end());
    }
    note_violations(checks);
    for (const PartitionIndex partition : scope.partitions)
        evidence.for_each_let_go(partition, [&](const LogEntry& entry) {
            if (entry.record) expired_.mark(evidence.history.origin(entry.record));
        });
    if (scope.state == nullptr) return;
    if (scope.rule.emits && !scope.rule.effect.empty()) {
        RecordMarks& effected = effected_.emplace(evidence.history);
        scope.for_each_effect([&](RecordSlot record, const Effect&) { effected.mark(record); });
    }
    for (const auto& [output, input] : scope.state->outputs)
        if (!is_emitted(evidence.history, output) && evidence.is_kept(output))
            dead_lettered_.mark(evidence.history.origin(output));
}

void ReaderEnds::note_polls() {
    for_each_poll(evidence_, scope_, [&](RecordSlot record, const Effect&) {
        if (!done_.mark(record)) repeated_.mark(record);
    });
}

void ReaderEnds::note_violations(const CheckResults& checks) {
    const ClientHistory& history = evidence_.history;
    const bool processes = scope_.rule.processes;
    const std::string name = processes ? scope_.effect_name() : scope_.name;
    const auto is_ours = [&](const CheckResult::Kind& kind) {
        return kind.consumer == scope_.name && kind.scope == name;
    };
    // A named side effect is repeated whichever group does it again.
    const auto is_our_work = [&](const CheckResult::Kind& kind) {
        return processes && !scope_.rule.effect.empty() ? kind.scope == name : is_ours(kind);
    };
    for_each_violation(history, checks.at(check_name(Check::dup_effect)), is_our_work,
                       [&](const auto&, RecordSlot record) { repeated_.mark(record); });
    for_each_violation(history,
                       checks.at(check_name(processes ? Check::lost_effect : Check::lost_delivery)),
                       is_ours, [&](const CheckResult::Tally& tally, RecordSlot record) {
                           if (tally.first.removed == Witness::Removed::no)
                               skipped_.mark(history.origin(record));
                           if (tally.first.removed == Witness::Removed::by_compaction)
                               missed_tombstones_.mark(history.origin(record));
                       });
}

const ShareDeliveries* ReaderEnds::deliveries_of(RecordSlot record) const {
    if (!scope_.rule.is_share || scope_.state == nullptr) return nullptr;
    const Copies& copies = evidence_.occurrences(record);
    return copies.count == 0
               ? nullptr
               : evidence_.history.share_deliveries(scope_.state->name, copies.first_partition);
}

bool ReaderEnds::was_redelivered(RecordSlot record) const {
    const ShareDeliveries* share = deliveries_of(record);
    return share != nullptr && share->redelivered.contains(evidence_.occurrences(record).first);
}

RecordEnd ReaderEnds::of(RecordSlot record) const {
    const RecordSlot origin = evidence_.history.origin(record);
    const bool may_be_archived = is_real_ || (skipped_.has(origin) && !dead_lettered_.has(origin));
    if (const ShareDeliveries* share = may_be_archived ? deliveries_of(record) : nullptr) {
        const core::Offset offset = evidence_.occurrences(record).first;
        if (share->rejected.contains(offset)) return RecordEnd::rejected;
        if (share->is_archived_at_limit(offset)) return RecordEnd::archived;
    }
    if (done_.has(origin)) {
        if (is_real_) return RecordEnd::fetched;
        return repeated_.has(origin) ? RecordEnd::repeated : sends_.if_processed(record);
    }
    if (skipped_.has(origin)) {
        if (dead_lettered_.has(origin)) return RecordEnd::dead_lettered;
        return is_bypassed(record) ? RecordEnd::bypassed : RecordEnd::skipped;
    }
    const RecordEnd sent = sends_.of(record);
    return sent == RecordEnd::once ? unread(record) : sent;
}

int ReaderEnds::times(RecordSlot origin) const {
    if (is_real_ || !(effected_ ? *effected_ : done_).has(origin)) return 0;
    return repeated_.has(origin) ? 2 : 1;
}

/// Did the application choose to start after the record? A group expects to resume where it was, so
/// for it auto.offset.reset=latest is no such choice, unless it only observes.
bool ReaderEnds::is_bypassed(RecordSlot record) const {
    const Copies& copies = evidence_.occurrences(record);
    if (scope_.state == nullptr || scope_.rule.is_share || is_real_) return false;
    const auto progress = scope_.state->partitions.find(copies.first_partition);
    if (progress == scope_.state->partitions.end()) return false;
    const auto start = std::ranges::find_if(progress->second.resets, [](const PositionReset& one) {
        return one.to >= core::Offset{0};
    });
    if (start == progress->second.resets.end() || copies.first >= start->to) return false;
    const std::string_view policy = evidence_.names.text(start->policy);
    if (policy == "latest" || policy == "end")
        return observed_.contains(copies.first_partition) ||
               (!scope_.rule.is_group && scope_.rule.effect.empty());
    return policy == "seek" || policy == "time";
}

/// The record was readable, and the reader has neither processed nor skipped it.
RecordEnd ReaderEnds::unread(RecordSlot record) const {
    const ClientHistory& history = evidence_.history;
    const Copies& copies = evidence_.copies(record);
    if (copies.count > 1) return RecordEnd::unprocessed;
    if (expired_.has(history.origin(record))) return RecordEnd::expired;
    if (missed_tombstones_.has(history.origin(record))) return RecordEnd::tombstone_missed;
    if (copies.count == 0)
        return history.is_deleted(evidence_.occurrences(record).first_partition)
                   ? RecordEnd::topic_deleted
                   : RecordEnd::compacted;
    // The last leader still has it, but the reader went past it in a replica that was compacted.
    if (scope_.state == nullptr || !evidence_.is_superseded(copies.first_partition, copies.first))
        return RecordEnd::unprocessed;
    const auto progress = scope_.state->partitions.find(copies.first_partition);
    const bool is_passed = progress != scope_.state->partitions.end() &&
                           copies.first < progress->second.reader.position &&
                           scope_.polled.times(copies.first_partition, copies.first) == 0;
    return is_passed ? RecordEnd::compacted : RecordEnd::unprocessed;
}

}  // namespace brokerscope::sim
