#include "sim/judge/account/deciding_events.h"

#include <ranges>

namespace brokerscope::sim {

namespace {

void note_batch(const BatchState& batch, trace::EventId event,
                std::map<RecordSlot, trace::EventId>& events) {
    for (const RecordRun& run : batch.records.runs())
        for (RecordSlot record{batch.client, run.first}; record.n < run.first + run.count;
             ++record.n)
            events[record] = event;
}

trace::EventId event_in(const std::map<RecordSlot, trace::EventId>& events, RecordSlot record) {
    const auto found = events.find(record);
    return found == events.end() ? trace::no_event : found->second;
}

/// The later one, unless one of them never happened.
trace::EventId later_of(trace::EventId one, trace::EventId other) {
    return std::max(one, other) == trace::no_event ? std::min(one, other) : std::max(one, other);
}

bool commits_epochs(const scenario::Scenario& scenario, std::string_view node) {
    const auto client = std::ranges::find(scenario.clients, node, &scenario::Client::id);
    if (client == scenario.clients.end()) return false;
    const std::optional<scenario::ConsumerSpec>& consumer = client->consumer;
    if (!consumer) return false;
    const scenario::Commit& commit = consumer->process.commit;
    return commit.has_epoch || commit.when == scenario::Commit::When::automatic;
}

}  // namespace

DecidingEvents::DecidingEvents(const Listing& listing)
    : listing_(listing),
      run_(listing.run),
      history_(listing.run.history),
      evidence_(listing.sections.evidence) {
    note_failures();
    note_skips();
    note_removals();
    for (const auto& [kind, tally] : listing.checks.at(check_name(Check::dup_log)).kinds)
        for (const CheckResult::Case& one : tally.cases) {
            trace::EventId& first =
                duplicates_.try_emplace(history_.origin(one.record), trace::no_event).first->second;
            first = std::min(first, written(kind.partition, one));
        }
}

void DecidingEvents::note_failures() {
    for (const FailedSendRange& some : history_.failures())
        for (RecordSlot record = some.first; record.n < some.first.n + some.count; ++record.n)
            failures_[record] = std::max(some.event, history_.state(record).sent);
    for (const auto& [batch, event] : history_.unwritten_requests())
        note_batch(history_.batches()[batch], event, dropped_requests_);
    const std::vector<Transaction>& transactions = history_.transactions().all();
    for (const TransactionFates::Part& part : evidence_.fates().parts())
        if (part.batch != core::FlatMap::none && part.fate() == TransactionFates::Fate::aborted)
            note_batch(history_.batches()[part.batch],
                       std::min(part.marker->event, transactions[part.transaction].ended), aborts_);
    for (const Transaction& transaction : transactions)
        if (!transaction.is_committed && transaction.ended != trace::no_event)
            for (const BatchIndex batch : transaction.batches)
                note_batch(history_.batches()[batch], transaction.ended, aborts_);
}

void DecidingEvents::note_skips() {
    for (const Check check : {Check::lost_effect, Check::lost_delivery})
        for (const auto& [kind, tally] : listing_.checks.at(check_name(check)).kinds)
            for (const CheckResult::Case& one : tally.cases)
                skips_.try_emplace({kind.consumer, kind.scope, history_.origin(one.record)},
                                   Skip{kind.partition, &one});
}

void DecidingEvents::note_removals() {
    for (PartitionIndex partition = 0; partition < history_.partitions().size(); ++partition)
        evidence_.for_each_let_go(partition, [&](const LogEntry& entry) {
            if (entry.record) expirations_.try_emplace(entry.record, entry.event);
        });
}

DecidingEvents::Place DecidingEvents::place_of(RecordSlot record) const {
    if (const Copies& copies = evidence_.occurrences(record); copies.count > 0)
        return {copies.first_partition, copies.first};
    const PartitionIndex partition = history_.state(record).partition;
    const std::vector<RunRecord::Write> writes = run_.writes_of(record, partition);
    return {partition, writes.empty() ? core::Offset{-1} : writes.back().offset};
}

const LeaderWrite* DecidingEvents::write_at(RecordSlot record, Place place) const {
    const LeaderWrite* last = nullptr;
    for (const RunRecord::Write& write : run_.writes_of(record, place.partition))
        if (write.offset == place.offset) last = write.batch;
    return last;
}

trace::EventId DecidingEvents::readable(RecordSlot record) const {
    const RecordState& state = history_.state(record);
    if (state.acked != trace::no_event && state.sends == 1) return state.acked;
    const LeaderWrite* write = state.batched ? write_at(record, place_of(record)) : nullptr;
    return write != nullptr ? write->event : std::min(state.acked, state.sent);
}

trace::EventId DecidingEvents::written(PartitionIndex partition,
                                       const CheckResult::Case& one) const {
    const LeaderWrite* write = write_at(one.record, {partition, one.offset});
    // In a transaction, `completed` is the marker that committed it.
    return write == nullptr ? one.event : later_of(write->event, one.completed);
}

trace::EventId DecidingEvents::written_again(RecordSlot record) const {
    return event_in(duplicates_, history_.origin(record));
}

trace::EventId DecidingEvents::process_ended(trace::Name node, trace::EventId since) const {
    const ProcessEnd* end = run_.end_after(node, since);
    return end == nullptr ? trace::no_event : end->event;
}

trace::EventId DecidingEvents::withdrawn(RecordSlot record) const {
    const RecordSlot origin = history_.origin(record);
    if (const auto abort = std::min(event_in(aborts_, record), event_in(aborts_, origin));
        abort != trace::no_event)
        return abort;
    const RecordState& state = history_.state(origin);
    const trace::Name client = history_.clients()[origin.client].name;
    const auto row =
        history_.own_rows().find({client, history_.partitions()[state.partition].topic, origin.n});
    return row != history_.own_rows().end() ? row->second.undone
                                            : process_ended(client, state.sent);
}

trace::EventId DecidingEvents::lost(RecordSlot record) const {
    const RecordState& state = history_.state(record);
    if (aborts_.contains(record)) return state.acked;
    const trace::Partition partition = history_.partitions()[state.partition];
    const std::vector<RunRecord::Write> writes = run_.writes_of(record, state.partition);
    trace::EventId since = state.acked;
    if (!writes.empty()) {
        const LeaderWrite& last = *writes.back().batch;
        since = last.event;
        // No consumer ever reads what a leader writes after its successor has started.
        const auto leaders = run_.incidents.leaderships.find(partition);
        if (leaders != run_.incidents.leaderships.end() &&
            std::ranges::any_of(leaders->second, [&](const Leadership& one) {
                return one.epoch > last.epoch && one.from < last.event;
            }))
            return std::max(state.acked, last.event);
    } else if (dropped_requests_.contains(record)) {
        return std::max(state.acked, event_in(dropped_requests_, record));
    } else if (evidence_.is_ongoing()) {
        return trace::no_event;  // with acks=0, it counts as acknowledged while it is in flight
    }
    const auto starts = run_.incidents.leader_starts.find(partition);
    if (starts == run_.incidents.leader_starts.end()) return trace::no_event;
    const auto later = std::ranges::subrange(
        std::ranges::upper_bound(starts->second, since, {}, &LeaderStart::event),
        starts->second.end());
    // A leader whose log is long enough can still have other records at that offset.
    auto lacking = std::ranges::find_if(later, [&](const LeaderStart& one) {
        return writes.empty() || one.log_end <= writes.back().offset;
    });
    if (lacking == later.end()) lacking = later.begin();
    return lacking == later.end() ? trace::no_event : std::max(state.acked, lacking->event);
}

trace::EventId DecidingEvents::failed(RecordSlot record) const {
    const trace::EventId told = later_of(event_in(failures_, record), event_in(aborts_, record));
    if (told != trace::no_event) return told;
    return process_ended(history_.clients()[record.client].name, history_.state(record).sent);
}

trace::EventId DecidingEvents::removed(RecordSlot record, RecordEnd end) const {
    const Place place = place_of(record);
    if (end == RecordEnd::expired) return event_in(expirations_, record);
    if (end == RecordEnd::compacted) return history_.compacted_at(place.partition, place.offset);
    return std::max(history_.deleted_at(place.partition), history_.state(record).sent);
}

/// A reader is past an offset that a new leader has reused. It may still learn of the truncation
/// and come back, until it polls a later record or resumes at a position that the log has. A
/// committed offset with a leader epoch is validated first (KIP-320), so it proves nothing yet.
trace::EventId DecidingEvents::passed_after(const Scope& scope, Skip skip,
                                            trace::EventId written) const {
    const ScopeState::PartitionProgress& progress = scope.state->partitions.at(skip.partition);
    const auto later = std::ranges::upper_bound(progress.polled, written, {}, &Reading::event);
    if (later != progress.polled.end() && later->offset > skip.found->offset) return later->event;
    if (progress.resets.empty()) return trace::no_event;
    const PositionReset& last = progress.resets.back();
    const Reading& tail = evidence_.written(skip.partition).back();
    const bool has_resumed =
        (progress.polled.empty() || progress.polled.back().event < last.event) &&
        evidence_.names.text(last.policy) == "committed" &&
        !commits_epochs(run_.scenario, evidence_.names.text(last.node));
    const bool is_in_range = last.to <= tail.offset + tail.count;
    return has_resumed && is_in_range && last.to > skip.found->offset
               ? std::max(written, last.event)
               : trace::no_event;
}

/// A share group does not come back to an offset that it has finished. But a new leader loads the
/// group's state only for its first fetch, and that state may have lost its latest part too.
bool DecidingEvents::has_share_state(const ScopeState::PartitionProgress& progress, Skip skip,
                                     trace::EventId written) const {
    const auto starts = run_.incidents.leader_starts.find(history_.partitions()[skip.partition]);
    if (starts == run_.incidents.leader_starts.end()) return true;
    const auto next = std::ranges::upper_bound(starts->second, written, {}, &LeaderStart::event);
    return next == starts->second.begin() || progress.share.moves.empty() ||
           progress.share.moves.back().event > std::prev(next)->event;
}

/// During a rebalance, the old owner of a partition can still hold what the new owner has polled.
trace::EventId DecidingEvents::dropped_by_all(const ScopeState::PartitionProgress& progress,
                                              core::Offset offset, trace::EventId written,
                                              trace::EventId last_poll) const {
    trace::EventId latest = written;
    for (auto poll = std::ranges::lower_bound(progress.polled, written, {}, &Reading::event);
         poll != progress.polled.end() && poll->event <= last_poll; ++poll) {
        if (offset < poll->offset || offset >= poll->offset + poll->count) continue;
        trace::EventId dropped = process_ended(poll->node, poll->event);
        // After a failed commit, an application seeks back and drops the rest of its poll.
        for (const PositionReset& reset : progress.resets)
            if (reset.node == poll->node && reset.event > poll->event &&
                evidence_.names.text(reset.policy) == "seek")
                dropped = std::min(dropped, reset.event);
        latest = std::max(latest, dropped);
    }
    return latest;
}

DecidingEvents::Decision DecidingEvents::skipped(const Scope& scope, RecordEnd end,
                                                 Skip skip) const {
    const core::Offset offset = skip.found->offset;
    Decision decision{skip.found->completed, scope.rule.nodes.front(), true};
    const LeaderWrite* write = write_at(skip.found->record, {skip.partition, offset});
    const trace::EventId written = write != nullptr ? write->event : trace::EventId{0};
    const auto progress = scope.state->partitions.find(skip.partition);
    if (progress == scope.state->partitions.end()) return decision;
    // Before its write, the offset held another record.
    const auto [node, poll] = scope.polled.last_poll(skip.partition, offset);
    if (poll == trace::no_event || poll < written) {
        for (const PositionReset& reset : progress->second.resets) {
            if (reset.from > offset || reset.to <= offset || reset.event < written) continue;
            // A share group's position is moved by a broker.
            if (!scope.rule.is_share) decision.node = reset.node;
            decision.event = std::min(decision.event, reset.event);
            break;
        }
        if (evidence_.is_ongoing() && !scope.rule.is_share)
            decision.event = passed_after(scope, skip, written);
        else if (evidence_.is_ongoing() && !has_share_state(progress->second, skip, written))
            decision.event = trace::no_event;
        else if (decision.event < written)
            decision.event = written;
        return decision;
    }
    decision.node = node;
    const auto failure =
        run_.incidents.first_failures.find({node, history_.partitions()[skip.partition], offset});
    const bool is_given_up = end == RecordEnd::dead_lettered || end == RecordEnd::rejected ||
                             progress->second.given_up.contains(offset);
    if (is_given_up && failure != run_.incidents.first_failures.end())
        decision.event = std::max(failure->second, poll);
    if (is_given_up || end == RecordEnd::archived) return decision;
    // It is not lost while a process still has it, whatever was committed.
    trace::EventId let_go = process_ended(node, poll);
    if (evidence_.is_ongoing()) {
        let_go = dropped_by_all(progress->second, offset, written, poll);
        if (let_go == trace::no_event) return {};
    }
    decision.event = later_of(decision.event, let_go);
    return decision;
}

DecidingEvents::Decision DecidingEvents::undelivered(RecordSlot record, RecordEnd end,
                                                     const ReaderEnds* worker) const {
    switch (class_of(end)) {
        case RecordClass::waiting: return {};
        case RecordClass::unknown: return {event_in(failures_, record)};
        case RecordClass::failed:
        case RecordClass::aborted:
        case RecordClass::dropped: return {failed(record)};
        case RecordClass::lost: return {lost(record)};
        default: break;
    }
    if (worker != nullptr) {
        const Scope& scope = worker->scope();
        const std::string name = scope.rule.processes ? scope.effect_name() : scope.name;
        const auto skip = skips_.find({scope.name, name, history_.origin(record)});
        if (skip != skips_.end()) {
            // Until its send has ended, a retry can write another copy, which may be processed.
            const bool may_be_retried = evidence_.is_ongoing() &&
                                        history_.state(record).acked == trace::no_event &&
                                        failed(record) == trace::no_event;
            return may_be_retried ? Decision{} : skipped(scope, end, skip->second);
        }
    }
    if (class_of(end) == RecordClass::removed) return {removed(record, end)};
    return {};
}

trace::EventId DecidingEvents::of_row(RecordId record, std::string_view topic,
                                      RecordEnd end) const {
    const auto row =
        history_.own_rows().find({record.client, run_.name_of(topic), record.number.value});
    if (row == history_.own_rows().end() || class_of(end) == RecordClass::waiting)
        return trace::no_event;
    return end == RecordEnd::aborted ? row->second.undone
                                     : process_ended(record.client, row->second.written);
}

}  // namespace brokerscope::sim
