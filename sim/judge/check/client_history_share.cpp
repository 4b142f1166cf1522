// The history of share groups. A start offset takes the place of a consumer group's position and
// committed offset, and no member owns a partition.
#include "sim/judge/check/client_history.h"

#include <algorithm>

namespace brokerscope::sim {

ScopeState::PartitionProgress& ClientHistory::progress_of_group(trace::Name group,
                                                                trace::Partition name) {
    const auto [at, is_new] = scope_of_.try_emplace(group, scopes_.size());
    if (is_new) scopes_.push_back({.name = group});
    return scopes_[at->second].partitions[partition(name)];
}

const ShareDeliveries* ClientHistory::share_deliveries(trace::Name group,
                                                       PartitionIndex partition) const {
    const auto known = scope_of_.find(group);
    if (known == scope_of_.end()) return nullptr;
    const auto& all = scopes_[known->second].partitions;
    const auto found = all.find(partition);
    return found != all.end() && found->second.share.start.is_known() ? &found->second.share
                                                                      : nullptr;
}

void ClientHistory::on(const trace::Event& event, const trace::ShareLoaded& fact) {
    auto& progress = progress_of_group(fact.group, fact.partition);
    if (!progress.share.start.load(event.node, fact)) return;
    if (fact.policy != trace::Name{} || progress.resets.empty())
        progress.resets.push_back({event.node, progress.reader.position, fact.start_offset,
                                   event.id, fact.policy, log_starts_[fact.partition]});
    progress.reader.position = progress.reader.committed = fact.start_offset;
    progress.share.moves.push_back({fact.start_offset, event.id});
}

void ClientHistory::on(const trace::Event& event, const trace::ShareAdvanced& fact) {
    auto& progress = progress_of_group(fact.group, fact.partition);
    progress.share.start.advance(event.node, fact);
    progress.reader.position = progress.reader.committed = progress.share.start.offset;
    progress.share.moves.push_back({progress.share.start.offset, event.id});
}

void ClientHistory::on(const trace::Event&, const trace::ShareAcquired& fact) {
    auto& progress = progress_of_group(fact.group, fact.partition);
    ShareDeliveries& share = progress.share;
    const core::Offset end = fact.offset + fact.count;
    // The delivery count does not include deliveries whose end was never stored.
    for (auto at = share.delivered.first_in(fact.offset, fact.count).value_or(end); at < end;
         at = at + 1)
        if (share.delivered.contains(at)) share.redelivered.insert(at, 1);
    share.delivered.insert(fact.offset, fact.count);
    if (fact.deliveries >= fact.limit) share.last_attempts.insert(fact.offset, fact.count);
    // After a reset, or if the archiving was not stored.
    for (OffsetSet* finished : {&share.accepted, &share.archived, &share.rejected})
        finished->erase(fact.offset, fact.count);
}

void ClientHistory::on(const trace::Event&, const trace::ShareAccepted& fact) {
    auto& progress = progress_of_group(fact.group, fact.partition);
    progress.share.accepted.insert(fact.offset, fact.count);
}

void ClientHistory::on(const trace::Event& event, const trace::ShareArchived& fact) {
    auto& progress = progress_of_group(fact.group, fact.partition);
    progress.share.archived.insert(fact.offset, fact.count);
    if (fact.why == trace::ShareCause::rejected)
        progress.share.rejected.insert(fact.offset, fact.count);
    if (fact.why == trace::ShareCause::deleted)
        progress.resets.push_back({event.node,
                                   fact.offset,
                                   fact.offset + fact.count,
                                   event.id,
                                   {},
                                   fact.offset + fact.count});
}

void ClientHistory::on(const trace::Event&, const trace::ShareReset& fact) {
    auto& progress = progress_of_group(fact.group, fact.partition);
    if (!fact.late) progress.share.reset_to = std::max(progress.share.reset_to, fact.start_offset);
}

}  // namespace brokerscope::sim
