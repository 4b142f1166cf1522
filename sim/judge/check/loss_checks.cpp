// Loss: lost-acked, lost-delivery, lost-effect, lost-silent, lost-unheard, unseen.

#include "sim/judge/check/effect_sources.h"
#include "sim/judge/check/evidence.h"
#include "sim/judge/check/processed_records.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace brokerscope::sim {

namespace {

using Lost = std::set<RecordSlot>;

/// Acknowledged, and no longer readable anywhere.
void judge_acked(const Evidence& evidence, CheckResults& results, Lost& lost) {
    evidence.for_each_record([&](RecordSlot record, const RecordState& state) {
        if (state.acked == trace::no_event || evidence.is_kept(record)) return;
        if (state.called) return;  // it was never to lie in a log
        if (evidence.is_in_deleted_log(record)) return;
        const std::string partition = evidence.partition_name(state.partition);
        if (evidence.may_be_hidden(record))
            return evidence.add_gap(results, {Check::lost_acked}, partition, state.partition);
        lost.insert(record);
        evidence.add(results, Check::lost_acked, partition,
                     {.records = {record}, .partition = state.partition, .event = state.acked});
    });
}

/// Results and dead letters that were sent again later, by whichever member got the input then.
std::set<RecordSlot> emitted_again(const ClientHistory& history) {
    std::map<EmittedResult, RecordSlot> latest;
    std::set<RecordSlot> earlier;
    for (const ScopeState& scope : history.scopes())
        for (const auto& [record, input] : scope.outputs) {
            const RecordState& state = history.state(record);
            if (state.sent == trace::no_event || state.partition >= history.partitions().size())
                continue;
            const auto [known, is_new] = latest.try_emplace(result_of(history, record), record);
            if (is_new || known->second == record) continue;
            const bool is_later = history.state(known->second).sent < state.sent;
            earlier.insert(is_later ? std::exchange(known->second, record) : record);
        }
    return earlier;
}

/// Sent, never answered with success, not in any log, and nobody was told.
void judge_unheard(const Evidence& evidence, CheckResults& results) {
    const std::set<RecordSlot> replaced = emitted_again(evidence.history);
    evidence.for_each_record([&](RecordSlot record, const RecordState& state) {
        if (state.sent == trace::no_event || state.acked != trace::no_event) return;
        if (evidence.is_kept(record) || replaced.contains(record)) return;
        const ClientState& client = evidence.history.clients()[record.client];
        if (state.alarmed || state.withdrawn || record.n <= client.sent_before_stop) return;
        const std::string producer(evidence.names.text(client.name));
        if (evidence.may_be_hidden(record))
            return evidence.add_gap(results, {Check::lost_unheard}, producer, state.partition);
        evidence.add(results, Check::lost_unheard, producer,
                     {.records = {record}, .event = state.sent});
    });
}

const ScopeState::PartitionProgress* progress_of(const Scope& scope, PartitionIndex partition) {
    if (scope.state == nullptr) return nullptr;
    const auto at = scope.state->partitions.find(partition);
    return at == scope.state->partitions.end() ? nullptr : &at->second;
}

/// By partition: acknowledged records that are not lost, but that no consumer could read yet.
std::map<PartitionIndex, std::vector<RecordSlot>> never_visible(const Evidence& evidence,
                                                                const Lost& lost) {
    std::map<PartitionIndex, std::vector<RecordSlot>> found;
    evidence.for_each_record([&](RecordSlot record, const RecordState& state) {
        if (state.acked != trace::no_event && state.batched &&
            evidence.occurrences(record).count == 0 && !lost.contains(record))
            found[state.partition].push_back(record);
    });
    return found;
}

/// Compares what one group or consumer polled and processed with the final logs. A record counts
/// once, however many duplicates it has.
class ConsumerLosses {
public:
    ConsumerLosses(const Evidence& evidence, const Scope& scope, CheckResults& results, Lost& lost)
        : evidence_(evidence),
          scope_(scope),
          results_(results),
          lost_(lost),
          polled_(evidence.history),
          effects_(processed_records(evidence, scope)) {
        const std::vector<trace::Name>& nodes = scope.rule.nodes;
        const auto is_consuming = [&](trace::Name node) {
            return evidence.history.is_running(node) && !evidence.history.stopped_by(node);
        };
        has_consumer_ = nodes.empty() ? scope.state == nullptr ||
                                            scope.state->stopped.size() < scope.rule.members
                                      : std::ranges::any_of(nodes, is_consuming);
        unstable_offset_ = with_unstable_offset();
        if (scope.state != nullptr) mark_polled(*scope.state);
    }

    void judge(PartitionIndex partition, const std::vector<RecordSlot>& invisible) {
        if (evidence_.may_hide_records(partition)) {
            evidence_.add_gap(results_, {Check::lost_delivery, Check::unseen, Check::poll_skip},
                              scope_.name, partition, scope_.name);
            if (scope_.rule.processes && scope_.rule.parts.empty())
                evidence_.add_gap(results_, {Check::lost_effect}, scope_.effect_name(), partition,
                                  scope_.name);
        }
        const auto* progress = progress_of(scope_, partition);
        partition_ = partition;
        polls_ = progress == nullptr ? Crossings() : Crossings(progress->polled);
        commits_ = progress == nullptr ? Crossings() : Crossings(progress->commits);
        // A share group can poll later records long before it gives up an earlier one.
        if (progress != nullptr && progress->share.start.is_known())
            polls_ = commits_ = Crossings(progress->share.moves);
        position_ = progress == nullptr ? core::Offset{0} : progress->reader.position;
        settled_ =
            progress != nullptr && scope_.rule.is_group ? progress->reader.committed : position_;
        if (progress != nullptr) settled_ = std::max(settled_, restart_at_end(*progress));
        // Deleted records can come back with a leader that had not yet heard of the deletion.
        std::set<std::pair<core::Offset, RecordSlot>> deleted;
        evidence_.for_each_let_go(partition, [&](const LogEntry& entry) {
            if (entry.record && evidence_.copies(entry.record).count > 0)
                deleted.emplace(entry.offset, entry.record);
        });
        evidence_.for_each_entry(partition, [&](const LogEntry& entry) {
            if (entry.offset >= position_ && !is_shared_out(progress, entry.offset))
                return add_unseen(entry);
            // The consumer may have read from a former leader, which had compacted its log.
            const bool was_compacted =
                evidence_.is_superseded(partition, entry.offset) && !was_polled(entry.offset);
            if (!was_compacted && !deleted.contains({entry.offset, entry.record}))
                judge_passed(entry, Witness::Removed::no);
        });
        if (progress != nullptr) judge_removed(*progress);
        if (progress != nullptr && evidence_.history.was_compacted(partition))
            judge_compacted(*progress);
        if (evidence_.history.is_deleted(partition))
            evidence_.for_each_written(partition, [&](const LogEntry& entry) {
                // The deletion takes the position away from a group that has not committed it.
                if (progress != nullptr &&
                    (was_skipped_at_start(*progress, entry.offset) ||
                     progress->given_up.contains(entry.offset) ||
                     (entry.offset < position_ &&
                      (was_polled(entry.offset) || was_read_past(*progress, entry.offset)))))
                    judge_passed(entry, Witness::Removed::no);
                note_unconsumed(entry, Why::deleted_unconsumed);
            });
        const core::Offset start = lowest_position(progress);
        evidence_.for_each_let_go(partition, [&](const LogEntry& entry) {
            note_unconsumed(entry, entry.offset >= std::max(position_, start)
                                       ? Why::deleted_ahead
                                       : Why::deleted_unconsumed);
        });
        for (const RecordSlot record : invisible)
            note_unconsumed({.record = record}, evidence_.history.is_deleted(partition)
                                                    ? Why::deleted_unconsumed
                                                    : Why::unconsumed);
    }

private:
    using Why = CheckResult::Gap::Why;

    static core::Offset lowest_position(const ScopeState::PartitionProgress* progress) {
        core::Offset lowest{INT64_MAX};
        if (progress != nullptr)
            for (const PositionReset& reset : progress->resets)
                if (reset.to >= core::Offset{0}) lowest = std::min(lowest, reset.to);
        return lowest;
    }

    /// Where auto.offset.reset=latest started the last reader, which skips what an earlier one left
    /// unfinished. -1 if it started in another way.
    core::Offset restart_at_end(const ScopeState::PartitionProgress& progress) const {
        if (progress.resets.empty()) return core::Offset{-1};
        const PositionReset& last = progress.resets.back();
        const bool is_restart =
            last.from < core::Offset{0} && evidence_.names.text(last.policy) == "latest";
        return is_restart ? last.to : core::Offset{-1};
    }

    /// A group whose members do different work has one scope for delivery, and one for each effect.
    bool is_ours(Check check) const {
        return check == Check::lost_effect ? scope_.rule.parts.empty() : scope_.whole == nullptr;
    }

    /// Compaction does not undo the loss of a record that the application had received.
    void judge_compacted(const ScopeState::PartitionProgress& progress) {
        if (!scope_.rule.processes) return;
        evidence_.for_each_written(partition_, [&](const LogEntry& entry) {
            if (entry.record && entry.offset < position_ && polled_.has(entry.record) &&
                !effects_.has(evidence_.history.origin(entry.record)) &&
                scope_.polled.reached_last_reader(partition_, entry.offset, progress.resets))
                judge_passed(entry, Witness::Removed::no);
        });
    }

    /// A share group also gets to records after its start offset.
    bool is_shared_out(const ScopeState::PartitionProgress* progress, core::Offset offset) const {
        return progress != nullptr && progress->share.start.is_known() &&
               (was_polled(offset) || progress->share.is_finished(offset));
    }

    bool was_polled(core::Offset offset) const {
        return scope_.polled.times(partition_, offset) > 0;
    }

    bool was_skipped_at_start(const ScopeState::PartitionProgress& progress,
                              core::Offset offset) const {
        const auto first = std::ranges::find_if(progress.resets, [](const PositionReset& reset) {
            return reset.to >= core::Offset{0};
        });
        return first != progress.resets.end() && first->log_start <= offset && offset < first->to &&
               !evidence_.is_superseded(partition_, offset);
    }

    /// Did a poll, and no reset of the position, take the consumer past this offset?
    bool was_read_past(const ScopeState::PartitionProgress& progress, core::Offset offset) const {
        return !evidence_.history.was_compacted(partition_) &&
               polls_.past(offset) != trace::no_event &&
               std::ranges::any_of(progress.resets,
                                   [&](const PositionReset& reset) {
                                       return reset.to >= core::Offset{0} && reset.to <= offset;
                                   }) &&
               std::ranges::none_of(progress.resets, [&](const PositionReset& reset) {
                   return reset.event <= polls_.past(offset) && reset.to > offset;
               });
    }

    void add_gap(Check check, Why why) {
        if (!is_ours(check) || !gaps_.emplace(partition_, check, why).second) return;
        const std::string scope = check == Check::lost_effect ? scope_.effect_name() : scope_.name;
        results_[check_name(check)].gaps.insert({why, scope, scope_.name, partition_});
    }

    /// A record that is neither consumed nor counted as lost leaves the question open.
    void note_unconsumed(const LogEntry& entry, Why why) {
        if (!entry.record) return;
        if (!polled_.has(entry.record)) add_gap(Check::lost_delivery, why);
        if (!scope_.rule.processes && !polled_.has(entry.record))
            add_gap(Check::lost_effect, Why::only_polls);
        if (scope_.rule.processes && !effects_.has(evidence_.history.origin(entry.record)))
            add_gap(Check::lost_effect, why);
    }

    void mark_polled(const ScopeState& state) {
        for (const auto& [partition, progress] : state.partitions)
            for (const Reading& reading : progress.polled)
                evidence_.history.for_each_record(partition, reading,
                                                  [&](core::Offset, RecordSlot record) {
                                                      if (record) polled_.mark(record);
                                                  });
    }

    void add(Check check, const std::string& scope, const LogEntry& entry, Witness::Removed removed,
             trace::EventId completed = trace::no_event) {
        if (!is_ours(check)) return;
        evidence_.add(results_, check, scope,
                      {.records = {entry.record},
                       .partition = partition_,
                       .offsets = {entry.offset},
                       .event = entry.event,
                       .consumer = scope_.name,
                       .removed = removed,
                       .transaction = check == Check::unseen ? holding_back(entry) : no_transaction,
                       .completed = completed});
    }

    TransactionIndex holding_back(const LogEntry& entry) const {
        const TransactionFates::Part* open = evidence_.fates().first_open(partition_);
        const bool waits =
            open != nullptr && open->offset < entry.offset && !scope_.rule.read_committed.empty();
        return waits ? open->transaction : unstable_offset_;
    }

    /// While a transaction with an offset of this group is open, a new owner cannot fetch the
    /// committed offset, whatever its isolation level (KIP-447: UNSTABLE_OFFSET_COMMIT).
    TransactionIndex with_unstable_offset() const {
        const ClientHistory& history = evidence_.history;
        if (!history.transactions().is_used() ||
            evidence_.fates().first_open(core::FlatMap::none) == nullptr)
            return no_transaction;
        for (const TransactionFates::Part& part : evidence_.fates().parts()) {
            if (part.partition != core::FlatMap::none || part.marker != nullptr) continue;
            // One such partition makes the whole OffsetFetch fail.
            for (const auto& sent : history.transactions().all()[part.transaction].offsets)
                if (evidence_.names.text(sent.group) == scope_.name) return part.transaction;
        }
        return no_transaction;
    }

    void add_unseen(const LogEntry& entry) {
        note_unconsumed(entry, Why::unconsumed);
        if (!has_consumer_) return add_gap(Check::unseen, Why::no_consumer);
        if (scope_.rule.begins_at_start || position_ >= core::Offset{0})
            add(Check::unseen, scope_.name, entry, Witness::Removed::no);
    }

    /// A record below the consumer's position. `removed` says if its removal made the consumer miss
    /// it.
    void judge_passed(const LogEntry& entry, Witness::Removed removed) {
        const bool was_skipped =
            entry.record ? polled_.mark(entry.record) : !was_polled(entry.offset);
        const trace::EventId passed = (was_skipped ? polls_ : commits_).past(entry.offset);
        if (was_skipped) {
            add(Check::lost_delivery, scope_.name, entry, removed, passed);
            if (entry.record) lost_.insert(entry.record);
            if (!scope_.rule.processes) add_gap(Check::lost_effect, Why::only_polls);
        }
        if (!scope_.rule.processes || !is_ours(Check::lost_effect)) return;
        const auto* progress = progress_of(scope_, partition_);
        const bool is_given_up =
            progress != nullptr && (progress->given_up.contains(entry.offset) ||
                                    progress->share.is_finished(entry.offset));
        // No consumer can come back to a deleted record that a reset has moved it past.
        if (entry.offset >= settled_ && !was_skipped && !is_given_up &&
            removed != Witness::Removed::by_retention)
            return note_unconsumed(entry, Why::unconsumed);
        const RecordSlot record = evidence_.history.origin(entry.record);
        if (!record || !effects_.mark(record)) return;
        add(Check::lost_effect, scope_.effect_name(), entry, removed, passed);
        lost_.insert(record);
    }

    /// Records that retention or compaction removed count only if the consumer had started before
    /// them, or jumped over them while they were still there.
    void judge_removed(const ScopeState::PartitionProgress& progress) {
        const auto was_reset_past = [&](core::Offset offset) {
            return std::ranges::any_of(progress.resets, [&](const PositionReset& reset) {
                return reset.from <= offset && offset < reset.to &&
                       evidence_.names.text(reset.policy) != "committed";
            });
        };
        evidence_.for_each_let_go(partition_, [&](const LogEntry& entry) {
            if (entry.offset >= position_) return;
            if (was_polled(entry.offset) ? !was_reset_past(entry.offset)
                                         : was_skipped_at_start(progress, entry.offset) ||
                                               was_read_past(progress, entry.offset))
                judge_passed(entry, Witness::Removed::no);
            else if (was_polled(entry.offset) || progress.passed_over(entry.offset))
                judge_passed(entry, Witness::Removed::by_retention);
        });
        for (const Evidence::Deletion& deletion : evidence_.deletions(partition_)) {
            const bool knows_key = std::ranges::any_of(
                deletion.before, [&](core::Offset offset) { return was_polled(offset); });
            if (!knows_key || deletion.entry.offset >= position_) continue;
            judge_passed(deletion.entry, Witness::Removed::by_compaction);
        }
    }

    Crossings polls_, commits_;  ///< of the partition that is being judged
    const Evidence& evidence_;
    const Scope& scope_;
    CheckResults& results_;
    Lost& lost_;
    RecordMarks polled_;   ///< or already counted as skipped
    RecordMarks effects_;  ///< or already counted as lost
    std::set<std::tuple<PartitionIndex, Check, Why>> gaps_;
    TransactionIndex unstable_offset_ = no_transaction;
    bool has_consumer_ = true;
    PartitionIndex partition_ = 0;
    core::Offset position_;
    core::Offset settled_;  ///< nobody will process a record below it
};

/// With manual assignment, a topic can have partitions that none of its consumers reads.
void note_unassigned(const Evidence& evidence, const std::vector<Scope>& scopes,
                     CheckResults& results) {
    const std::vector<trace::Partition>& partitions = evidence.history.partitions();
    using Work = std::pair<bool, std::string_view>;
    std::map<trace::Name, std::map<Work, const Scope*>> by_topic;
    std::set<std::pair<Work, trace::Partition>> covered;
    for (const Scope& scope : scopes)
        for (const trace::Partition partition : scope.rule.assigned) {
            const Work work(scope.rule.processes, scope.rule.effect);
            by_topic[partition.topic].emplace(work, &scope);
            covered.emplace(work, partition);
        }
    for (PartitionIndex at = 0; at < partitions.size(); ++at) {
        const auto& readers = by_topic[partitions[at].topic];
        for (const auto& [work, scope] : readers) {
            const bool is_observer = !scope->rule.processes && readers.size() > 1;
            if (!is_observer && !covered.contains({work, partitions[at]}) &&
                !evidence.written(at).empty())
                results[check_name(Check::lost_effect)].gaps.insert(
                    {CheckResult::Gap::Why::unassigned, scope->effect_name(), scope->name, at});
        }
    }
}

void judge_silent(const Evidence& evidence, const std::vector<Scope>& scopes, const Lost& lost,
                  CheckResults& results) {
    RecordMarks counted(evidence.history);  // a record and its results are one loss
    for (const RecordSlot record : lost) {
        const RecordState& state = evidence.history.state(record);
        if (state.alarmed || state.failed || state.unknown) continue;
        const auto has_stumbled = [&](const Scope& scope) {
            return progress_of(scope, state.partition) != nullptr && scope.state->met_damage;
        };
        if (!evidence.is_kept(record) && std::ranges::any_of(scopes, has_stumbled)) continue;
        if (!counted.mark(evidence.history.origin(record))) continue;
        evidence.add(results, Check::lost_silent, "",
                     {.records = {record}, .partition = state.partition, .event = state.sent});
    }
    for (const Check source : {Check::lost_acked, Check::lost_delivery, Check::lost_effect})
        for (const CheckResult::Gap& gap : results[check_name(source)].gaps)
            if (gap.why == CheckResult::Gap::Why::unreadable_partition)
                results[check_name(Check::lost_silent)].gaps.insert(gap);
}

}  // namespace

void judge_loss(const Evidence& evidence, const std::vector<Scope>& scopes, CheckResults& results) {
    Lost lost;
    judge_acked(evidence, results, lost);
    judge_unheard(evidence, results);
    auto invisible = never_visible(evidence, lost);
    for (const Scope& scope : scopes) {
        ConsumerLosses losses(evidence, scope, results, lost);
        for (const PartitionIndex partition : scope.partitions)
            losses.judge(partition, invisible[partition]);
    }
    note_unassigned(evidence, scopes, results);
    judge_silent(evidence, scopes, lost, results);
}

}  // namespace brokerscope::sim
