#include "core/group/pending_offsets.h"

#include <utility>

namespace brokerscope::core {

void PendingOffsets::add(ProducerId producer, Pending pending) {
    Key key = key_of(pending.key);
    if (by_key_[key].insert_or_assign(producer, std::move(pending)).second)
        by_producer_[producer].push_back(std::move(key));
}

void PendingOffsets::supersede(const OffsetCommitKey& key, Offset at) {
    if (by_key_.empty()) return;
    if (const auto found = by_key_.find(key_of(key)); found != by_key_.end())
        for (auto& [producer, pending] : found->second) pending.is_superseded |= pending.at < at;
}

void PendingOffsets::remove(const OffsetCommitKey& key) { by_key_.erase(key_of(key)); }

std::vector<PendingOffsets::Pending> PendingOffsets::take(ProducerId producer) {
    std::vector<Pending> effective;
    const auto keys = by_producer_.extract(producer);
    if (!keys) return effective;
    for (const Key& key : keys.mapped()) {
        const auto found = by_key_.find(key);
        if (found == by_key_.end()) continue;
        if (const auto own = found->second.extract(producer); own && !own.mapped().is_superseded)
            effective.push_back(std::move(own.mapped()));
        if (found->second.empty()) by_key_.erase(found);
    }
    return effective;
}

bool PendingOffsets::has(std::string_view group, std::string_view topic,
                         std::int32_t partition) const {
    return by_key_.contains(std::tuple(group, topic, partition));
}

std::vector<OffsetCommitKey> PendingOffsets::keys_of(std::string_view group) const {
    std::vector<OffsetCommitKey> keys;
    for (auto at = by_key_.lower_bound(std::tuple(group, std::string_view{}, INT32_MIN));
         at != by_key_.end() && std::get<0>(at->first) == group; ++at)
        keys.push_back(at->second.begin()->second.key);
    return keys;
}

}  // namespace brokerscope::core
