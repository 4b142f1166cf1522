#include "sim/judge/guarantee/allowances.h"

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises_to_programs.h"

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Does the witness's consumer fetch from the rack of a replica that had been corrupted (KIP-392)?
bool reads_damaged_follower(const RunRecord& run, trace::Partition partition,
                            const Witness& witness) {
    const scenario::Cluster& cluster = run.scenario.cluster;
    const auto damaged = run.incidents.damaged_replicas.find(partition);
    if (damaged == run.incidents.damaged_replicas.end() || witness.event < damaged->second.event ||
        !cluster.config.contains("replica.selector.class"))
        return false;
    const auto broker = std::ranges::find(cluster.brokers, run.names.text(damaged->second.node),
                                          &scenario::Broker::id);
    if (broker == cluster.brokers.end() || broker->rack.empty()) return false;
    return std::ranges::any_of(run.scenario.clients, [&](const scenario::Client& client) {
        return client.consumer &&
               setting_or(client.consumer->config, "client.rack", "") == broker->rack &&
               (witness.consumer.empty() || witness.consumer == client.id ||
                witness.consumer == client.consumer->group());
    });
}

/// Did the record fail because a fault turned the response to its write into an error?
Allowance was_misinformed(const RunRecord& run, RecordSlot record, PartitionIndex partition) {
    const auto failures = run.incidents.failed_by_fault.find(run.name_of(scenario::Answer::word));
    if (!record || failures == run.incidents.failed_by_fault.end()) return {};
    for (const RunRecord::Write& write : run.writes_of(record, partition))
        if (const auto batch =
                run.history.batch_at(partition, write.batch->base_offset, write.batch->content);
            batch && failures->second.contains(run.history.batches()[*batch].ended))
            return {because::response_replaced,
                    std::string(run.names.text(run.history.clients()[record.client].name))};
    return {};
}

/// An application that commits before processing goes back if the commit fails. A commit that timed
/// out can still be stored, and the next poll can return fewer records than it covered.
Allowance rewound_after_commit(const RunRecord& run, const GroupTerms& group,
                               const Witness& witness) {
    if (witness.offsets.size() != 2) return {};
    for (const PositionReset& reset : run.resets_of(group, witness.partition)) {
        if (reset.policy != run.name_of("seek") || reset.event > witness.event ||
            reset.from < witness.offsets[0] || reset.to >= witness.offsets[1])
            continue;
        const scenario::Client* member = run.scenario.client(run.names.text(reset.node));
        if (member != nullptr && member->consumer &&
            member->consumer->process.commit.when == scenario::Commit::When::before)
            return {because::rewinds_after_failed_commit, member->id};
    }
    return {};
}

/// The last event that can have contributed to a violation.
trace::EventId completed_at(const RunRecord& run, Check check, const Witness& witness) {
    trace::EventId completed = witness.completed;
    for (const RecordSlot record : witness.records)
        for (const PartitionIndex partition : {witness.partition, witness.earlier_partition})
            if (record && partition != core::FlatMap::none && completed != trace::no_event)
                for (const RunRecord::Write& write : run.writes_of(record, partition))
                    completed = std::max(completed, write.batch->event);
    if (check != Check::lost_acked) return completed;
    return std::min(completed, run.dropped_at(witness.records.back(), witness.partition));
}

/// `partition` is given by name, because clients see nothing of an internal topic.
Allowance diverged(const RunRecord& run, const std::string& partition) {
    const bool has_damaged_replica = std::ranges::any_of(
        run.incidents.damaged_replicas,
        [&](const auto& one) { return run.partition_name(one.first) == partition; });
    // A controller that has lost metadata can give two leaders the same epoch.
    if (!has_damaged_replica && !run.incidents.damaged_controller) return {};
    return {because::disk_broke_contract, partition};
}

}  // namespace

bool is_about_consumers(Check check) {
    return std::ranges::any_of(
        std::array{Check::lost_delivery, Check::lost_effect, Check::dup_effect, Check::order_key,
                   Check::order_global, Check::phantom, Check::unseen, Check::nonmonotonic_poll,
                   Check::poll_skip, Check::commit_regress, Check::commit_ahead,
                   Check::aborted_read, Check::dirty_read, Check::eos_loop},
        [&](Check one) { return one == check; });
}

Allowances::Allowances(const scenario::Scenario& scenario, const ClientHistory& history,
                       const trace::NameTable& names, const Circumstances& circumstances,
                       const RunEnding& ending)
    : terms_(scenario,
             [&](const scenario::Client& client) {
                 return takes_part(client, names, circumstances.incidents);
             }),
      run_(scenario, history, names, circumstances, ending, terms_) {
    producers_.reserve(history.clients().size());
    for (const ClientState& client : history.clients())
        producers_.push_back(terms_.producer(names.text(client.name)));
}

std::optional<core::Offset> Allowances::Case::offset() const {
    return witness.offsets.empty() ? std::nullopt : std::optional(witness.offsets.back());
}

const ProducerTerms* Allowances::producer_of(RecordSlot record) const {
    return record ? producers_[record.client] : nullptr;
}

std::vector<trace::Name> Allowances::nodes_of(const GroupTerms& group) const {
    std::vector<trace::Name> nodes;
    nodes.reserve(group.members.size());
    for (const scenario::Client* member : group.members) nodes.push_back(run_.name_of(member->id));
    return nodes;
}

trace::Partition Allowances::name_of(PartitionIndex partition) const {
    return run_.history.partitions()[partition];
}

/// For a violation in the log, the deletion must come before the record's last write.
Allowance Allowances::topic_deleted(const Case& one) const {
    if (run_.incidents.topic_deletions.empty()) return {};
    std::vector<trace::Name> clients;
    if (one.group != nullptr)
        clients = nodes_of(*one.group);
    else if (one.producer != nullptr)
        clients.push_back(run_.name_of(one.producer->name));
    trace::EventId event = one.witness.event;
    if (one.group == nullptr && one.record) {
        const std::vector<RunRecord::Write> writes = run_.writes_of(one.record, one.partition);
        const bool is_acked = run_.history.state(one.record).acked != trace::no_event;
        event = writes.empty() || !is_acked ? trace::no_event : writes.back().batch->event;
    }
    return run_.deleted(one.partition, clients, std::min(event, one.until));
}

Allowance Allowances::of(Check check, const std::string& scope, const Witness& witness) const {
    const RecordSlot record = witness.records.empty() ? RecordSlot{} : witness.records.back();
    Case one{.witness = witness,
             .group = terms_.group(witness.consumer),
             .record = record,
             .producer = producer_of(record),
             .partition = witness.partition,
             .until = completed_at(run_, check, witness)};
    if (one.partition == core::FlatMap::none && record) {
        const RecordState& state = run_.history.state(record);
        if (state.sends > 0 && !state.called && state.partition < run_.history.partitions().size())
            one.partition = state.partition;
    }
    if (Allowance allowance = decide(check, scope, one)) return allowance;
    const bool is_unreadable = check == Check::lost_delivery || check == Check::lost_effect ||
                               check == Check::unseen || check == Check::phantom ||
                               (check == Check::inconsistent_offset && !record);
    if (is_unreadable && one.partition != core::FlatMap::none &&
        reads_damaged_follower(run_, name_of(one.partition), witness))
        return run_.found().find(IncidentKind::replica_corrupted,
                                 {.partition = name_of(one.partition), .before = one.until});
    return {};
}

Allowance Allowances::decide(Check check, const std::string& scope, const Case& one) const {
    const auto listed = [check](const Allowance& allowance) {
        return allowance && may_allow(allowance.because, check) ? allowance : Allowance{};
    };
    if (is_about_transactions(check)) return listed(by_transactions(check, one));
    Allowance own = listed(by_record(check, scope, one));
    if (!run_.history.transactions().is_used()) return own;
    Allowance shared = listed(by_transactions_of_record(check, one));
    if (!own || !shared) return own ? own : shared;
    // A transaction that may have been torn rarely was. The record's own reason says more, unless
    // the consumer got two copies because it also reads aborted ones.
    const std::vector<core::Offset>& offsets = one.witness.offsets;
    const bool reads_aborted = shared.because == because::reads_uncommitted &&
                               check == Check::dup_effect && offsets.size() > 1 &&
                               offsets[0] != offsets[1];
    return one.is_hypothetical || check == Check::unseen || reads_aborted ? shared : own;
}

Allowance Allowances::by_record(Check check, const std::string& scope, const Case& one) const {
    switch (check) {
        case Check::lost_silent: return {because::no_setting};
        case Check::dup_delivery:
            if (one.group != nullptr &&
                may_follow_seek(run_, *one.group, one.partition, one.witness.event))
                return {because::real_client_seeks, one.group->name};
            return {because::no_setting};
        case Check::lost_unheard: return lost_unheard(one);
        case Check::dup_effect: return dup_effect(one);
        case Check::ghost_effect: return ghost_effect(scope, one);
        case Check::divergent:
            return diverged(run_, one.partition == core::FlatMap::none
                                      ? scope
                                      : run_.partition_name(name_of(one.partition)));
        case Check::order_key:
        case Check::order_global:
            if (one.record && run_.history.state(one.record).called)
                return {because::concurrent_calls, scope};
            break;
        default: break;
    }
    if (one.partition == core::FlatMap::none) return {};
    const trace::Partition partition = name_of(one.partition);
    switch (check) {
        case Check::lost_acked: return lost_acked(one);
        case Check::dup_log: return written_twice(one);
        case Check::order_log: return written_late(one);
        case Check::inconsistent_offset: return inconsistent_offset(one);
        case Check::failed_but_visible:
            return one.is_hypothetical ? Allowance{}
                                       : was_misinformed(run_, one.record, one.partition);
        case Check::phantom:
            if (Allowance damage = run_.found().find(IncidentKind::leader_corrupted,
                                                     {.partition = partition, .before = one.until}))
                return damage;
            return terms_.obstacle(check, "", Terms::Of::clients);
        default: break;
    }
    if (one.group == nullptr) return {};
    const GroupTerms& group = *one.group;
    switch (check) {
        case Check::lost_delivery: return skipped(group, one);
        case Check::lost_effect: return lost_effect(group, one);
        case Check::unseen: return unseen(group, one);
        case Check::order_key:
        case Check::order_global: return processed_late(check, group, one);
        case Check::commit_regress:
            if (Allowance overwritten = reset_overwritten(group, one)) return overwritten;
            if (Allowance back = commit_regress(group, one)) return back;
            return rewound_after_commit(run_, group, one.witness);
        case Check::commit_ahead:
            if (!group.stores_nothing.empty()) return {group.stores_nothing, group.name};
            if (Allowance early = commits_unprocessed(group, one)) return early;
            break;
        default:  // nonmonotonic-poll and poll-skip
            if (!group.polls_in_order.empty()) return {group.polls_in_order, group.name};
    }
    if (Allowance deleted = topic_deleted(one)) return deleted;
    return run_.rewritten(partition, std::nullopt, one.witness.event);
}

/// Tries a hypothetical violation for each producer, partition and group that met in the run.
Allowance Allowances::of_any(Check check, std::string_view scope) const {
    if (Allowance obstacle = terms_.obstacle(check, scope, Terms::Of::clients)) return obstacle;
    std::set<std::pair<PartitionIndex, ClientIndex>> routes;
    for (const BatchState& batch : run_.history.batches())
        routes.emplace(batch.partition, batch.client);
    for (const auto& [partition, client] : routes) {
        const std::string producer(run_.names.text(run_.history.clients()[client].name));
        const Witness witness{.topic = name_of(partition).topic};
        Case one{.witness = witness,
                 .record = {client, 0},
                 .producer = producers_[client],
                 .partition = partition,
                 .is_hypothetical = true};
        if (!is_about_consumers(check)) {
            if (!scope.empty() && scope != producer && scope != run_.topic_of(partition) &&
                scope != run_.partition_name(name_of(partition)))
                continue;
            if (Allowance allowance = decide(check, producer, one)) return allowance;
            continue;
        }
        for (const auto& [name, group] : terms_.groups()) {
            if (!group.topics.contains(run_.topic_of(partition))) continue;
            if (!scope.empty() && scope != name && !group.effects.contains(scope)) continue;
            one.group = &group;
            if (Allowance allowance = decide(check, name, one)) return allowance;
        }
    }
    return {};
}

Promise Allowances::promise(Check check, const Allowance& allowance) const {
    if (!allowance) return {.given = true, .because = std::string(terms_.basis(check))};
    Promise promise{.because = std::string(allowance.because), .subject = allowance.subject};
    for (const Hit& hit : run_.hits_of(allowance.incident))
        promise.failures.push_back(
            {hit.kind, std::string(run_.names.text(hit.node)), hit.event.value});
    return promise;
}

}  // namespace brokerscope::sim
