// Atomicity and isolation: torn-txn, txn-lost, hung-txn, aborted-read, dirty-read.

#include "sim/judge/check/evidence.h"

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::sim {

Witness witness_of(const ClientHistory& history, TransactionIndex index) {
    const Transaction& transaction = history.transactions().all()[index];
    Witness witness{.event = std::min(transaction.ended, transaction.commit_asked),
                    .producer = transaction.client,
                    .transaction = index};
    if (witness.event == trace::no_event) witness.event = transaction.begun;
    if (!transaction.batches.empty())
        witness.records = {history.record_in(transaction.batches.front(), 0)};
    return witness;
}

namespace {

using Fate = TransactionFates::Fate;
using Part = TransactionFates::Part;

/// What the final logs have of one transaction.
struct Remains {
    const Part* visible = nullptr;
    const Part* aborted = nullptr;
    bool has_open = false;
    bool has_offsets = false;  ///< visible or open
    trace::EventId last_marker{0};
};

void add(const Evidence& evidence, Check check, Witness witness, const Part* part,
         CheckResults& results) {
    if (part != nullptr && part->partition != core::FlatMap::none) {
        witness.records = {evidence.history.record_in(part->batch, 0)};
        witness.partition = part->partition;
        witness.offsets = {part->offset};
    }
    if (part != nullptr && part->marker != nullptr) witness.event = part->marker->event;
    const std::string producer(evidence.names.text(witness.producer));
    evidence.add(results, check, producer, std::move(witness));
}

/// The later of `event` and the moment at which the application learned the outcome, if it did.
trace::EventId with_outcome(const Transaction& transaction, trace::EventId event) {
    return transaction.ended == trace::no_event ? event : std::max(event, transaction.ended);
}

/// The first acknowledged batch of a transaction that no log keeps, or `none`.
BatchIndex missing_batch(const Evidence& evidence, TransactionIndex index,
                         const std::vector<bool>& is_kept, CheckResults& results) {
    const ClientHistory& history = evidence.history;
    const Transaction& transaction = history.transactions().all()[index];
    for (const BatchIndex place : transaction.batches) {
        const BatchState& batch = history.batches()[place];
        if (batch.transaction != index || batch.outcome != BatchOutcome::acknowledged ||
            is_kept[place])
            continue;
        if (!evidence.may_hide_records(batch.partition)) return place;
        evidence.add_gap(results, {Check::torn_txn, Check::txn_lost},
                         std::string(evidence.names.text(transaction.client)), batch.partition);
    }
    return core::FlatMap::none;
}

/// The model of a partition without a leader still has the log from before its disks were lost.
bool is_on_no_disk(const Evidence& evidence, const Part& part) {
    if (part.batch == core::FlatMap::none || part.fate() != Fate::visible ||
        evidence.readable(part.partition))
        return false;
    const RecordSlot record = evidence.history.record_in(part.batch, 0);
    return record && !evidence.is_kept(record) && !evidence.may_be_hidden(record);
}

void judge_atomicity(const Evidence& evidence, CheckResults& results) {
    const ClientHistory& history = evidence.history;
    const std::vector<Transaction>& all = history.transactions().all();
    std::vector<Remains> remains(all.size());
    std::vector<bool> is_kept(history.batches().size());
    for (const Part& part : evidence.fates().parts()) {
        if (is_on_no_disk(evidence, part)) continue;
        Remains& of = remains[part.transaction];
        if (part.fate() == Fate::visible && of.visible == nullptr) of.visible = &part;
        if (part.fate() == Fate::aborted && of.aborted == nullptr) of.aborted = &part;
        if (part.marker != nullptr) of.last_marker = std::max(of.last_marker, part.marker->event);
        of.has_open |= part.fate() == Fate::open;
        if (part.fate() == Fate::aborted) continue;
        if (part.batch == core::FlatMap::none)
            of.has_offsets = true;
        else
            is_kept[part.batch] = true;
    }
    for (TransactionIndex index = 0; index < all.size(); ++index) {
        const Transaction& transaction = all[index];
        const Remains& of = remains[index];
        if (of.visible == nullptr && !transaction.is_committed) continue;
        Witness witness = witness_of(history, index);
        witness.completed = with_outcome(transaction, of.last_marker);
        const bool is_told_aborted =
            transaction.ended != trace::no_event && !transaction.is_committed;
        if (transaction.commit_asked == trace::no_event || is_told_aborted) {
            add(evidence, Check::torn_txn, std::move(witness), of.visible, results);
            continue;
        }
        const BatchIndex missing = missing_batch(evidence, index, is_kept, results);
        if (missing == core::FlatMap::none && (transaction.offsets.empty() || of.has_offsets))
            continue;
        if (missing != core::FlatMap::none) {
            witness.records = {history.record_in(missing, 0)};
            witness.partition = history.batches()[missing].partition;
        }
        if (of.aborted == nullptr) witness.completed = trace::no_event;
        const bool has_rest = of.visible != nullptr || of.has_open;
        add(evidence, has_rest ? Check::torn_txn : Check::txn_lost, std::move(witness), of.aborted,
            results);
    }
}

/// Undecided in a log, or in its coordinator.
void judge_hanging(const Evidence& evidence, CheckResults& results) {
    const TransactionHistory& transactions = evidence.history.transactions();
    std::set<trace::Name> ids;
    std::set<TransactionIndex> counted;
    for (const Part& part : evidence.fates().parts()) {
        // The log of a deleted topic gets no marker, and holds back no consumer.
        if (part.batch != core::FlatMap::none && evidence.history.is_deleted(part.partition))
            continue;
        if (part.fate() != Fate::open || !counted.insert(part.transaction).second) continue;
        ids.insert(transactions.all()[part.transaction].as.transactional_id);
        add(evidence, Check::hung_txn, witness_of(evidence.history, part.transaction), &part,
            results);
    }
    for (auto index = static_cast<TransactionIndex>(transactions.all().size()); index-- > 0;) {
        const trace::Name id = transactions.all()[index].as.transactional_id;
        const auto state = transactions.states().unfinished().find(id);
        if (state == transactions.states().unfinished().end() || !ids.insert(id).second) continue;
        // The producer may have begun others since, which the coordinator never opened.
        TransactionIndex stuck = index;
        for (TransactionIndex earlier = index;
             earlier-- > 0 && transactions.all()[stuck].begun > state->second.event;)
            if (transactions.all()[earlier].as.transactional_id == id) stuck = earlier;
        Witness witness = witness_of(evidence.history, stuck);
        witness.event = state->second.event;
        add(evidence, Check::hung_txn, std::move(witness), nullptr, results);
    }
}

trace::EventId decided_at(const Part& part) {
    return part.marker == nullptr ? trace::no_event : part.marker->event;
}

/// For each partition, by offset: the part up to that offset that was decided last.
using LastDecided = std::map<PartitionIndex, std::map<core::Offset, const Part*>>;

LastDecided last_decided(const TransactionFates& fates) {
    LastDecided found;
    for (const Part& part : fates.parts()) {
        auto& log = found[part.partition];
        if (log.empty() || (part.offset > log.rbegin()->first &&
                            decided_at(part) > decided_at(*log.rbegin()->second)))
            log.emplace(part.offset, &part);
    }
    return found;
}

void judge_poll(const Evidence& evidence, const Scope& scope, PartitionIndex partition,
                const Reading& reading, const std::map<core::Offset, const Part*>& decided,
                CheckResults& results) {
    const ClientHistory& history = evidence.history;
    const auto add = [&](Check check, TransactionIndex transaction, trace::EventId decision) {
        evidence.add(results, check, scope.name,
                     {.records = {history.record_at(partition, reading, reading.offset)},
                      .partition = partition,
                      .offsets = {reading.offset},
                      .event = reading.event,
                      .consumer = scope.name,
                      .transaction = transaction,
                      .completed = std::max(reading.event, decision)},
                     reading.count);
    };
    const Part* own = evidence.fates().part(partition, reading);
    // With read_committed, an earlier transaction holds a record back too.
    const Part* undecided = own;
    if (const auto behind = decided.upper_bound(reading.offset);
        behind != decided.begin() && scope.rule.read_committed.contains(reading.node))
        undecided = std::prev(behind)->second;
    // After a loss, the final log can have a later transaction at an offset that was read before.
    const bool was_sent =
        undecided != nullptr && (undecided->batch == core::FlatMap::none ||
                                 history.batches()[undecided->batch].first_sent < reading.event);
    if (was_sent && decided_at(*undecided) > reading.event)
        add(Check::dirty_read, undecided->transaction, decided_at(*undecided));
    const auto batch = history.batch_at(partition, reading.batch_offset, reading.content);
    const TransactionIndex index = batch ? history.batches()[*batch].transaction : no_transaction;
    if (index == no_transaction) return;
    const Transaction& transaction = history.transactions().all()[index];
    const Fate fate = own == nullptr ? Fate::open : own->fate();
    const bool is_told_aborted = transaction.ended != trace::no_event && !transaction.is_committed;
    if (fate == Fate::aborted || is_told_aborted ||
        (fate == Fate::visible && transaction.commit_asked == trace::no_event))
        add(Check::aborted_read, index,
            own == nullptr ? trace::no_event : with_outcome(transaction, decided_at(*own)));
    else if (fate == Fate::open && !transaction.is_committed)
        results[check_name(Check::aborted_read)].gaps.insert(
            {CheckResult::Gap::Why::open_transaction, scope.name, scope.name, partition});
}

}  // namespace

void judge_transactions(const Evidence& evidence, const std::vector<Scope>& scopes,
                        CheckResults& results) {
    judge_atomicity(evidence, results);
    judge_hanging(evidence, results);
    LastDecided decided = last_decided(evidence.fates());
    for (const Scope& scope : scopes) {
        if (scope.state == nullptr) continue;
        for (const auto& [partition, progress] : scope.state->partitions)
            for (const Reading& reading : progress.polled)
                judge_poll(evidence, scope, partition, reading, decided[partition], results);
    }
}

}  // namespace brokerscope::sim
