#include "sim/judge/metrics/distribution.h"

#include "core/base/assert.h"

#include <algorithm>

namespace brokerscope::sim {

std::vector<std::int64_t> Distribution::at(std::span<const int> percents) const {
    ASSERT(!seen_.empty() && std::ranges::is_sorted(percents));
    std::vector<Seen> sorted = seen_;
    std::ranges::sort(sorted, {}, &Seen::value);
    std::int64_t total = 0;
    for (const Seen& one : sorted) total += one.count;
    std::vector<std::int64_t> values;
    std::int64_t passed = 0;
    auto here = sorted.begin();
    for (const int percent : percents) {
        ASSERT(percent > 0 && percent <= 100);
        const std::int64_t rank = (total * percent + 99) / 100;
        while (passed + here->count < rank) passed += (here++)->count;
        values.push_back(here->value);
    }
    return values;
}

}  // namespace brokerscope::sim
