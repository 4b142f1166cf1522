#include "sim/judge/account/record_set.h"

#include "core/base/assert.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

void RecordSet::add(std::string_view client, std::int64_t first, std::int64_t count) {
    ASSERT(first >= 1 && count >= 1, "records are numbered from 1");
    auto known = by_client_.find(client);
    if (known == by_client_.end()) known = by_client_.try_emplace(std::string(client)).first;
    std::vector<Range>& ranges = known->second;
    if (!ranges.empty() && ranges.back().end == first)
        ranges.back().end += count;
    else
        ranges.push_back({first, first + count});
}

void RecordSet::close() {
    for (std::vector<Range>& ranges : by_client_ | std::views::values) {
        std::ranges::sort(ranges, {}, &Range::first);
        std::vector<Range> joined;
        for (const Range& range : ranges) {
            if (!joined.empty() && range.first <= joined.back().end)
                joined.back().end = std::max(joined.back().end, range.end);
            else
                joined.push_back(range);
        }
        ranges = std::move(joined);
    }
}

bool RecordSet::contains(std::string_view client, std::int64_t number) const {
    const auto known = by_client_.find(client);
    if (known == by_client_.end()) return false;
    const auto next = std::ranges::upper_bound(known->second, number, {}, &Range::first);
    return next != known->second.begin() && number < std::prev(next)->end;
}

}  // namespace brokerscope::sim
