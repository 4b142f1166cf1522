#include "core/raft/metadata_fetches.h"

#include <algorithm>

namespace brokerscope::core {

std::vector<ParkedFetch> MetadataFetches::take_with_news(const Raft& raft) {
    return take_if([&](const ParkedFetch& fetch) { return raft.has_news_for(fetch.request); });
}

std::vector<ParkedFetch> MetadataFetches::take_due(Instant now) {
    return take_if([&](const ParkedFetch& fetch) { return fetch.deadline <= now; });
}

std::vector<ParkedFetch> MetadataFetches::take_if(
    const std::function<bool(const ParkedFetch&)>& is_ready) {
    std::vector<ParkedFetch> taken;
    for (auto at = parked_.begin(); at != parked_.end();) {
        if (!is_ready(at->second)) {
            ++at;
            continue;
        }
        taken.push_back(std::move(at->second));
        at = parked_.erase(at);
    }
    return taken;
}

Instant MetadataFetches::next_deadline() const {
    Instant next = Instant::never();
    for (const auto& [connection, fetch] : parked_) next = std::min(next, fetch.deadline);
    return next;
}

}  // namespace brokerscope::core
