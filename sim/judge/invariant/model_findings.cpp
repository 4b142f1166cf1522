// What the model of the replicas knows at the end of a run, for the checks. See invariants.h.

#include "sim/judge/invariant/invariants.h"

#include "sim/judge/guarantee/because.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

namespace brokerscope::sim {

std::vector<Unread> Invariants::let_go() const {
    std::vector<Unread> found;
    for (const auto& [partition, model] : models_)
        for (const TracedLog::Batch& batch : model.canonical.batches()) {
            if (batch.base >= model.kept_from) break;
            // DeleteRecords can remove a batch in several steps.
            auto start = model.starts.upper_bound(batch.base);
            for (core::Offset from = batch.base; from < batch.end() && start != model.starts.end();
                 ++start) {
                const core::Offset end = std::min(batch.end(), start->first);
                found.push_back({partition, from, static_cast<std::int32_t>(end - from),
                                 batch.content, start->second,
                                 static_cast<std::int32_t>(from - batch.base)});
                from = end;
            }
        }
    return found;
}

std::vector<Unread> Invariants::compacted() const {
    std::vector<Unread> found;
    for (const auto& [partition, model] : models_) {
        if (model.clean_to == core::Offset{0}) continue;
        for (const TracedLog::Batch& batch : model.canonical.batches())
            found.push_back({partition, batch.base, batch.count, batch.content, model.clean_since});
    }
    return found;
}

std::vector<Unread> Invariants::logs() const {
    std::vector<Unread> found;
    for (const auto& [partition, model] : models_) {
        for (const TracedLog::Batch& batch : model.canonical.batches())
            found.push_back({partition, batch.base, batch.count, batch.content});
        const std::optional<trace::Name> leader = leader_of(partition);
        if (!leader) continue;
        for (const TracedLog::Batch& batch : model.replicas.at(*leader).log.batches())
            if (batch.base >= model.canonical.end())
                found.push_back({partition, batch.base, batch.count, batch.content});
    }
    return found;
}

/// What the leader has beyond the committed log is not lost either. Without a leader, any replica
/// could have been the next.
void Invariants::note_deleted(trace::Partition partition, const PartitionModel& model,
                              trace::EventId event) {
    const auto add = [&](std::vector<Unread>& list, const TracedLog::Batch& batch) {
        list.push_back({partition, batch.base, batch.count, batch.content, event});
    };
    for (const TracedLog::Batch& batch : model.let_go_before) add(deleted_held_back_, batch);
    for (const TracedLog::Batch& batch : model.canonical.batches()) add(deleted_, batch);
    const std::optional<trace::Name> leader = leader_of(partition);
    for (const auto& [node, replica] : model.replicas)
        for (const TracedLog::Batch& batch : replica.log.batches())
            if (batch.base >= model.canonical.end() && leader.value_or(node) == node)
                add(deleted_held_back_, batch);
}

std::vector<Unread> Invariants::held_back() const {
    std::vector<Unread> found = deleted_held_back_;
    for (const auto& [partition, model] : models_)
        for (const TracedLog::Batch& batch : model.let_go_before)
            found.push_back({partition, batch.base, batch.count, batch.content});
    for (const auto& [partition, model] : models_)
        for (const auto& [node, replica] : model.replicas) {
            if (!replica.running || !is_legitimate(model, replica)) continue;
            for (const TracedLog::Batch& batch : replica.log.batches())
                if (batch.base >= replica.hw)
                    found.push_back({partition, batch.base, batch.count, batch.content});
        }
    return found;
}

std::vector<Divergence> Invariants::divergences() const {
    std::vector<Divergence> found;
    for (const auto& [partition, model] : models_) {
        // A broker that is down or cut off for good may keep what all others have lost.
        const auto counts = [&, &known = model, epoch = model.replaced_in](const auto& entry) {
            const bool is_there = entry.second.running && entry.second.epoch >= epoch;
            return (is_there || epoch == core::no_leader_epoch) && is_assigned(known, entry.first);
        };
        const auto first = std::ranges::find_if(model.replicas, counts);
        if (first == model.replicas.end()) continue;
        const Replica& reference = first->second;
        for (const auto& [node, replica] : model.replicas | std::views::filter(counts)) {
            const core::Offset limit = std::min(reference.hw, replica.hw);
            const core::Offset start =
                std::max({reference.log.start(), replica.log.start(), model.clean_to});
            const auto& theirs = replica.log.batches();
            for (const TracedLog::Batch& batch : reference.log.batches()) {
                if (batch.end() > limit) break;
                if (batch.base < start) continue;
                const auto at =
                    std::ranges::lower_bound(theirs, batch.base, {}, &TracedLog::Batch::base);
                const bool same = at != theirs.end() && at->base == batch.base &&
                                  at->count == batch.count && at->content == batch.content;
                if (!same)
                    found.push_back({partition, batch.base, batch.end(), replica.last_event});
            }
        }
    }
    return found;
}

std::optional<Invariants::Storage> Invariants::storage_of(trace::Partition partition,
                                                          trace::Name node) const {
    const auto model = models_.find(partition);
    if (model == models_.end()) return std::nullopt;
    const auto replica = model->second.replicas.find(node);
    if (replica == model->second.replicas.end()) return std::nullopt;
    const Replica& found = replica->second;
    // A broker that crashes while it deletes a reassigned replica does not report the deletion.
    if (!found.storage_open && !is_assigned(model->second, node)) return std::nullopt;
    return Storage{found.storage_open, found.storage_lost, found.log, model->second.clean_to,
                   found.synced};
}

void Invariants::add_stored_fault(trace::EventId end, core::Instant time, std::string what) {
    broke(Invariant::log, end, time, std::move(what));
}

void Invariants::add_stored_fault(trace::Partition partition, trace::Name node, trace::EventId end,
                                  core::Instant time, std::string what) {
    if (const auto damage = damage_of(partition, node))
        return leave_unjudged(Invariant::log, *damage);
    add_stored_fault(end, time, std::move(what));
}

void Invariants::add_committed_fault(trace::EventId end, core::Instant time, std::string what) {
    broke_group(end, time, std::move(what));
}

void Invariants::add_unsettled(trace::EventId now, core::Instant time) {
    broke(Invariant::conv, now, time,
          "all faults have ended, but some replicas are still down, lagging or divergent");
}

std::optional<trace::Name> Invariants::leader_of(trace::Partition partition) const {
    const auto model = models_.find(partition);
    if (model == models_.end()) return std::nullopt;
    for (const auto& [node, replica] : model->second.replicas)
        if (replica.running && is_legitimate(model->second, replica)) return node;
    return std::nullopt;
}

bool Invariants::is_deposed_unheard(trace::Name node) const {
    // A broker that has missed a deletion would serve the old topic under the new one's name.
    if (deleted_logs_.has_any_on([&](trace::Name holder) { return holder == node; })) return true;
    return std::ranges::any_of(models_, [&](const auto& entry) {
        const auto at = entry.second.replicas.find(node);
        return at != entry.second.replicas.end() && at->second.leads &&
               !is_legitimate(entry.second, at->second);
    });
}

std::optional<trace::Name> Invariants::deposed_leader_of(trace::Partition partition) const {
    const auto model = models_.find(partition);
    if (model == models_.end()) return std::nullopt;
    for (const auto& [node, replica] : model->second.replicas)
        if (replica.leads && !is_legitimate(model->second, replica)) return node;
    return std::nullopt;
}

core::Offset Invariants::leaders_watermark(trace::Partition partition) const {
    const auto leader = leader_of(partition);
    return leader ? models_.at(partition).replicas.at(*leader).hw : core::Offset{0};
}

std::map<trace::Name, core::Offset> Invariants::watermarks(trace::Partition partition) const {
    std::map<trace::Name, core::Offset> found;
    if (const auto model = models_.find(partition); model != models_.end())
        for (const auto& [node, replica] : model->second.replicas) found[node] = replica.hw;
    return found;
}

core::Offset Invariants::high_watermark(trace::Partition partition) const {
    const auto at = models_.find(partition);
    return at == models_.end() ? core::Offset{0} : at->second.true_hw;
}

std::set<trace::Partition> Invariants::writable() const {
    std::set<trace::Partition> found;
    for (const auto& [partition, model] : models_)
        if (leader_of(partition) &&
            std::cmp_greater_equal(model.isr.count, model.min_insync_replicas))
            found.insert(partition);
    return found;
}

/// Who runs will hear of a deleted topic, and until then answers as if it were there.
bool Invariants::knows_of_deleted_topics() const {
    return !deleted_logs_.has_any_on([&](trace::Name node) {
        const auto known = registered_.find(node);
        return known != registered_.end() && known->second;
    });
}

bool Invariants::has_converged(trace::Partition partition, const PartitionModel& model) const {
    const bool is_unheard_of =
        model.replicas.empty() && model.controller_epoch == core::no_leader_epoch;
    if (model.is_deleted || is_unheard_of) return true;
    const auto leader = std::ranges::find_if(model.replicas, [&](const auto& entry) {
        return entry.second.running && is_legitimate(model, entry.second);
    });
    if (leader == model.replicas.end()) return false;
    const core::Offset end = leader->second.log.end();
    if (model.true_hw != end) return false;
    // Offsets may be committed for ever; a follower learns of the last one with the next.
    const bool is_internal = names_.text(partition.topic).starts_with("__");
    return std::ranges::all_of(model.replicas, [&](const auto& entry) {
        const Replica& replica = entry.second;
        return !replica.running || !is_assigned(model, entry.first) ||
               (replica.log.end() == end && (is_internal || replica.hw == end));
    });
}

bool Invariants::replicas_are_equal() const {
    return knows_of_deleted_topics() && std::ranges::all_of(models_, [&](const auto& entry) {
               return has_converged(entry.first, entry.second);
           });
}

void Invariants::judge_convergence(trace::EventId now, core::Instant time) {
    judge_convergence(now, time, {});
}

void Invariants::judge_convergence(trace::EventId now, core::Instant time,
                                   const Throttle& throttle) {
    const Incidents& incidents = circumstances_.incidents;
    bool is_violated = !knows_of_deleted_topics() && !incidents.damaged_controller;
    std::int64_t throttled_bytes = 0;
    for (const auto& [partition, model] : models_)
        if (throttle.topics.contains(partition.topic))
            throttled_bytes += model.written_bytes * std::ssize(model.replicas);
    const bool is_throttle_low =
        throttled_bytes / (settle_limit.ns / core::seconds(1).ns) >= throttle.rate;
    bool has_damage = false;
    bool has_commit_in_flight = false;
    for (const auto& [partition, model] : models_) {
        if (has_converged(partition, model)) continue;
        std::optional<Promise> damage = damage_of(partition, {});
        for (const auto& [node, replica] : model.replicas) {
            if (!damage) damage = damage_of(partition, node);
            // One corrupted log can keep a whole broker from starting.
            for (const DamagedFile& file : incidents.damaged_files)
                if (!damage && !replica.running && file.hit.node == node)
                    damage = reason(because::disk_broke_contract, name(partition), {file.hit});
        }
        const bool is_in_sync =
            model.isr.count ==
            std::ranges::count_if(model.replicas, [&, &known = model](const auto& entry) {
                return is_assigned(known, entry.first);
            });
        // A throttle applies only to replicas outside the ISR (KIP-73).
        if (!damage && !is_in_sync && is_throttle_low &&
            throttle.topics.contains(partition.topic) && leader_of(partition))
            damage = reason(because::replica_throttled, name(partition), {});
        if (damage) leave_unjudged(Invariant::conv, *damage);
        // An application can write forever, such as one whose transactions always time out. On a
        // slow network, its last write is in flight for seconds.
        if (!damage && is_in_sync && time - model.written_at < core::seconds(5)) {
            leave_unjudged(Invariant::conv, {.because = std::string(because::ends_unsettled)});
            continue;
        }
        const bool is_only_busy = is_in_sync && names_.text(partition.topic).starts_with("__");
        has_damage |= damage.has_value();
        has_commit_in_flight |= !damage && is_only_busy;
        is_violated |= !damage && !is_only_busy;
    }
    // A damaged partition never converges, so its run ends at a time limit, maybe during a commit.
    if (!is_violated && (!has_commit_in_flight || has_damage)) return;
    if (superseded_.empty()) return add_unsettled(now, time);
    // Such a broker gets STALE_BROKER_EPOCH for every heartbeat, and does not register again
    // (BrokerLifecycleManager.BrokerHeartbeatResponseEvent).
    leave_unjudged(Invariant::conv,
                   {.because = std::string(because::registered_late),
                    .subject = fmt::format("broker-{}", superseded_.begin()->value)});
}

}  // namespace brokerscope::sim
