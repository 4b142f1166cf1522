#include "sim/judge/guarantee/run_record.h"

#include "core/protocol/coordinator_partition.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/detectors.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/judge/guarantee/still_impaired.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope::sim {

namespace {

/// The events from which `Allowances::late_request` can hold.
void add_late_requests(const TransactionHistory& history, std::set<trace::EventId>& events) {
    std::set<trace::Name> senders;
    for (const auto& [sender, sent] : history.marker_senders()) {
        senders.insert(sender);
        events.insert(sent);
    }
    for (const Transaction& transaction : history.all()) {
        senders.insert(transaction.client);
        if (!history.used_old_protocol(transaction.client) &&
            history.has_marker_of_same_epoch(transaction))
            events.insert(transaction.begun);
    }
    for (const trace::Name sender : senders) events.insert(history.first_unanswered(sender));
}

}  // namespace

RunRecord::RunRecord(const scenario::Scenario& run_scenario, const ClientHistory& run_history,
                     const trace::NameTable& run_names, const Circumstances& run_circumstances,
                     const RunEnding& run_ending, const Terms& terms)
    : scenario(run_scenario),
      history(run_history),
      names(run_names),
      circumstances(run_circumstances),
      incidents(run_circumstances.incidents),
      ending(run_ending),
      losses_(incidents.losses) {
    losses_.insert(losses_.end(), ending.losses.begin(), ending.losses.end());
    for (const scenario::Broker& broker : scenario.cluster.brokers)
        servers_.insert(name_of(broker.id));
    for (const scenario::Controller& controller : scenario.cluster.controllers)
        servers_.insert(name_of(controller.id));
    for (const scenario::Service& service : scenario.services) servers_.insert(name_of(service.id));
    for (const LogLoss& loss : losses_) incident_events_.insert(loss.event);
    for (const auto& [partition, hit] : incidents.damaged_leaders)
        incident_events_.insert(hit.event);
    if (incidents.damaged_controller) incident_events_.insert(incidents.damaged_controller->event);
    for (const auto& [topic, events] : incidents.topic_deletions)
        incident_events_.insert(events.begin(), events.end());
    add_late_requests(history.transactions(), incident_events_);
    detect_in_logs(*this, found_);
    for (const auto& [name, group] : terms.groups()) detect_in_group(*this, group, found_);
}

std::string RunRecord::partition_name(trace::Partition partition) const {
    return fmt::format("{}/{}", names.text(partition.topic), partition.index);
}

std::string_view RunRecord::topic_of(PartitionIndex partition) const {
    return names.text(history.partitions()[partition].topic);
}

trace::Name RunRecord::name_of(std::string_view text) const {
    const trace::Name* name = names.find(text);
    return name == nullptr ? trace::Name{} : *name;
}

trace::Partition RunRecord::offsets_partition(const GroupTerms& group) const {
    const auto count = static_cast<std::int32_t>(
        number_or(scenario.cluster.config, "offsets.topic.num.partitions", 50));
    return {name_of(core::offsets_topic), core::coordinator_partition(group.name, count)};
}

// An incident's number is its index in `losses_`, or that of a damaged file after those.
std::vector<Hit> RunRecord::hits_of(std::int32_t incident) const {
    if (incident < 0) return {};
    const auto index = static_cast<std::size_t>(incident);
    if (index < losses_.size()) return losses_[index].hits;
    return {incidents.damaged_files[index - losses_.size()].hit};
}

Allowance RunRecord::allowance_for(std::size_t index) const {
    const LogLoss& loss = losses_[index];
    std::string_view why = because::too_many_replicas_failed;
    if (const scenario::Topic* topic = scenario.topic(names.text(loss.partition.topic));
        topic != nullptr && !scenario.cluster.fixes.has(core::Fix::kip_966) &&
        !are_too_many(loss.hits, effective_min_isr(scenario, *topic)))
        why = because::without_elr;
    if (loss.cause == LogLoss::Cause::defect) why = because::without_replication_fix;
    if (loss.cause == LogLoss::Cause::minimum_raised) why = because::minimum_raised;
    if (loss.cause == LogLoss::Cause::elr_cleared) why = because::elr_cleared_before_loss;
    if (loss.cause == LogLoss::Cause::unclean_election)
        why = topic_setting(scenario, names.text(loss.partition.topic),
                            "unclean.leader.election.enable", "false") == "true"
                  ? because::unclean_election_enabled
                  : because::unclean_election;
    if (const scenario::Topic* topic = scenario.topic(names.text(loss.partition.topic));
        topic != nullptr && loss.cause != LogLoss::Cause::defect && !topic->deleted &&
        topic->replication_factor == 1 && !has_fired(scenario::Reassign::word))
        why = because::one_replica;
    return {why, partition_name(loss.partition), static_cast<std::int32_t>(index)};
}

Allowance RunRecord::corrupted(const Hit& hit, std::string subject) const {
    const auto file = std::ranges::find(incidents.damaged_files, hit.event,
                                        [](const DamagedFile& one) { return one.hit.event; });
    const auto index = std::ssize(losses_) + (file - incidents.damaged_files.begin());
    return {because::disk_broke_contract, std::move(subject),
            file == incidents.damaged_files.end() ? -1 : static_cast<std::int32_t>(index)};
}

Allowance RunRecord::corrupted(trace::Partition partition, trace::EventId event) const {
    return found_.find(std::array{IncidentKind::leader_corrupted, IncidentKind::metadata_lost},
                       {.partition = partition, .before = event});
}

std::span<const LeaderWrite* const> RunRecord::writes_to(trace::Partition partition) const {
    if (writes_by_name_.empty())
        for (const LeaderWrite& write : incidents.writes)
            writes_by_name_[write.partition].push_back(&write);
    return writes_by_name_[partition];
}

const RunRecord::WriteIndex& RunRecord::index_of(PartitionIndex partition) const {
    const auto [entry, is_new] = writes_.try_emplace(partition);
    WriteIndex& index = entry->second;
    if (!is_new) return index;
    const trace::Partition name = history.partitions()[partition];
    const bool has_loss =
        static_cast<bool>(found_.find(IncidentKind::records_lost, {.partition = name}));
    // After a truncation, another batch with equal bytes may be written at the same offset. The
    // first acknowledgment after a write then tells whose it was.
    std::multimap<std::pair<core::Offset, trace::EventId>, BatchIndex> acknowledged;
    for (BatchIndex i = 0; i < history.batches().size() && has_loss; ++i)
        if (const BatchState& batch = history.batches()[i]; batch.partition == partition)
            acknowledged.emplace(std::pair(batch.base_offset, batch.ended), i);
    for (const LeaderWrite* write : writes_to(name)) {
        const auto add = [&](BatchIndex batch) {
            const BatchState& state = history.batches()[batch];
            for (const RecordRun& run : state.records.runs()) {
                index.runs.push_back({{state.client, run.first},
                                      run.count,
                                      {write->base_offset + run.index, write}});
                index.longest = std::max(index.longest, run.count);
            }
        };
        const auto placed = history.batch_at(partition, write->base_offset, write->content);
        if (placed) add(*placed);
        const auto next = acknowledged.upper_bound({write->base_offset, write->event});
        if (next != acknowledged.end() && next->first.first == write->base_offset &&
            next->second != placed && history.batches()[next->second].content == write->content)
            add(next->second);
    }
    std::ranges::stable_sort(index.runs, {}, &WrittenRun::first);
    return index;
}

std::vector<RunRecord::Write> RunRecord::writes_of(RecordSlot record,
                                                   PartitionIndex partition) const {
    const WriteIndex& index = index_of(partition);
    std::vector<Write> found;
    const RecordSlot lowest{record.client, record.n - index.longest + 1};
    for (auto run = std::ranges::lower_bound(index.runs, lowest, {}, &WrittenRun::first);
         run != index.runs.end() && run->first <= record; ++run)
        if (record.n < run->first.n + run->count)
            found.push_back({run->write.offset + (record.n - run->first.n), run->write.batch});
    std::ranges::sort(found, {}, [](const Write& write) { return write.batch->event; });
    return found;
}

Allowance RunRecord::written_to_deleted_log(RecordSlot record, PartitionIndex partition) const {
    if (incidents.log_deletions.empty() || !record) return {};
    const std::vector<Write> writes = writes_of(record, partition);
    if (writes.empty()) return {};
    const LeaderWrite& last = *writes.back().batch;
    const auto deleted = incidents.log_deletions.find({last.leader, last.partition});
    if (deleted == incidents.log_deletions.end() || deleted->second < last.event) return {};
    // If the topic was deleted only after the write, the record had to be there until then.
    if (has_between(incidents.topic_deletions.at(last.partition.topic), last.event,
                    deleted->second))
        return {};
    return {because::topic_deleted, std::string(topic_of(partition))};
}

trace::EventId RunRecord::next_incident(trace::EventId event) const {
    return *incident_events_.lower_bound(event);
}

trace::EventId RunRecord::dropped_at(RecordSlot record, PartitionIndex partition) const {
    const std::vector<Write> writes = writes_of(record, partition);
    const auto leader_starts = incidents.leader_starts.find(history.partitions()[partition]);
    if (writes.empty() || leader_starts == incidents.leader_starts.end()) return trace::no_event;
    const trace::EventId since = std::max(history.state(record).acked, writes.back().batch->event);
    const core::Offset lowest = std::ranges::min(writes, {}, &Write::offset).offset;
    for (const LeaderStart& one : leader_starts->second)
        if (one.event > since && one.log_end <= lowest) return one.event;
    return trace::no_event;
}

Allowance RunRecord::destroyed(RecordSlot record, PartitionIndex partition,
                               trace::EventId until) const {
    const trace::Partition name = history.partitions()[partition];
    if (!record) return rewritten(name, std::nullopt, trace::no_event);
    const std::vector<Write> writes = writes_of(record, partition);
    if (writes.empty()) return {};
    for (const Write& write : writes) {
        const auto is_hit = [&](const Incident& one) {
            return write.batch->event < one.first || write.batch->epoch < losses_[one.detail].epoch;
        };
        const Exposure exposure{.partition = name,
                                .offset = write.offset,
                                .since = write.batch->event,
                                .before = through(until)};
        if (Allowance lost = found_.find(IncidentKind::records_lost, exposure, is_hit)) return lost;
    }
    return corrupted(name, until);
}

Allowance RunRecord::rewritten(trace::Partition partition, std::optional<core::Offset> offset,
                               trace::EventId event, trace::EventId since) const {
    // A partition that never got another leader has lost records, but has reused no offset.
    const bool is_probe = !offset && event == trace::no_event;
    Allowance lost =
        found_.find(IncidentKind::records_lost,
                    {.partition = partition, .offset = offset, .since = since, .before = event},
                    [&](const Incident& one) {
                        // What the former leader wrote after the election is lost too.
                        return is_probe ? losses_[one.detail].lost_records || one.last > one.first
                                        : one.first != end_of_run;
                    });
    return lost ? lost : corrupted(partition, event);
}

Allowance RunRecord::hit_group(IncidentKind kind, const GroupTerms& group, PartitionIndex partition,
                               trace::EventId event, trace::EventId since,
                               std::optional<core::Offset> offset) const {
    return found_.find(kind, {history.partitions()[partition], std::array{name_of(group.name)},
                              offset, since, through(event)});
}

Allowance RunRecord::offsets_lost(const GroupTerms& group, PartitionIndex partition,
                                  trace::EventId event, trace::EventId since) const {
    if (!group.is_group) return {};
    Allowance expired = hit_group(IncidentKind::offsets_expired, group, partition, event, since);
    return expired ? expired : rewritten(offsets_partition(group), std::nullopt, event, since);
}

Allowance RunRecord::deleted(PartitionIndex partition, std::span<const trace::Name> clients,
                             trace::EventId event) const {
    return found_.find(
        IncidentKind::topic_deleted,
        {.partition = history.partitions()[partition], .who = clients, .before = through(event)});
}

/// At the time of `reload`, was the latest batch of `own`'s producer below the log start offset?
bool RunRecord::has_only_deleted_batches(const LeaderWrite& own,
                                         const SequenceBreak& reload) const {
    const std::span<const LeaderWrite* const> writes = writes_to(own.partition);
    const auto next = std::ranges::lower_bound(writes, reload.event, {}, &LeaderWrite::event);
    const auto latest = std::ranges::find(std::reverse_iterator(next), writes.rend(),
                                          own.producer_id, &LeaderWrite::producer_id);
    return latest != writes.rend() && (*latest)->base_offset < reload.log_start;
}

Allowance RunRecord::sequence_broken(RecordSlot record, PartitionIndex partition,
                                     std::span<const IncidentKind> kinds) const {
    const std::array client{history.clients()[record.client].name};
    Exposure exposure{.partition = history.partitions()[partition], .who = client};
    // Idle producers are forgotten all the time, so that alone voids nothing for the whole run.
    if (!record)
        return found_.find(kinds, exposure, [](const Incident& one) {
            return one.kind != IncidentKind::producer_deleted &&
                   one.kind != IncidentKind::producer_expired;
        });
    const std::vector<Write> writes = writes_of(record, partition);
    if (writes.empty()) return {};
    exposure.since = history.state(record).sent;
    exposure.before = through(writes.back().batch->event);
    return found_.find(kinds, exposure, [&](const Incident& one) {
        if (one.who != trace::Name{}) return true;
        // A broker knows a producer by its ID, not by its client.
        const SequenceBreak& broken = incidents.sequence_breaks.at(one.partition)[one.detail];
        return std::ranges::any_of(writes, [&](const Write& write) {
            if (one.kind == IncidentKind::producer_deleted)
                return has_only_deleted_batches(*write.batch, broken);
            return broken.producer_id == core::no_producer_id ||
                   broken.producer_id == write.batch->producer_id;
        });
    });
}

Allowance RunRecord::database_lost(std::span<const trace::Name> nodes, trace::EventId event) const {
    return found_.find(IncidentKind::database_lost, {.who = nodes, .before = event});
}

Allowance RunRecord::unfinished(std::span<const trace::Name> clients,
                                std::span<const trace::Partition> needed) const {
    const auto endless = [&](trace::Name node) {
        return Allowance{because::still_impaired(scenario, names.text(node)),
                         std::string(names.text(node))};
    };
    if (!ending.settled) return {because::ends_unsettled};
    const Impairments& active = ending.impairments;
    const auto is_involved = [&](trace::Name node) {
        return is_server(node) || std::ranges::find(clients, node) != clients.end();
    };
    for (const trace::Name node : active.degraded)
        if (is_involved(node)) return endless(node);
    for (const auto& [from, to] : active.links)
        if (is_involved(from) && is_involved(to)) return endless(is_server(to) ? from : to);
    // The cluster works around a broker that is down, as long as it has enough replicas.
    // Without KIP-841, a fenced replica can hold back the high watermark until the next write.
    const bool is_available = scenario.cluster.fixes.has(core::Fix::kip_841) && !needed.empty() &&
                              std::ranges::all_of(needed, [&](auto partition) {
                                  return ending.writable.contains(partition);
                              });
    // It also works around controllers that are down, as long as a majority of them runs.
    const auto& controllers = scenario.cluster.controllers;
    const auto voters_down = std::ranges::count_if(
        controllers, [&](const auto& one) { return active.down.contains(name_of(one.id)); });
    const bool has_quorum = voters_down * 2 < std::ssize(controllers);
    for (const trace::Name node : active.down) {
        const bool is_voter =
            std::ranges::count(controllers, names.text(node), &scenario::Controller::id) > 0;
        if (is_voter ? !has_quorum : is_server(node) && !is_available) return endless(node);
    }
    for (const DamagedFile& file : incidents.damaged_files)
        if (is_server(file.hit.node) && !is_available) return corrupted(file.hit, "");
    // A partition whose replicas lost data can stay without a leader, although its brokers run.
    for (std::size_t i = 0; i < losses_.size(); ++i)
        if (losses_[i].cause == LogLoss::Cause::too_many_failures &&
            losses_[i].event == trace::no_event &&
            std::ranges::count(needed, losses_[i].partition) > 0)
            return allowance_for(i);
    // So can one that has no replica left that the controller may elect.
    const bool needs_leaderless =
        needed.empty() || std::ranges::any_of(needed, [&](trace::Partition one) {
            return names.text(one.topic) == ending.unsettled_topic &&
                   !ending.writable.contains(one);
        });
    for (const std::string_view why : {because::elr_cleared, because::last_leader_removed})
        if (needs_leaderless && why == ending.unsettled_because)
            return {why, ending.unsettled_topic};
    for (const trace::Name client : clients)
        if (incidents.busy_at_end.contains(client))
            return {because::still_busy_at_end, std::string(names.text(client))};
    return {};
}

std::span<const PositionReset> RunRecord::resets_of(const GroupTerms& group,
                                                    PartitionIndex partition) const {
    const std::vector<ScopeState>& scopes = history.scopes();
    const auto scope = std::ranges::find(scopes, name_of(group.name), &ScopeState::name);
    if (scope == scopes.end()) return {};
    const auto progress = scope->partitions.find(partition);
    if (progress == scope->partitions.end()) return {};
    return progress->second.resets;
}

const ProcessEnd* RunRecord::end_after(trace::Name node, trace::EventId event) const {
    const auto ends = incidents.process_ends.find(node);
    if (ends == incidents.process_ends.end()) return nullptr;
    const auto next = std::ranges::upper_bound(ends->second, event, {}, &ProcessEnd::event);
    return next == ends->second.end() ? nullptr : &*next;
}

core::Duration RunRecord::time_between(trace::EventId earlier, trace::EventId later) const {
    const auto time_of = [&](trace::EventId event) {
        const auto next = std::ranges::upper_bound(incidents.effect_times, event, {},
                                                   [](const auto& entry) { return entry.first; });
        return next == incidents.effect_times.begin() ? core::Instant{0} : std::prev(next)->second;
    };
    return time_of(later) - time_of(earlier) + Incidents::effect_time_step;
}

bool RunRecord::has_fired(std::string_view action, trace::EventId until) const {
    const trace::Name name = name_of(action);
    for (auto one = incidents.faults_fired.lower_bound({name, trace::Name{}});
         one != incidents.faults_fired.end() && one->first.first == name; ++one)
        if (one->second.front() < until) return true;
    return false;
}

}  // namespace brokerscope::sim
