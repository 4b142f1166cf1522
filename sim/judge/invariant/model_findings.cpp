// What the model of the replicas knows at the end of a run, for the checks. See invariants.h.

#include "sim/judge/invariant/invariants.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

std::vector<Unread> Invariants::let_go() const {
    std::vector<Unread> found;
    for (const auto& [partition, model] : models_)
        for (const TracedLog::Batch& batch : model.canonical.batches()) {
            if (batch.base >= model.kept_from) break;
            const core::Offset end = std::min(batch.end(), model.kept_from);
            found.push_back({partition, batch.base, static_cast<std::int32_t>(end - batch.base),
                             batch.content, model.kept_since});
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

std::vector<Unread> Invariants::held_back() const {
    std::vector<Unread> found;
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
        const auto counts = [&, epoch = model.replaced_in](const auto& entry) {
            const bool is_there = entry.second.running && entry.second.epoch >= epoch;
            return is_there || !circumstances_.logs_replaced;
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

}  // namespace brokerscope::sim
