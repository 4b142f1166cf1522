#include "sim/judge/guarantee/run_record.h"

#include "core/protocol/coordinator_partition.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/judge/guarantee/still_impaired.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope::sim {

namespace {

std::string_view reason_for(SequenceBreak::Kind kind) {
    switch (kind) {
        case SequenceBreak::Kind::first_batch_overtaken: return because::first_batch_overtaken;
        case SequenceBreak::Kind::retry_forgotten: return because::only_last_batch_known;
        case SequenceBreak::Kind::retry_renumbered: return because::epoch_bump;
        case SequenceBreak::Kind::producer_deleted: return because::producer_deleted;
        case SequenceBreak::Kind::producer_expired: break;
    }
    return because::producer_expired;
}

bool lacks_replication_fix(core::Fixes fixes) {
    using core::Fix;
    return std::ranges::any_of(
        std::array{Fix::kafka_3968, Fix::kafka_15583, Fix::kip_841, Fix::kip_903, Fix::kip_966,
                   Fix::kip_101, Fix::kip_279, Fix::kafka_7128, Fix::kafka_7395},
        [&](Fix fix) { return !fixes.has(fix); });
}

/// Is one of the ordered `events` in [since, until]?
bool has_between(std::span<const trace::EventId> events, trace::EventId since,
                 trace::EventId until) {
    const auto first = std::ranges::lower_bound(events, since);
    return first != events.end() && *first <= until;
}

/// Did the consumer validate its position with a leader that had been replaced, since `since`?
/// After a rebootstrap it has no topic IDs, and so accepts older epochs
/// (Metadata.updateLatestMetadata).
bool validated_with_former_leader(const RunRecord& run, std::span<const Leadership> leaderships,
                                  const PositionReset& reset, trace::EventId since) {
    return std::ranges::any_of(leaderships, [&](const Leadership& former) {
        const auto responses = run.incidents.validations.find({reset.node, former.node});
        const auto successor = std::ranges::find_if(
            leaderships, [&](const Leadership& one) { return one.epoch > former.epoch; });
        if (responses == run.incidents.validations.end() || successor == leaderships.end())
            return false;
        const ProcessEnd* end = run.end_after(former.node, former.from);
        return has_between(
            responses->second, std::max({since, former.from, successor->from}),
            std::min({reset.event, former.to, end == nullptr ? trace::no_event : end->event}));
    });
}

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
                     const RunEnding& run_ending)
    : scenario(run_scenario),
      history(run_history),
      names(run_names),
      circumstances(run_circumstances),
      incidents(run_circumstances.incidents),
      ending(run_ending),
      losses_(incidents.losses) {
    losses_.insert(losses_.end(), ending.losses.begin(), ending.losses.end());
    // A defect allows nothing, unless the scenario asked for it.
    const bool expects_defects = lacks_replication_fix(scenario.cluster.fixes);
    for (std::size_t i = 0; i < losses_.size(); ++i)
        if (losses_[i].cause != LogLoss::Cause::defect || expects_defects)
            losses_of_[losses_[i].partition].push_back(i);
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
    if (incidents.topic_deletions.empty()) return;
    for (const LeaderWrite& write : incidents.writes)
        first_writes_.try_emplace(write.partition.topic, write.event);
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
    const auto damaged = incidents.damaged_leaders.find(partition);
    if (damaged != incidents.damaged_leaders.end() && damaged->second.event < event)
        return corrupted(damaged->second, partition_name(partition));
    const std::optional<Hit>& controller = incidents.damaged_controller;
    if (controller && controller->event < event) return corrupted(*controller, "");
    return {};
}

const RunRecord::WriteIndex& RunRecord::index_of(PartitionIndex partition) const {
    const auto [entry, is_new] = writes_.try_emplace(partition);
    WriteIndex& index = entry->second;
    if (!is_new) return index;
    const trace::Partition name = history.partitions()[partition];
    if (writes_by_name_.empty())
        for (const LeaderWrite& write : incidents.writes)
            writes_by_name_[write.partition].push_back(&write);
    // After a truncation, another batch with equal bytes may be written at the same offset. The
    // first acknowledgment after a write then tells whose it was.
    std::multimap<std::pair<core::Offset, trace::EventId>, BatchIndex> acknowledged;
    for (BatchIndex i = 0; i < history.batches().size() && losses_of_.contains(name); ++i)
        if (const BatchState& batch = history.batches()[i]; batch.partition == partition)
            acknowledged.emplace(std::pair(batch.base_offset, batch.ended), i);
    for (const LeaderWrite* write : writes_by_name_[name]) {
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
    if (const auto losses = losses_of_.find(name); losses != losses_of_.end())
        for (const std::size_t index : losses->second) {
            const LogLoss& loss = losses_[index];
            const auto is_hit = [&](const Write& write) {
                return write.offset >= loss.from &&
                       (write.batch->event < loss.event || write.batch->epoch < loss.epoch);
            };
            if (loss.event <= until && std::ranges::any_of(writes, is_hit))
                return allowance_for(index);
        }
    return corrupted(name, until);
}

/// The last event that a loss takes with it: a deposed leader may continue to write for a while.
trace::EventId RunRecord::end_of(std::size_t index) const {
    const LogLoss& loss = losses_[index];
    const auto [end, is_new] = loss_ends_.try_emplace(index, loss.event);
    if (!is_new) return end->second;
    for (const LeaderWrite& write : incidents.writes)
        if (write.partition == loss.partition && write.epoch < loss.epoch)
            end->second = std::max(end->second, write.event);
    return end->second;
}

Allowance RunRecord::rewritten(trace::Partition partition, std::optional<core::Offset> offset,
                               trace::EventId event, trace::EventId since) const {
    if (const auto losses = losses_of_.find(partition); losses != losses_of_.end())
        for (const std::size_t index : losses->second) {
            const LogLoss& loss = losses_[index];
            if (loss.event < since && end_of(index) < since) continue;
            const bool is_probe = !offset && event == trace::no_event;
            if (is_probe ? loss.lost_records
                         : loss.event < event && offset.value_or(loss.from) >= loss.from)
                return allowance_for(index);
        }
    return corrupted(partition, event);
}

Allowance RunRecord::offsets_lost(const GroupTerms& group, PartitionIndex partition,
                                  trace::EventId event, trace::EventId since) const {
    if (!group.is_group) return {};
    const auto expired =
        incidents.offsets_expired.find({name_of(group.name), history.partitions()[partition]});
    if (expired != incidents.offsets_expired.end() && has_between(expired->second, since, event))
        return {because::offsets_expired, group.name};
    return rewritten(offsets_partition(group), std::nullopt, event, since);
}

std::optional<core::Offset> RunRecord::reset_reach(const GroupTerms& group,
                                                   PartitionIndex partition) const {
    std::optional<core::Offset> reach;
    for (const trace::Name client : {name_of("admin"), trace::Name{}})
        if (const auto commit = incidents.highest_commits.find(
                {name_of(group.name), history.partitions()[partition], client});
            commit != incidents.highest_commits.end())
            reach = std::max(reach.value_or(commit->second), commit->second);
    return reach;
}

Allowance RunRecord::offsets_reset(const GroupTerms& group, PartitionIndex partition, bool forward,
                                   trace::EventId event, trace::EventId since) const {
    using To = scenario::ResetOffsets::To;
    const trace::Name action = name_of(scenario::ResetOffsets::word);
    if (action == trace::Name{}) return {};
    const std::string_view topic = topic_of(partition);
    const auto fired =
        incidents.faults_fired.find({action, name_of(fmt::format("{}, {}", group.name, topic))});
    if (fired == incidents.faults_fired.end()) return {};
    const auto next = std::ranges::upper_bound(fired->second, event);
    if (next == fired->second.begin()) return {};
    // A coordinator rejects the reset while the group has members.
    if (!reset_reach(group, partition)) return {};
    // The admin client may need several attempts, and exits when it is done.
    const ProcessEnd* done = end_after(name_of("admin"), *std::prev(next));
    if (done != nullptr && done->event < since) return {};
    const auto moves_that_way = [&](const scenario::Action& one) {
        const auto* reset = std::get_if<scenario::ResetOffsets>(&one.what);
        return reset != nullptr && reset->group == group.name && reset->topic == topic &&
               reset->to != (forward ? To::earliest : To::latest);
    };
    for (const scenario::Fault& fault : scenario.faults)
        if (may_be(fault.action, moves_that_way))
            return {forward ? because::offsets_reset_forward : because::offsets_reset_back,
                    group.name};
    return {};
}

Allowance RunRecord::deleted(PartitionIndex partition, std::span<const trace::Name> clients,
                             trace::EventId event) const {
    const trace::Name topic = history.partitions()[partition].topic;
    const auto deletions = incidents.topic_deletions.find(topic);
    if (deletions == incidents.topic_deletions.end()) return {};
    const auto next = std::ranges::upper_bound(deletions->second, event);
    if (next == deletions->second.begin()) return {};
    const auto is_earlier = [last = *std::prev(next)](const auto& events, trace::Name name) {
        const auto found = events.find(name);
        return found != events.end() && found->second < last;
    };
    const bool matters =
        is_earlier(first_writes_, topic) || std::ranges::any_of(clients, [&](trace::Name client) {
            return is_earlier(incidents.first_starts, client);
        });
    if (!matters) return {};
    return {because::topic_deleted, std::string(names.text(topic))};
}

/// At the time of `reload`, was the latest batch of `own`'s producer below the log start offset?
bool RunRecord::has_only_deleted_batches(const LeaderWrite& own,
                                         const SequenceBreak& reload) const {
    const std::vector<const LeaderWrite*>& writes = writes_by_name_[own.partition];
    const auto next = std::ranges::lower_bound(writes, reload.event, {}, &LeaderWrite::event);
    const auto latest = std::ranges::find(std::reverse_iterator(next), writes.rend(),
                                          own.producer_id, &LeaderWrite::producer_id);
    return latest != writes.rend() && (*latest)->base_offset < reload.log_start;
}

Allowance RunRecord::reset_by_former_leader(const GroupTerms& group, PartitionIndex partition,
                                            trace::EventId event, trace::EventId since) const {
    const trace::Partition name = history.partitions()[partition];
    const auto leaderships = incidents.leaderships.find(name);
    if (leaderships == incidents.leaderships.end()) return {};
    index_of(partition);
    std::map<trace::Name, const PositionReset*> previous;
    for (const PositionReset& reset : resets_of(group, partition)) {
        const PositionReset* resumed = std::exchange(previous[reset.node], &reset);
        if (reset.event < since || reset.event > event || reset.to < core::Offset{0} ||
            reset.to >= reset.from)
            continue;
        if (resumed != nullptr &&
            validated_with_former_leader(*this, leaderships->second, reset, resumed->event))
            return {because::offset_beyond_former_leader, group.name};
        // Sarama compares its committed offset with the leader's latest before it resumes there.
        const scenario::Client* client = scenario.client(names.text(reset.node));
        if (client != nullptr && client->profile == "sarama") {
            const auto is_before = [&](const Leadership& one) { return one.from < reset.event; };
            if (!scenario.cluster.fixes.has(core::Fix::kip_207) &&
                std::ranges::count_if(leaderships->second, is_before) > 1)
                return {because::without_replication_fix, group.name};
            resumed = &reset;
        } else if (resumed == nullptr || resumed->to != reset.from) {
            continue;
        }
        const auto lacks_position = [&](const Leadership& leader) {
            const ProcessEnd* end = end_after(leader.node, leader.from);
            if (leader.from > reset.event || leader.to < resumed->event ||
                (end != nullptr && end->event < resumed->event))
                return false;
            return std::ranges::any_of(writes_by_name_[name], [&](const LeaderWrite* write) {
                return write->epoch > leader.epoch && write->base_offset < reset.from &&
                       write->event < resumed->event;
            });
        };
        if (std::ranges::any_of(leaderships->second, lacks_position))
            return {because::offset_beyond_former_leader, group.name};
    }
    return {};
}

Allowance RunRecord::sequence_broken(RecordSlot record, PartitionIndex partition,
                                     std::span<const SequenceBreak::Kind> kinds) const {
    const trace::Partition name = history.partitions()[partition];
    const auto breaks = incidents.sequence_breaks.find(name);
    if (breaks == incidents.sequence_breaks.end()) return {};
    const std::vector<Write> writes = record ? writes_of(record, partition) : std::vector<Write>{};
    for (const SequenceBreak& broken : breaks->second) {
        if (std::ranges::find(kinds, broken.kind) == kinds.end()) continue;
        const bool is_deletion = broken.kind == SequenceBreak::Kind::producer_deleted;
        const auto is_of_producer = [&](const Write& write) {
            if (is_deletion) return has_only_deleted_batches(*write.batch, broken);
            return broken.producer_id == core::no_producer_id ||
                   broken.producer_id == write.batch->producer_id;
        };
        // Idle producers are forgotten all the time, so that alone voids nothing for the whole run.
        const bool applies =
            record ? !writes.empty() && history.state(record).sent < broken.event &&
                         broken.event <= writes.back().batch->event &&
                         std::ranges::any_of(writes, is_of_producer)
                   : !is_deletion && broken.kind != SequenceBreak::Kind::producer_expired;
        if (applies) return {reason_for(broken.kind), partition_name(name)};
    }
    return {};
}

Allowance RunRecord::database_lost(std::span<const trace::Name> nodes, trace::EventId event) const {
    for (const trace::Name node : nodes) {
        for (const DamagedFile& file : incidents.damaged_files)
            if (file.hit.node == node && file.hit.event < event)
                return corrupted(file.hit, std::string(names.text(node)));
        const auto wiped = incidents.wiped.find(node);
        if (wiped != incidents.wiped.end() && wiped->second < event)
            return {because::database_wiped, std::string(names.text(node))};
    }
    return {};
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
    const bool is_available = !needed.empty() && std::ranges::all_of(needed, [&](auto partition) {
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
