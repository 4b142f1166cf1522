// When a record may be lost, skipped or left unread. See allowances.h.

#include "core/protocol/coordinator_partition.h"
#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises_to_programs.h"

#include <algorithm>
#include <array>
#include <set>

namespace brokerscope::sim {

namespace {

/// Did the consumer itself set its position past `offset`, by its reset policy or a seek?
bool started_after(const RunRecord& run, const GroupTerms& group, PartitionIndex partition,
                   core::Offset offset) {
    const trace::Name committed = run.name_of("committed");
    return std::ranges::any_of(run.resets_of(group, partition), [&](const PositionReset& reset) {
        return reset.policy != committed && reset.from <= offset && offset < reset.to;
    });
}

/// When a truncation last moved the consumer back, but not as far as a record of the final log. It
/// asks only once where the logs diverge (SubscriptionState.maybeCompleteValidation).
trace::EventId stopped_short_of(const RunRecord& run, const GroupTerms& group,
                                const Witness& witness, std::optional<core::Offset> offset) {
    trace::EventId last{0};
    if (!offset || witness.partition >= run.history.audit().size()) return last;
    const auto& kept = run.history.audit()[witness.partition].batches;
    if (kept.empty() || witness.event < kept.front().event) return last;
    for (const PositionReset& reset : run.resets_of(group, witness.partition))
        if (reset.policy == run.name_of("truncation") && *offset < reset.to)
            last = std::max(last, reset.event);
    return last;
}

bool reads(const scenario::Client& client, std::string_view topic, std::int32_t partition) {
    if (!client.consumer) return false;
    const scenario::ConsumerSpec& consumer = *client.consumer;
    return std::ranges::find(consumer.subscribe, topic) != consumer.subscribe.end() ||
           std::ranges::any_of(consumer.assign, [&](const core::TopicPartition& one) {
               return one.topic == topic && one.partition == partition;
           });
}

bool crashed_before_result(const RunRecord& run, trace::Name producer, RecordSlot record) {
    const RecordState& state = run.history.state(record);
    const ProcessEnd* end = run.end_after(producer, state.sent);
    return !state.failed && !state.unknown && state.acked == trace::no_event && end != nullptr &&
           end->crashed;
}

bool is_told_to_fail(const RunRecord& run, const GroupTerms& group, RecordSlot record) {
    const scenario::RecordName name{
        std::string(run.names.text(run.history.clients()[record.client].name)), record.n};
    return std::ranges::any_of(group.members, [&](const scenario::Client* member) {
        return member->consumer && std::ranges::count(member->consumer->process.fails, name,
                                                      &scenario::Fails::record) > 0;
    });
}

/// An application keeps retrying send() for a partition that its re-created topic lacks. No event
/// names the topic of a record that never got into a batch, except for its row in an outbox.
Allowance waits_for_deleted_topic(const RunRecord& run, const ProducerTerms& producer,
                                  RecordSlot record) {
    const RecordState& state = run.history.state(record);
    if (state.batched || state.sends < 2) return {};
    for (const auto& topic : producer.topics) {
        const trace::Name name = run.name_of(topic);
        const bool is_deleted = run.incidents.topic_deletions.contains(name);
        if (run.history.own_rows().contains(
                {run.history.clients()[record.client].name, name, record.n}))
            return is_deleted ? Allowance{because::topic_deleted, topic} : Allowance{};
    }
    const bool are_all_deleted =
        !producer.topics.empty() && std::ranges::all_of(producer.topics, [&](const auto& topic) {
            return run.incidents.topic_deletions.contains(run.name_of(topic));
        });
    return are_all_deleted ? Allowance{because::topic_deleted, *producer.topics.begin()}
                           : Allowance{};
}

/// The partitions that a producer's transactions have written to.
std::set<PartitionIndex> partitions_of(const RunRecord& run, trace::Name producer) {
    std::set<PartitionIndex> partitions;
    for (const Transaction& transaction : run.history.transactions().all())
        if (transaction.client == producer)
            for (const BatchIndex batch : transaction.batches)
                partitions.insert(run.history.batches()[batch].partition);
    return partitions;
}

/// If only one of the two coordinators loses a share group's state, Kafka does not recreate it.
Allowance share_state_lost(const RunRecord& run, const GroupTerms& group) {
    const auto count =
        number_or(run.scenario.cluster.config, "share.coordinator.state.topic.num.partitions", 50);
    for (std::int32_t i = 0; i <= count; ++i) {
        const trace::Partition partition =
            i < count ? trace::Partition{run.name_of(core::share_state_topic), i}
                      : run.offsets_partition(group);
        if (run.rewritten(partition, std::nullopt, end_of_run))
            return {because::share_state_lost, group.name};
    }
    return {};
}

}  // namespace

Allowance Allowances::lost_acked(const Case& one) const {
    if (one.producer != nullptr && !one.producer->durable.empty())
        return {one.producer->durable, one.producer->name};
    if (Allowance lost = run_.destroyed(one.record, one.partition, one.until)) return lost;
    return run_.written_to_deleted_log(one.record, one.partition);
}

Allowance Allowances::inconsistent_offset(const Case& one) const {
    for (const RecordSlot record : one.witness.records)
        if (const ProducerTerms* producer = producer_of(record))
            if (!producer->durable.empty()) return {producer->durable, producer->name};
    for (const RecordSlot record : one.witness.records)
        if (Allowance deleted = run_.written_to_deleted_log(record, one.partition)) return deleted;
    return run_.rewritten(name_of(one.partition), one.offset(), one.until);
}

/// A record that its producer had not gotten into a log when the run ended.
Allowance Allowances::unsent(trace::Name producer, const Case& one) const {
    if (one.producer != nullptr && !one.producer->sends_promptly.empty())
        return {one.producer->sends_promptly, one.producer->name};
    std::vector<trace::Partition> needed;
    if (one.partition != core::FlatMap::none) {
        if (Allowance deleted = topic_deleted(one)) return deleted;
        needed.push_back(name_of(one.partition));
        // A transaction can neither begin nor end unless its coordinator can store that.
        const auto& transactions = run_.history.transactions().all();
        const auto own = std::ranges::find(transactions, producer, &Transaction::client);
        if (own != transactions.end()) needed.push_back(state_partition(*own));
        // Nor while the coordinator cannot write the markers of an earlier one.
        if (own != transactions.end() &&
            run_.history.transactions().states().unfinished().contains(own->as.transactional_id)) {
            if (Allowance lost = run_.rewritten(needed.back(), std::nullopt, trace::no_event))
                return lost;
            for (const PartitionIndex partition : partitions_of(run_, producer))
                needed.push_back(name_of(partition));
        }
    }
    return run_.unfinished(std::array{producer}, needed);
}

Allowance Allowances::lost_unheard(const Case& one) const {
    if (one.producer == nullptr) return {};
    const ProducerTerms& producer = *one.producer;
    if (!producer.handles_failures.empty()) {
        const bool crashed = !one.is_hypothetical && !producer.is_real &&
                             crashed_before_result(run_, run_.name_of(producer.name), one.record);
        return {crashed ? because::crash_loses_buffer : producer.handles_failures, producer.name};
    }
    trace::EventId sent{0};
    if (!one.is_hypothetical) {
        const RecordState& state = run_.history.state(one.record);
        // An application that has seen the failure, and does not resend, must have reported it.
        if ((state.failed || state.unknown) && state.sends == 1 &&
            producer.resends_in_order.empty() && !producer.is_transactional)
            return {};
        sent = state.sent;
    }
    const trace::Name node = run_.name_of(producer.name);
    for (const ProcessEnd* end = run_.end_after(node, sent); end != nullptr;
         end = one.is_hypothetical || run_.history.state(one.record).sends > 1
                   ? run_.end_after(node, end->event)
                   : nullptr)
        // A shutdown flushes the producer, but does not wait for a direct call.
        if (end->crashed || (!one.is_hypothetical && run_.history.state(one.record).called))
            return {because::crash_loses_buffer, producer.name};
    if (!one.is_hypothetical && producer.emits && producer.is_transactional)
        if (Allowance gone = input_gone(one)) return gone;
    if (!one.is_hypothetical)
        if (Allowance deleted = waits_for_deleted_topic(run_, producer, one.record)) return deleted;
    // A consumer retries its output for as long as it is rejected.
    if (!one.is_hypothetical && run_.history.origin(one.record) != one.record &&
        run_.history.state(one.record).failed && run_.history.state(one.record).sends > 1)
        return {because::record_rejected, producer.name};
    return unsent(node, one);
}

/// A record that the group's position passed without polling it.
Allowance Allowances::skipped(const GroupTerms& group, const Case& one) const {
    const trace::Partition partition = name_of(one.partition);
    if (one.witness.removed == Witness::Removed::by_retention)
        return {because::deleted_before_read, run_.partition_name(partition)};
    if (one.witness.removed == Witness::Removed::by_compaction)
        return {because::tombstones_expire, std::string(run_.topic_of(one.partition))};
    const std::optional<core::Offset> offset = one.offset();
    if (const ShareDeliveries* share =
            run_.history.share_deliveries(run_.name_of(group.name), one.partition)) {
        if (offset ? share->is_archived_at_limit(*offset) : !share->last_attempts.empty())
            return {because::delivery_limit_reached, group.name};
        // A reset cannot skip a record that a member had already finished.
        const bool was_finished =
            offset && (share->accepted.contains(*offset) || share->archived.contains(*offset));
        if (offset.value_or(core::Offset{0}) < share->reset_to && !was_finished)
            return {because::offsets_reset_forward, group.name};
    }
    if (group.polls_in_order == because::real_client_seeks)
        return {why_skipped(run_, group, one.partition, offset), group.name};
    if (!group.starts_at_earliest.empty() &&
        (!offset || started_after(run_, group, one.partition, *offset)))
        return {group.starts_at_earliest, group.name};
    if (Allowance reset = run_.hit_group(IncidentKind::reset_forward, group, one.partition,
                                         one.until, trace::EventId{0}, offset))
        return reset;
    if (Allowance deleted = topic_deleted(one)) return deleted;
    return run_.rewritten(partition, offset,
                          std::max(one.until, stopped_short_of(run_, group, one.witness, offset)));
}

Allowance Allowances::commits_unprocessed(const GroupTerms& group, const Case& one) const {
    if (!group.commits_done.empty()) return {group.commits_done, group.name};
    // The witness has the offset of a record, or else that of a commit, which is one higher.
    std::optional<core::Offset> offset = one.offset();
    if (offset && !one.record) offset = core::Offset{offset->value - 1};
    return run_.found().find(IncidentKind::closing_commit, {.partition = name_of(one.partition),
                                                            .who = nodes_of(group),
                                                            .offset = offset,
                                                            .before = one.until});
}

Allowance Allowances::lost_effect(const GroupTerms& group, const Case& one) const {
    if (!group.processes) return {};
    // Such a record is given up whenever its offset is committed.
    if (!group.retries_failures.empty() && one.record &&
        one.witness.removed == Witness::Removed::no && is_told_to_fail(run_, group, one.record) &&
        !started_after(run_, group, one.partition, one.offset().value_or(core::Offset{0})))
        return {group.retries_failures, group.name};
    if (Allowance never_polled = skipped(group, one)) return never_polled;
    if (!group.works_alike.empty()) return {group.works_alike, group.name};
    Allowance early = commits_unprocessed(group, one);
    if (early && (early.because != because::no_group || group.retries_failures.empty()))
        return early;
    if (!group.retries_failures.empty()) return {group.retries_failures, group.name};
    // Records that are committed once they are stored exist only in the application's database.
    if (group.stores_nothing.empty()) return {};
    const std::vector<trace::Name> nodes = nodes_of(group);
    if (Allowance lost = run_.database_lost(nodes, trace::no_event)) return lost;
    for (const trace::Name node : nodes)
        if (!run_.history.is_running(node) || run_.history.stopped_by(node))
            return {group.stores_nothing, group.name};
    return run_.unfinished(nodes, {});
}

Allowance Allowances::unseen(const GroupTerms& group, const Case& one) const {
    const trace::Partition partition = name_of(one.partition);
    Allowance deleted = topic_deleted(one);
    // A consumer that lacks a fix gets stuck only if its log is replaced.
    if (group.polls_in_order == because::real_client_seeks ||
        (!group.polls_in_order.empty() &&
         (deleted || run_.rewritten(partition, std::nullopt, end_of_run))))
        return {group.polls_in_order, group.name};
    if (deleted) return deleted;
    const std::vector<trace::Name> clients = nodes_of(group);
    bool has_reader = false;
    for (std::size_t i = 0; i < clients.size(); ++i)
        has_reader |= reads(*group.members[i], run_.topic_of(one.partition), partition.index) &&
                      run_.history.is_running(clients[i]) && !run_.history.stopped_by(clients[i]);
    if (!has_reader && !one.is_hypothetical) return {because::no_consumer, group.name};
    for (const IncidentKind kind :
         {IncidentKind::member_departed, IncidentKind::poll_overdue,
          IncidentKind::partitions_missed, IncidentKind::downgrade_forgotten})
        if (Allowance stuck = run_.hit_group(kind, group, one.partition, end_of_run, end_of_run))
            return stuck;
    for (const Obstacle unmet : {group.has_coordinators, group.fetches_promptly})
        if (!unmet.empty()) return {unmet, group.name};
    std::vector<trace::Partition> needed{partition};
    if (group.is_group) needed.push_back(run_.offsets_partition(group));
    if (group.has_dead_letters || group.is_share) needed.clear();  // it may need any broker
    if (Allowance unfinished = run_.unfinished(clients, needed)) return unfinished;
    if (one.producer != nullptr &&
        run_.incidents.busy_at_end.contains(run_.name_of(one.producer->name)))
        return {because::still_busy_at_end, one.producer->name};
    // What the audit finds after a processor's last report has no known record.
    if (!one.record)
        for (const scenario::Client& client : run_.scenario.clients)
            if (const ProducerTerms* writer = terms_.producer(client.id);
                writer != nullptr && writer->topics.contains(run_.topic_of(one.partition)) &&
                run_.incidents.busy_at_end.contains(run_.name_of(client.id)))
                return {because::still_busy_at_end, client.id};
    if (Allowance damage = run_.corrupted(partition, trace::no_event)) return damage;
    if (group.is_share) return share_state_lost(run_, group);
    return group.is_group ? run_.corrupted(run_.offsets_partition(group), trace::no_event)
                          : Allowance{};
}

Allowance Allowances::ghost_effect(const std::string& name, const Case& one) const {
    const ProducerTerms* producer = terms_.producer(name);
    if (producer == nullptr) return {};
    const auto table = producer->dual_writes.find(run_.names.text(one.witness.topic));
    if (table == producer->dual_writes.end()) return {};
    if (!table->second.empty()) return {table->second, name};
    const trace::Name node = run_.name_of(name);
    if (Allowance lost = run_.database_lost(std::array{node}, trace::no_event)) return lost;
    // An outbox never sends a record without its row.
    if (one.witness.partition != core::FlatMap::none) return {};
    if (one.is_hypothetical) {
        if (Allowance lost = lost_acked(one)) return lost;
    } else if (one.record) {
        const RecordState& state = run_.history.state(one.record);
        if (state.acked != trace::no_event) return lost_acked(one);
        if (state.failed && state.alarmed) return {because::record_rejected, name};
    }
    if (!run_.history.is_running(node) || run_.history.stopped_by(node))
        return {because::producer_down, name};
    // A topic that was re-created may lack the record's partition.
    if (run_.incidents.topic_deletions.contains(one.witness.topic))
        return {because::topic_deleted, table->first};
    return unsent(node, one);
}

}  // namespace brokerscope::sim
