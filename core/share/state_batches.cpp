#include "core/share/state_batches.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace brokerscope::core {

std::vector<StateBatch> combine_batches(const std::vector<StateBatch>& batches,
                                        std::int64_t start_offset) {
    using Rank = std::pair<std::int16_t, std::int8_t>;
    std::vector<std::tuple<std::int64_t, bool, Rank>> edges;
    for (const StateBatch& batch : batches) {
        const std::int64_t first = std::max(batch.first_offset, start_offset);
        if (batch.last_offset < first || batch.last_offset == INT64_MAX) continue;
        const Rank rank{batch.delivery_count, batch.delivery_state};
        edges.emplace_back(first, true, rank);
        edges.emplace_back(batch.last_offset + 1, false, rank);
    }
    std::ranges::sort(edges);

    std::vector<StateBatch> combined;
    std::multiset<Rank> open;
    std::int64_t from = 0;
    for (const auto& [offset, opens, rank] : edges) {
        if (!open.empty() && from < offset) {
            const auto [count, state] = *open.rbegin();
            if (combined.empty() ||
                combined.back() != StateBatch{combined.back().first_offset, from - 1, state, count})
                combined.push_back({from, from, state, count});
            combined.back().last_offset = offset - 1;
        }
        from = offset;
        if (opens)
            open.insert(rank);
        else
            open.erase(open.find(rank));
    }
    return combined;
}

}  // namespace brokerscope::core
