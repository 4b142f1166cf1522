// When a transaction may be torn, hang or be read too early, and what that allows for its records.
// See allowances.h.

#include "core/protocol/coordinator_partition.h"
#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"

#include <algorithm>
#include <array>
#include <set>

namespace brokerscope::sim {

namespace {

/// The transactions in which a record was written to one of these partitions.
std::set<TransactionIndex> transactions_of(const RunRecord& run, RecordSlot record,
                                           std::set<PartitionIndex> partitions) {
    std::set<TransactionIndex> found;
    partitions.insert(run.history.state(record).partition);
    for (const PartitionIndex partition : partitions) {
        if (partition >= run.history.partitions().size()) continue;
        for (const RunRecord::Write& write : run.writes_of(record, partition))
            if (const auto batch =
                    run.history.batch_at(partition, write.batch->base_offset, write.batch->content))
                found.insert(run.history.batches()[*batch].transaction);
    }
    found.erase(no_transaction);
    return found;
}

bool writes_to(const scenario::Client& client, std::string_view topic) {
    return client.consumer && (client.consumer->process.emit == topic ||
                               client.consumer->process.dead_letter == topic);
}

/// Does the topic have records of a transaction that is not known to be committed?
bool has_uncommitted(const RunRecord& run, std::string_view topic) {
    return std::ranges::any_of(run.history.batches(), [&](const BatchState& batch) {
        return batch.transaction != no_transaction && batch.attempts > 0 &&
               !run.history.transactions().all()[batch.transaction].is_committed &&
               run.topic_of(batch.partition) == topic;
    });
}

/// Was the record gone when the group came back for it, so that auto.offset.reset moved past it?
bool was_passed_over(const RunRecord& run, const GroupTerms& group, PartitionIndex partition,
                     const Witness& witness) {
    const std::array policies{run.name_of("earliest"), run.name_of("latest")};
    return !witness.offsets.empty() &&
           std::ranges::any_of(run.resets_of(group, partition), [&](const PositionReset& reset) {
               // A fenced member can still poll it from its buffer after the reset.
               const bool is_behind =
                   reset.event > witness.event ||
                   (reset.from >= core::Offset{0} && reset.from <= witness.offsets.front());
               return is_behind && reset.policy != trace::Name{} &&
                      std::ranges::count(policies, reset.policy) > 0 &&
                      reset.to > witness.offsets.front();
           });
}

/// A batch that fails during a commit does not bump the epoch
/// (TransactionManager.maybeTransitionToErrorState). The leader can then take a later batch for a
/// retry, and acknowledge it without writing it.
Allowance taken_for_retry(const RunRecord& run, const Terms& terms, RecordSlot record,
                          PartitionIndex partition) {
    if (run.incidents.sequences_reused.empty() || !record || partition == core::FlatMap::none)
        return {};
    const trace::Name client = run.history.clients()[record.client].name;
    const ProducerTerms* producer = terms.producer(run.names.text(client));
    const auto reused =
        run.incidents.sequences_reused.find({client, run.history.partitions()[partition]});
    if (producer == nullptr || producer->ignores_late_requests != because::old_transactions ||
        reused == run.incidents.sequences_reused.end())
        return {};
    const RecordState& state = run.history.state(record);
    const auto next = std::ranges::upper_bound(reused->second, state.sent);
    if (next == reused->second.end() || *next > state.acked ||
        !run.writes_of(record, partition).empty())
        return {};
    return {because::sequences_reused, producer->name};
}

}  // namespace

trace::Partition Allowances::state_partition(const Transaction& transaction) const {
    const auto count = static_cast<std::int32_t>(
        number_or(run_.scenario.cluster.config, "transaction.state.log.num.partitions", 50));
    return {run_.name_of(core::transaction_state_topic),
            core::coordinator_partition(run_.names.text(transaction.as.transactional_id), count)};
}

/// A coordinator that lost part of its log can mistake any later transaction too.
Allowance Allowances::logs_damaged(const Transaction& transaction, trace::EventId until) const {
    if (Allowance lost = run_.rewritten(state_partition(transaction), std::nullopt, until))
        return lost;
    std::set<trace::Partition> logs;
    for (const BatchIndex batch : transaction.batches)
        logs.insert(name_of(run_.history.batches()[batch].partition));
    for (const trace::TxnOffsetSent& sent : transaction.offsets)
        logs.insert(run_.offsets_partition({.name = std::string(run_.names.text(sent.group))}));
    for (const trace::Partition log : logs) {
        if (Allowance deleted = run_.found().find(
                IncidentKind::topic_deleted,
                {.partition = log, .who = std::array{transaction.client}, .before = until}))
            return deleted;
        if (Allowance lost = run_.rewritten(log, std::nullopt, until, transaction.begun))
            return lost;
    }
    return {};
}

Allowance Allowances::late_request(const Transaction& transaction, trace::EventId until) const {
    const TransactionHistory& history = run_.history.transactions();
    const std::string client(run_.names.text(transaction.client));
    const trace::EventId marked =
        std::min(until, history.last_marker_of(transaction.as.producer_id));
    for (const auto& [sender, sent] : history.marker_senders())
        if (sent < marked && run_.scenario.is_real(run_.names.text(sender)))
            return {because::aborted_by_hand, std::string(run_.names.text(sender))};
    if (!history.used_old_protocol(transaction.client)) {
        const bool is_late = transaction.begun < until &&
                             history.has_marker_of_same_epoch(transaction) &&
                             !run_.scenario.cluster.fixes.has(core::Fix::kip_1228);
        return is_late ? Allowance{because::late_marker, client} : Allowance{};
    }
    const auto coordinators = run_.incidents.leaderships.find(state_partition(transaction));
    const bool has_late_request =
        history.first_unanswered(transaction.client) < std::min(transaction.ended, until) ||
        (coordinators != run_.incidents.leaderships.end() &&
         std::ranges::any_of(
             coordinators->second,
             [&](const Leadership& one) { return history.first_unanswered(one.node) < marked; }));
    return has_late_request ? Allowance{because::old_transactions, client} : Allowance{};
}

/// Why Kafka does not guarantee that this very transaction is atomic.
Allowance Allowances::broken(TransactionIndex index, trace::EventId until) const {
    until = run_.next_incident(until);
    const auto [known, is_new] = broken_.try_emplace({index, until});
    if (!is_new) return known->second;
    const Transaction& transaction = run_.history.transactions().all()[index];
    const ProducerTerms* producer = terms_.producer(run_.names.text(transaction.client));
    if (producer != nullptr && !producer->has_transaction_fixes.empty())
        return known->second = {producer->has_transaction_fixes, producer->name};
    known->second = logs_damaged(transaction, until);
    if (!known->second) known->second = late_request(transaction, until);
    return known->second;
}

Allowance Allowances::any_broken(trace::Name client, trace::EventId until) const {
    until = run_.next_incident(until);
    const auto [known, is_new] = any_broken_.try_emplace({client, until});
    const std::vector<Transaction>& all = run_.history.transactions().all();
    for (TransactionIndex index = 0; is_new && index < all.size() && !known->second; ++index)
        if (all[index].client == client) known->second = broken(index, until);
    return known->second;
}

Allowance Allowances::hanging(const Case& one) const {
    if (one.witness.transaction == no_transaction) return run_.unfinished({}, {});
    const Transaction& transaction = run_.history.transactions().all()[one.witness.transaction];
    const ProducerTerms* producer = terms_.producer(run_.names.text(transaction.client));
    if (producer != nullptr && !producer->ends_transactions.empty())
        return {producer->ends_transactions, producer->name};
    if (Allowance lost = logs_damaged(transaction, one.until)) return lost;
    // The coordinator can still be busy with an earlier transaction, in any partition.
    std::vector<trace::Partition> needed;
    if (one.witness.partition != core::FlatMap::none &&
        !run_.history.transactions().states().unfinished().contains(
            transaction.as.transactional_id))
        needed = {name_of(one.partition), state_partition(transaction)};
    return run_.unfinished(std::array{transaction.client}, needed);
}

/// Why a group that processes each input record once had this record as its input twice, or read
/// past its committed offset again.
Allowance Allowances::read_twice(const GroupTerms& group, const Case& one, int depth) const {
    const RecordSlot record = run_.history.origin(one.record);
    const Witness witness{.records = {record}, .consumer = group.name};
    for (PartitionIndex partition = 0; partition < run_.history.partitions().size(); ++partition) {
        const std::string_view topic = run_.topic_of(partition);
        if (!group.topics.contains(topic)) continue;
        const Case input{.witness = witness,
                         .group = &group,
                         .record = record,
                         .producer = producer_of(record),
                         .partition = partition,
                         .until = one.until};
        if (!group.reads_committed.empty() && has_uncommitted(run_, topic))
            return {group.reads_committed, group.name};
        if (Allowance reset = run_.hit_group(IncidentKind::reset_back, group, partition, one.until))
            return reset;
        if (Allowance deleted = topic_deleted(input)) return deleted;
        if (Allowance lost = run_.offsets_lost(group, partition, one.until)) return lost;
        if (Allowance back =
                run_.hit_group(IncidentKind::former_leader, group, partition, one.until))
            return back;
        if (Allowance lost = run_.rewritten(name_of(partition), std::nullopt, one.until))
            return lost;
        if (Allowance torn = by_transactions_of_record(Check::dup_log, input)) return torn;
        const std::size_t writes = run_.writes_of(record, partition).size();
        if (writes > 1 || (writes == 1 && run_.history.state(record).sends > 1))
            if (Allowance twice = written_twice(input)) return twice;
        if (Allowance twice = emitted_twice(topic, one, depth + 1)) return twice;
    }
    return {};
}

/// Why processors may have written the result for one record to this topic twice.
Allowance Allowances::emitted_twice(std::string_view topic, const Case& one, int depth) const {
    int groups = 0;
    for (const auto& [name, group] : terms_.groups()) {
        const auto writes = [&](const scenario::Client* member) {
            return writes_to(*member, topic);
        };
        if (std::ranges::none_of(group.members, writes)) continue;
        if (!group.emits) return {because::dead_letters, name};
        if (!group.loops_once.empty()) return {group.loops_once, name};
        if (++groups > 1 || std::cmp_greater(depth, terms_.groups().size()))
            return {because::emits_again, name};
        for (const trace::Name node : nodes_of(group))
            if (Allowance torn = any_broken(node, one.until)) return torn;
        if (Allowance twice = read_twice(group, one, depth)) return twice;
    }
    return {};
}

Allowance Allowances::loop_broken(const GroupTerms& group, const Case& one) const {
    if (!group.emits) return {};
    if (!group.reads_committed.empty() && one.record && !one.is_hypothetical)
        for (const TransactionIndex index : transactions_of(run_, one.record, {one.partition}))
            if (!run_.history.transactions().all()[index].is_committed &&
                has_uncommitted(run_, run_.topic_of(one.partition)))
                return {group.reads_committed, group.name};
    const std::vector<trace::Name> nodes = nodes_of(group);
    const bool has_aborted =
        std::ranges::any_of(run_.history.transactions().all(), [&](const Transaction& own) {
            return !own.is_committed && std::ranges::count(nodes, own.client) > 0;
        });
    for (const Obstacle obstacle : {group.loops_once, group.commits_done, group.retries_failures})
        if (!obstacle.empty() &&
            (obstacle != because::no_rewind || has_aborted || one.is_hypothetical))
            return {obstacle, group.name};
    if (!group.reads_committed.empty() && has_uncommitted(run_, run_.topic_of(one.partition)))
        return {group.reads_committed, group.name};
    for (const IncidentKind kind : {IncidentKind::reset_back, IncidentKind::reset_forward})
        if (Allowance reset = run_.hit_group(kind, group, one.partition, one.until)) return reset;
    for (const trace::Name node : nodes)
        if (Allowance torn = any_broken(node, one.until)) return torn;
    if (Allowance torn = by_transactions_of_record(Check::dup_log, one)) return torn;
    // A deletion also removes the offsets of a transaction that is still open.
    if (Allowance deleted = run_.deleted(one.partition, nodes, one.until)) return deleted;
    if (was_passed_over(run_, group, one.partition, one.witness))
        return {because::deleted_before_read, group.name};
    if (Allowance lost = run_.offsets_lost(group, one.partition, one.until)) return lost;
    if (Allowance back =
            run_.hit_group(IncidentKind::former_leader, group, one.partition, one.until))
        return back;
    if (Allowance lost = run_.rewritten(name_of(one.partition), std::nullopt, one.until))
        return lost;
    return one.until == trace::no_event ? run_.unfinished(nodes, {}) : Allowance{};
}

/// Why a processor did not get the input of an aborted result again.
Allowance Allowances::input_gone(const Case& one) const {
    const scenario::Client* client = run_.scenario.client(one.producer->name);
    const GroupTerms* group =
        client != nullptr && client->consumer ? terms_.group(client->consumer->group()) : nullptr;
    if (group == nullptr) return {};
    // An input that was fetched before its topic was deleted has no known record.
    for (PartitionIndex read = 0; read < run_.history.partitions().size(); ++read)
        if (group->topics.contains(run_.topic_of(read)))
            if (Allowance deleted = run_.deleted(read, nodes_of(*group), trace::no_event))
                return deleted;
    const RecordSlot input = run_.history.origin(one.record);
    const PartitionIndex partition = run_.history.state(input).partition;
    if (partition >= run_.history.partitions().size()) return {};
    for (const RunRecord::Write& write : run_.writes_of(input, partition)) {
        const Witness witness{.records = {input},
                              .partition = partition,
                              .offsets = {write.offset},
                              .event = one.witness.event,
                              .consumer = group->name};
        if (Allowance broken = loop_broken(*group, {.witness = witness,
                                                    .group = group,
                                                    .record = input,
                                                    .producer = producer_of(input),
                                                    .partition = partition}))
            return broken;
    }
    return {};
}

Allowance Allowances::by_transactions(Check check, const Case& one) const {
    if (check == Check::write_cycle) return {because::not_isolated};
    if (check == Check::hung_txn) return hanging(one);
    if (check == Check::eos_loop)
        return one.group == nullptr ? Allowance{} : loop_broken(*one.group, one);
    if (check == Check::read_cycle)
        if (Allowance dirty = terms_.obstacle(Check::dirty_read, "", Terms::Of::clients))
            return dirty;
    if (one.is_hypothetical)
        return any_broken(run_.history.clients()[one.record.client].name, one.until);
    if (one.group != nullptr && !one.group->reads_committed.empty())
        return {one.group->reads_committed, one.group->name};
    if (check == Check::dirty_read)
        return logs_damaged(run_.history.transactions().all()[one.witness.transaction], one.until);
    for (const RecordSlot record : one.witness.records)
        if (Allowance dropped = taken_for_retry(run_, terms_, record, one.partition))
            return dropped;
    return broken(one.witness.transaction, one.until);
}

/// For the checks about records: what their own transactions explain.
Allowance Allowances::by_transactions_of_record(Check check, const Case& one) const {
    const std::vector<Transaction>& all = run_.history.transactions().all();
    if (check == Check::unseen && one.witness.transaction != no_transaction)
        return {because::behind_open_transaction,
                std::string(run_.names.text(all[one.witness.transaction].client))};
    if (check == Check::lost_acked || check == Check::inconsistent_offset)
        for (const RecordSlot record : one.witness.records)
            if (Allowance dropped = taken_for_retry(run_, terms_, record, one.partition))
                return dropped;
    constexpr std::array checks{Check::lost_acked, Check::lost_delivery, Check::lost_effect,
                                Check::poll_skip,  Check::dup_log,       Check::dup_effect,
                                Check::order_log,  Check::order_key,     Check::order_global};
    if (!one.record || std::ranges::find(checks, check) == checks.end()) return {};
    const bool repeats =
        check == Check::dup_effect || check == Check::order_key || check == Check::order_global;
    const bool reads_aborted =
        repeats && one.group != nullptr && !one.group->reads_committed.empty();
    // That the consumer reads aborted records says more than that a transaction was exposed.
    Allowance torn;
    for (const RecordSlot record : one.witness.records)
        for (const TransactionIndex index :
             record ? transactions_of(run_, record, {one.partition, one.witness.earlier_partition})
                    : std::set<TransactionIndex>{}) {
            if (reads_aborted && !all[index].is_committed)
                return {one.group->reads_committed, one.group->name};
            if (!torn) torn = broken(index, one.until);
        }
    if (one.group == nullptr) return torn;
    // A record that a processor emitted stands for its origin here, and a skip for many records.
    const std::string_view topic = run_.topic_of(one.partition);
    for (const scenario::Client& client : run_.scenario.clients) {
        const ProducerTerms* producer = terms_.producer(client.id);
        if (producer == nullptr || !producer->is_transactional) continue;
        const bool is_source =
            (producer->emits || check == Check::poll_skip) && producer->topics.contains(topic);
        if (is_source && reads_aborted && has_uncommitted(run_, topic))
            return {one.group->reads_committed, one.group->name};
        if (!torn && (is_source || std::ranges::count(one.group->members, &client) > 0))
            torn = any_broken(run_.name_of(client.id), one.until);
    }
    return torn;
}

}  // namespace brokerscope::sim
