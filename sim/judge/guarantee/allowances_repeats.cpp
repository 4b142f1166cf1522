// When a record may be duplicated or come out of order. See allowances.h.

#include "core/base/hash.h"
#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"
#include "sim/scenario/clock_forward.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim {

namespace {

/// Was the record read from another topic than it was sent to? Then it is a dead letter, or a
/// processor has emitted it.
bool is_dead_letter(const RunRecord& run, RecordSlot record, PartitionIndex partition) {
    return record && run.topic_of(run.history.state(record).partition) != run.topic_of(partition);
}

/// Why records that a consumer wrote to this partition can be duplicated or reordered.
std::string_view reason_for_derived(const RunRecord& run, PartitionIndex partition) {
    const bool is_output = std::ranges::any_of(run.scenario.clients, [&](const auto& client) {
        return client.consumer && client.consumer->process.emit == run.topic_of(partition);
    });
    return is_output ? because::emits_again : because::dead_letters;
}

/// Nothing that happened to a group's offsets before this event can make it repeat the record.
trace::EventId sent_at(const RunRecord& run, RecordSlot record) {
    return record ? run.history.state(record).sent : trace::EventId{0};
}

/// The same for the record, or else for the offset to which a commit went back.
trace::EventId exists_since(const RunRecord& run, const Witness& witness, RecordSlot record) {
    if (record || witness.offsets.empty()) return sent_at(run, record);
    for (const LeaderWrite* write : run.writes_to(run.history.partitions()[witness.partition]))
        if (write->base_offset + write->count >= witness.offsets.back()) return write->event;
    return trace::EventId{0};
}

/// Offsets of a deleted topic say nothing about their order with those of its successor.
bool is_recreated_between(const RunRecord& run, PartitionIndex partition, RecordSlot earlier,
                          RecordSlot later) {
    const auto deletions =
        run.incidents.topic_deletions.find(run.history.partitions()[partition].topic);
    if (deletions == run.incidents.topic_deletions.end()) return false;
    const std::vector<RunRecord::Write> before = run.writes_of(earlier, partition);
    const std::vector<RunRecord::Write> after = run.writes_of(later, partition);
    return !before.empty() && !after.empty() &&
           std::ranges::any_of(deletions->second, [&](trace::EventId deletion) {
               return before.front().batch->event < deletion &&
                      deletion < after.back().batch->event;
           });
}

/// It chooses partitions, but not this one for this record.
bool hashed_to(const RunRecord& run, const ProducerTerms& producer, RecordSlot record,
               trace::Partition partition) {
    const scenario::Client* client = run.scenario.client(producer.name);
    return producer.keeps_keys_together == because::partitions_chosen_manually &&
           client != nullptr && client->producer &&
           std::ranges::none_of(client->producer->send, [&](const scenario::Send& send) {
               return send.topic == run.names.text(partition.topic) && send.key &&
                      send.partition == partition.index &&
                      (send.key->text().contains('{') ||
                       core::hash64(send.key->text()) == run.history.made_as(record).key);
           });
}

/// An application can resend for several reasons. If no send of the record failed, it restarted.
Allowance why_resent(const RunRecord& run, const ProducerTerms& producer, RecordSlot record) {
    const scenario::Client* client = run.scenario.client(producer.name);
    const RecordState& state = run.history.state(record);
    if (client == nullptr || !client->producer || state.failed || state.unknown ||
        run.end_after(run.name_of(producer.name), trace::EventId{0}) == nullptr)
        return {producer.sends_once, producer.name};
    const scenario::OnRestart restart = client->producer->on_restart;
    const bool is_relay =
        producer.sends_once == because::outbox_resends && restart != scenario::OnRestart::again;
    if (restart == scenario::OnRestart::next || is_relay)
        return {producer.sends_once, producer.name};
    return {because::application_resends_after_restart, producer.name};
}

/// A processor that continues after an abort emits the missing results only if it later goes back.
bool rereads_aborted_input(const RunRecord& run, const GroupTerms& group, const Witness& witness) {
    const auto continues = [](const scenario::Client* member) {
        return member->consumer && !member->consumer->process.rewinds;
    };
    return std::ranges::any_of(group.members, continues) &&
           std::ranges::any_of(
               run.resets_of(group, witness.partition), [&](const PositionReset& reset) {
                   return reset.to >= core::Offset{0} && reset.to <= witness.offsets[1] &&
                          witness.earlier_event < reset.event && reset.event < witness.event;
               });
}

/// A record that went to a dead-letter topic can succeed when it is delivered again.
bool was_dead_lettered(const RunRecord& run, const GroupTerms& group, const Witness& witness) {
    return std::ranges::any_of(group.members, [&](const scenario::Client* member) {
        if (!member->consumer || member->consumer->process.dead_letter.empty()) return false;
        const auto failure = run.incidents.first_failures.find(
            {run.name_of(member->id), run.history.partitions()[witness.partition],
             witness.offsets[1]});
        return failure != run.incidents.first_failures.end() &&
               failure->second < witness.earlier_event;
    });
}

}  // namespace

Allowance Allowances::written_twice(const Case& one) const {
    if (one.producer == nullptr) return {};
    const ProducerTerms& producer = *one.producer;
    // A record that a processor emits again gets a new number.
    const std::vector<RecordSlot>& records = one.witness.records;
    if (one.group == nullptr && !records.empty() && records.front() != records.back())
        return producer.is_transactional
                   ? emitted_twice(run_.topic_of(one.partition), one)
                   : Allowance{reason_for_derived(run_, one.partition), producer.name};
    const bool was_resent = one.record && run_.history.state(one.record).sends > 1;
    if (was_resent && !producer.sends_once.empty()) return why_resent(run_, producer, one.record);
    if (one.partition == core::FlatMap::none) return {};
    if (!producer.retries_once.empty()) return {producer.retries_once, producer.name};
    using Kind = IncidentKind;
    // A batch that overtook the first makes the producer bump its epoch, and is then resent too.
    constexpr std::array kinds{Kind::retry_forgotten, Kind::epoch_bumped,
                               Kind::first_batch_overtaken, Kind::producer_expired,
                               Kind::producer_deleted};
    if (Allowance broken = run_.sequence_broken(one.record, one.partition, kinds)) return broken;
    Case in_log = one;
    in_log.group = nullptr;
    if (Allowance deleted = topic_deleted(in_log)) return deleted;
    // The producer's state is lost with its records.
    return run_.destroyed(one.record, one.partition, one.until);
}

/// The group's position went back to records that it had committed.
Allowance Allowances::moved_back(const GroupTerms& group, const Case& one) const {
    const trace::EventId event = one.witness.event;
    if (!group.follows_commits.empty()) return {group.follows_commits, group.name};
    if (Allowance deleted = topic_deleted(one)) return deleted;
    const trace::EventId sent = sent_at(run_, one.record);
    if (Allowance lost = run_.offsets_lost(group, one.partition, event, sent)) return lost;
    if (Allowance reset =
            run_.hit_group(IncidentKind::former_leader, group, one.partition, event, sent))
        return reset;
    if (!one.record) return run_.rewritten(name_of(one.partition), std::nullopt, event);
    // A loss moves a consumer back only over records that existed by then, or were part of it.
    if (Allowance lost = run_.destroyed(one.record, one.partition, one.until)) return lost;
    return run_.rewritten(name_of(one.partition), std::nullopt, event, sent);
}

Allowance Allowances::inbox_failed(const GroupTerms& group, const Case& one) const {
    if (Allowance lost = run_.database_lost(nodes_of(group), one.witness.event)) return lost;
    if (one.is_hypothetical) return {};
    if (!group.inbox_ttl) return {};
    const bool clocks_are_wrong = run_.has_fired(scenario::ClockSkew::word, one.witness.event) ||
                                  run_.has_fired(scenario::ClockDrift::word, one.witness.event);
    const core::Duration age = run_.time_between(one.witness.earlier_event, one.witness.event) +
                               scenario::most_time_skipped(run_.scenario);
    if (!clocks_are_wrong && age < *group.inbox_ttl) return {};
    return {because::inbox_expires, group.name};
}

Allowance Allowances::dup_effect(const Case& one) const {
    if (one.witness.is_across &&
        (one.group == nullptr || !one.group->repeats_no_other.empty() || !one.group->has_inbox))
        return {because::effect_is_shared, one.witness.consumer};
    if (one.group == nullptr) return written_twice(one);  // a service was called twice
    const GroupTerms& group = *one.group;
    if (!group.processes) return {};
    if (group.has_inbox) return inbox_failed(group, one);
    const Witness& witness = one.witness;
    const bool is_redelivery = one.is_hypothetical || (witness.earlier_partition == one.partition &&
                                                       witness.offsets[0] == witness.offsets[1]);
    if (one.is_hypothetical || !is_redelivery) {
        if (is_dead_letter(run_, one.record, one.partition))
            return run_.history.transactions().is_used()
                       ? emitted_twice(run_.topic_of(one.partition), one)
                       : Allowance{reason_for_derived(run_, one.partition)};
        if (!one.is_hypothetical && !group.has_one_path.empty() &&
            run_.topic_of(witness.earlier_partition) != run_.topic_of(one.partition))
            return {group.has_one_path, group.name};
        Allowance duplicate = written_twice(one);
        if (duplicate || !is_redelivery) return duplicate;
    }
    if (!group.commits_first.empty()) {
        Allowance reset = one.is_hypothetical
                              ? Allowance{}
                              : run_.hit_group(IncidentKind::reset_back, group, one.partition,
                                               witness.event, witness.earlier_event);
        return reset ? reset : Allowance{group.commits_first, group.name};
    }
    const trace::EventId sent = sent_at(run_, one.record);
    if (Allowance reset =
            run_.hit_group(IncidentKind::reset_back, group, one.partition, witness.event, sent))
        return reset;
    if (Allowance back = moved_back(group, one)) return back;
    return commit_regress(group, one);
}

Allowance Allowances::commit_regress(const GroupTerms& group, const Case& one) const {
    if (!group.has_one_committer.empty()) return {group.has_one_committer, group.name};
    if (!group.fences_former_owners.empty()) return {group.fences_former_owners, group.name};
    // A loss that moved the consumer back says more than the chance of a late commit.
    Allowance back = moved_back(group, one);
    if (back && back.incident >= 0 && !run_.scenario.came.outside) return back;
    if (Allowance late = run_.found().find(IncidentKind::commit_overtaken,
                                           {.who = nodes_of(group),
                                            .since = exists_since(run_, one.witness, one.record),
                                            .before = one.until}))
        return late;
    // A late TxnOffsetCommit becomes part of a later transaction.
    for (const trace::Name node : nodes_of(group))
        if (Allowance torn = any_broken(node, one.until)) return torn;
    if (run_.scenario.came.outside)
        if (Allowance real = terms_.obstacle(Check::commit_regress, group.name, Terms::Of::clients))
            return real;
    return back;
}

/// A consumer with manual assignment is no member of its group, so the coordinator accepts a reset
/// while it runs. The consumer does not notice, and commits its own position.
Allowance Allowances::reset_overwritten(const GroupTerms& group, const Case& one) const {
    for (const scenario::Client* member : group.members) {
        const auto started = run_.incidents.first_starts.find(run_.name_of(member->id));
        if (!member->consumer || member->consumer->assign.empty() ||
            started == run_.incidents.first_starts.end())
            continue;
        if (run_.hit_group(IncidentKind::reset_forward, group, one.partition, one.witness.event,
                           started->second))
            return {because::reset_with_manual_assignment, member->id};
    }
    return {};
}

/// A record that is in the log after one that its producer sent later.
Allowance Allowances::written_late(const Case& one) const {
    if (one.producer == nullptr) return {};
    const ProducerTerms& producer = *one.producer;

    if (one.record && run_.history.state(one.record).sends > 1 && !producer.sends_once.empty())
        return why_resent(run_, producer, one.record);
    if (!producer.in_order.empty()) return {producer.in_order, producer.name};
    if (one.record && run_.history.state(one.record).unknown && !producer.retries_once.empty())
        return {because::abandoned_request, producer.name};
    constexpr std::array kinds{IncidentKind::first_batch_overtaken, IncidentKind::producer_deleted};
    if (Allowance broken = run_.sequence_broken(one.record, one.partition, kinds)) return broken;
    Case in_log = one;
    in_log.group = nullptr;
    if (Allowance deleted = topic_deleted(in_log)) return deleted;
    return run_.destroyed(one.record, one.partition, one.until);
}

/// Two records in different partitions.
Allowance Allowances::spread_over_partitions(Check check, const GroupTerms& group,
                                             const Case& one) const {
    const trace::Partition early = name_of(one.witness.earlier_partition);
    const trace::Partition late = name_of(one.partition);
    const std::string topic(run_.topic_of(one.partition));
    const bool by_key = check == Check::order_key;
    if (early.topic != late.topic)
        return {by_key ? because::keys_in_several_topics : because::several_topics, group.name};
    if (Allowance deleted = topic_deleted(one)) return deleted;
    if (!by_key) return {because::several_partitions, topic};
    const ProducerTerms* other = producer_of(one.witness.records.front());
    const bool hashes_differ =
        one.producer != nullptr && other != nullptr && one.producer->key_hash != other->key_hash;
    // An explicit partition may be the key's own, but a producer that ignores keys uses them all.
    for (const ProducerTerms* producer : {one.producer, other})
        if (producer != nullptr &&
            producer->keeps_keys_together == because::partitioner_ignores_keys)
            return {producer->keeps_keys_together, producer->name};
    for (const ProducerTerms* producer : {one.producer, other})
        if (producer != nullptr && !producer->keeps_keys_together.empty() &&
            !(hashes_differ &&
              hashed_to(run_, *producer,
                        producer == other ? one.witness.records.front() : one.record,
                        producer == other ? early : late)))
            return {producer->keeps_keys_together, producer->name};
    if (hashes_differ) return {because::key_hashes_differ, topic};
    const scenario::Topic* declared = run_.scenario.topic(topic);
    // A real client adds partitions without a fault.
    const bool grows_later = !run_.scenario.came.outside &&
                             run_.has_fired(scenario::AddPartitions::word) &&
                             !run_.has_fired(scenario::AddPartitions::word, one.witness.event);
    if (declared != nullptr && declared->grown > 0 && !grows_later)
        return {because::partitions_added, topic};
    return {};
}

/// The same for the inputs of two results of a processor.
Allowance Allowances::inputs_spread(Check check, const GroupTerms& group, const Case& one) const {
    if (!one.witness.records.front()) return {};
    Witness inputs = one.witness;
    inputs.earlier_partition = run_.history.state(inputs.records.front()).partition;
    inputs.partition = run_.history.state(one.record).partition;
    if (inputs.earlier_partition == inputs.partition) return {};
    return spread_over_partitions(check, group,
                                  {.witness = inputs,
                                   .group = &group,
                                   .record = one.record,
                                   .producer = one.producer,
                                   .partition = inputs.partition});
}

/// Kafka orders two records only if one producer sent them, or if the first was written before the
/// second was sent.
Allowance Allowances::never_ordered(Check check, const Case& one) const {
    const RecordSlot overtaker = one.witness.records.front();
    const RecordState& early = run_.history.state(overtaker);
    const RecordState& late = run_.history.state(one.record);
    const std::string_view why =
        check == Check::order_key ? because::order_across_producers : because::several_producers;
    if (one.producer == nullptr) return {};
    if (one.producer->is_real) return {one.producer->uses_send_order, one.producer->name};
    if (overtaker.client != one.record.client) {
        if (late.acked > early.sent) return {why};
        const bool awaits_write = one.producer->durable != because::acks_zero;
        return awaits_write ? Allowance{} : Allowance{because::acks_zero, one.producer->name};
    }
    if (std::pair(early.sent, overtaker) < std::pair(late.sent, one.record))
        return {because::order_across_producers, one.producer->name};
    const ProcessEnd* end = run_.end_after(run_.name_of(one.producer->name), late.sent);
    const bool was_in_flight = end != nullptr && end->event < early.sent && late.acked > end->event;
    const bool is_later_in_log = one.witness.offsets[0] < one.witness.offsets[1];
    if (was_in_flight && is_later_in_log && late.sends == 1)
        return {because::request_from_before_crash, one.producer->name};
    return {};
}

/// A side effect that came after that of a later record: order-key and order-global.
Allowance Allowances::processed_late(Check check, const GroupTerms& group, const Case& one) const {
    if (!group.processes) return {};
    if (group.is_share) return {because::share_has_no_order, group.name};
    const Witness& witness = one.witness;
    if (one.is_hypothetical) {
        if (Allowance late = written_late(one)) return late;
        return group.follows_commits.empty() ? moved_back(group, one) : Allowance{};
    }
    if (witness.is_across)
        return {is_dead_letter(run_, one.record, one.partition)
                    ? reason_for_derived(run_, one.partition)
                    : because::effect_is_shared};
    if (is_dead_letter(run_, one.record, one.partition)) {
        if (reason_for_derived(run_, one.partition) == because::dead_letters)
            return {because::dead_letters};
        Allowance spread = inputs_spread(check, group, one);
        return spread ? spread : Allowance{because::emits_in_own_order};
    }
    if (is_dead_letter(run_, witness.records.front(), witness.earlier_partition))
        return {reason_for_derived(run_, witness.earlier_partition)};
    if (witness.earlier_partition != one.partition)
        return spread_over_partitions(check, group, one);
    if (Allowance unordered = never_ordered(check, one)) return unordered;
    if (witness.offsets[0] < witness.offsets[1] &&  // the log has them in this order
        !is_recreated_between(run_, one.partition, one.record, witness.records.front())) {
        if (Allowance late = written_late(one)) return late;
        // The consumer may have missed an earlier duplicate.
        const bool has_duplicate = run_.writes_of(one.record, one.partition).size() > 1;
        return has_duplicate ? written_twice(one) : Allowance{};
    }
    const Obstacle workers =
        check == Check::order_key ? group.keeps_key_order : group.keeps_total_order;
    if (!workers.empty()) return {workers, group.name};
    if (was_dead_lettered(run_, group, witness)) return {because::dead_letters, group.name};
    // A former owner can still finish a record that was removed before the next owner came.
    if (witness.removed != Witness::Removed::no && group.members.size() > 1)
        return {because::revoked_work_finishes_late, group.name};
    if (rereads_aborted_input(run_, group, witness)) return {because::no_rewind, group.name};
    // The group passed the record without processing it, and then went back.
    Allowance back = run_.hit_group(IncidentKind::reset_back, group, one.partition, witness.event);
    if (!back) back = commit_regress(group, one);
    if (!back && !group.is_group) back = {because::no_group, group.name};
    if (back && lost_effect(group, one)) return back;
    // It resumed at an older committed offset than where it had started.
    return skipped(group, one);
}

}  // namespace brokerscope::sim
