#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/detectors.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

bool lacks_replication_fix(core::Fixes fixes) {
    using core::Fix;
    return std::ranges::any_of(
        std::array{Fix::kafka_3968, Fix::kafka_15583, Fix::kip_841, Fix::kip_903, Fix::kip_966,
                   Fix::kip_101, Fix::kip_279, Fix::kafka_7128, Fix::kafka_7395},
        [&](Fix fix) { return !fixes.has(fix); });
}

void detect_losses(const RunRecord& run, IncidentIndex& found) {
    for (std::size_t index = 0; index < run.losses().size(); ++index) {
        const LogLoss& loss = run.losses()[index];
        // A defect allows nothing, unless the scenario asked for it.
        if (loss.cause == LogLoss::Cause::defect &&
            !lacks_replication_fix(run.scenario.cluster.fixes))
            continue;
        const trace::EventId first = std::min(loss.event, end_of_run);
        trace::EventId last = first;  // a deposed leader may continue to write for a while
        for (const LeaderWrite* write : run.writes_to(loss.partition))
            if (write->epoch < loss.epoch) last = std::max(last, write->event);
        found.add({.kind = IncidentKind::records_lost,
                   .partition = loss.partition,
                   .first_offset = loss.from,
                   .first = first,
                   .last = last,
                   .allowance = run.allowance_for(index),
                   .detail = index});
    }
}

void detect_damage(const RunRecord& run, IncidentIndex& found) {
    const auto add = [&](IncidentKind kind, trace::Partition partition, const Hit& hit,
                         std::string subject) {
        found.add({.kind = kind,
                   .partition = partition,
                   .who = kind == IncidentKind::database_lost ? hit.node : trace::Name{},
                   .first = hit.event,
                   .last = end_of_run,
                   .allowance = run.corrupted(hit, std::move(subject))});
    };
    const Incidents& facts = run.incidents;
    for (const auto& [partition, hit] : facts.damaged_leaders)
        add(IncidentKind::leader_corrupted, partition, hit, run.partition_name(partition));
    for (const auto& [partition, hit] : facts.damaged_replicas)
        add(IncidentKind::replica_corrupted, partition, hit, run.partition_name(partition));
    if (facts.damaged_controller)
        add(IncidentKind::metadata_lost, {}, *facts.damaged_controller, "");
    for (const DamagedFile& file : facts.damaged_files)
        add(IncidentKind::database_lost, {}, file.hit, std::string(run.names.text(file.hit.node)));
    for (const auto& [node, event] : facts.wiped)
        found.add({.kind = IncidentKind::database_lost,
                   .who = node,
                   .first = event,
                   .last = end_of_run,
                   .allowance = {.subject = std::string(run.names.text(node))}});
}

/// The deletion of a topic that never had a record matters only to clients that may have known it.
void detect_deletions(const RunRecord& run, IncidentIndex& found) {
    if (run.incidents.topic_deletions.empty()) return;
    std::map<trace::Name, trace::EventId> first_writes;
    for (const LeaderWrite& write : run.incidents.writes)
        first_writes.try_emplace(write.partition.topic, write.event);
    for (const auto& deleted : run.incidents.topic_deletions) {
        const auto add_first_after = [&](trace::EventId event, trace::Name who) {
            const auto next = std::ranges::upper_bound(deleted.second, event);
            if (next == deleted.second.end()) return;
            found.add({.kind = IncidentKind::topic_deleted,
                       .partition = {deleted.first, Incident::all_partitions},
                       .who = who,
                       .first = *next,
                       .last = end_of_run,
                       .allowance = {.subject = std::string(run.names.text(deleted.first))}});
        };
        const trace::EventId written =
            first_writes.try_emplace(deleted.first, trace::no_event).first->second;
        add_first_after(written, {});
        if (written < deleted.second.front()) continue;
        for (const auto& [client, started] : run.incidents.first_starts)
            add_first_after(started, client);
    }
}

IncidentKind kind_of(const SequenceBreak& broken) {
    switch (broken.kind) {
        case SequenceBreak::Kind::first_batch_overtaken: return IncidentKind::first_batch_overtaken;
        case SequenceBreak::Kind::retry_forgotten: return IncidentKind::retry_forgotten;
        case SequenceBreak::Kind::retry_renumbered: return IncidentKind::epoch_bumped;
        case SequenceBreak::Kind::producer_deleted: return IncidentKind::producer_deleted;
        case SequenceBreak::Kind::producer_expired: break;
    }
    return IncidentKind::producer_expired;
}

void detect_sequence_breaks(const RunRecord& run, IncidentIndex& found) {
    for (const auto& [partition, breaks] : run.incidents.sequence_breaks)
        for (std::size_t index = 0; index < breaks.size(); ++index)
            found.add({.kind = kind_of(breaks[index]),
                       .partition = partition,
                       .first = breaks[index].event,
                       .last = breaks[index].event,
                       .allowance = {.subject = run.partition_name(partition)},
                       .detail = index});
    // Why a real client bumps its epoch cannot be observed, so every bump counts.
    for (const auto& [route, events] : run.incidents.epoch_changes) {
        const std::string client(run.names.text(route.first));
        if (!run.scenario.is_real(client)) continue;
        for (const trace::EventId event : events)
            found.add({.kind = IncidentKind::epoch_bumped,
                       .partition = route.second,
                       .who = route.first,
                       .first = event,
                       .last = event,
                       .allowance = {.subject = client}});
    }
}

}  // namespace

void detect_in_logs(const RunRecord& run, IncidentIndex& found) {
    detect_losses(run, found);
    detect_damage(run, found);
    detect_deletions(run, found);
    detect_sequence_breaks(run, found);
}

}  // namespace brokerscope::sim
