#include "sim/judge/view/records/harm.h"

#include "core/base/assert.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace {

std::int64_t& counter_for(Harm::Kind kind, HarmCounts& counts) {
    using enum Harm::Kind;
    switch (kind) {
        case lost:
        case skipped: return counts.lost;
        case written_twice:
        case processed_twice: return counts.duplicated;
        case written_late:
        case processed_late: return counts.out_of_order;
        case bypassed: return counts.bypassed;
        case removed: return counts.removed;
        case failed: return counts.failed;
        case dropped: return counts.dropped;
        case withdrawn: return counts.withdrawn;
        case outdated: return counts.outdated;
        case finding: break;
    }
    UNREACHABLE("a finding is counted by its check");
}

}  // namespace

HarmCounts count_harm(std::span<const Harm> harms, core::trace::EventId event) {
    HarmCounts counts;
    using Counted = std::pair<std::int64_t*, std::vector<RecordId>>;
    std::vector<Counted> records;
    for (const Harm& harm : harms) {
        if (!harm.holds_at(event)) break;
        if (harm.kind == Harm::Kind::finding) {
            counts.findings[std::to_underlying(harm.check)] += harm.count;
            continue;
        }
        std::int64_t* counter = &counter_for(harm.kind, counts);
        const auto known = std::ranges::find(records, counter, &Counted::first);
        (known != records.end() ? *known : records.emplace_back(counter, 0))
            .second.push_back(harm.origin);
    }
    // Each frame counts them, and they come mostly in order.
    for (auto& [counter, own] : records) {
        if (!std::ranges::is_sorted(own)) std::ranges::sort(own);
        *counter = std::ranges::unique(own).begin() - own.begin();
    }
    return counts;
}

}  // namespace brokerscope::sim
