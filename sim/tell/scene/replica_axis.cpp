#include "sim/tell/scene/replica_axis.h"

#include "sim/tell/scene/record_label.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

namespace brokerscope::sim::scene {

namespace {

struct Extent {
    core::Offset start{INT64_MAX};
    core::Offset end{0};
    const ReplicaView* longest = nullptr;
};

Extent extent_of(const Moment& moment, trace::Partition partition) {
    Extent extent;
    for (const ReplicaView& replica : moment.view.replicas()) {
        if (replica.partition != partition) continue;
        extent.start = std::min(extent.start, replica.log_start);
        if (extent.longest == nullptr || replica.log_end > extent.end) extent.longest = &replica;
        extent.end = std::max(extent.end, replica.log_end);
    }
    extent.start = std::min(extent.start, extent.end);
    return extent;
}

/// Offsets in ids such as `record:orders/0@broker-1#3`.
void add_meant(const std::set<std::string, std::less<>>& ids, std::string_view partition,
               std::vector<core::Offset>& wanted) {
    const std::string prefix = fmt::format("record:{}@", partition);
    for (auto at = ids.lower_bound(prefix); at != ids.end() && at->starts_with(prefix); ++at) {
        const std::size_t sign = at->find('#');
        std::int64_t offset = 0;
        if (sign == std::string::npos) continue;
        std::from_chars(at->data() + sign + 1, at->data() + at->size(), offset);
        wanted.push_back(core::Offset{offset});
    }
}

/// Both places of records that a log has twice, the latest first.
void add_copies(const Moment& moment, const ReplicaView& replica,
                std::vector<core::Offset>& wanted) {
    constexpr std::int64_t looked_at = 256;
    std::map<RecordId, core::Offset> first;
    std::vector<core::Offset> copies;
    for (const LogCell& cell :
         cells_of(replica, std::max(replica.log_start, replica.log_end - looked_at),
                  replica.log_end, moment.index)) {
        if (!cell.record) continue;
        const auto [at, fresh] = first.try_emplace(*cell.record, cell.offset);
        if (fresh) continue;
        copies.push_back(at->second);
        copies.push_back(cell.offset);
    }
    wanted.insert(wanted.end(), copies.rbegin(), copies.rend());
}

}  // namespace

std::optional<std::size_t> ReplicaAxis::place_of(core::Offset offset) const {
    const auto at = std::ranges::lower_bound(shown, offset);
    if (at == shown.end() || *at != offset) return std::nullopt;
    return static_cast<std::size_t>(at - shown.begin());
}

std::optional<std::size_t> ReplicaAxis::boundary(core::Offset offset) const {
    if (offset < shown.front() || offset > shown.back() + 1) return std::nullopt;
    return static_cast<std::size_t>(std::ranges::lower_bound(shown, offset) - shown.begin());
}

std::size_t places_for_all(const Moment& moment, trace::Partition partition) {
    const Extent extent = extent_of(moment, partition);
    return static_cast<std::size_t>(extent.end - extent.start) + (extent.start.value > 0 ? 2 : 1);
}

ReplicaAxis axis_of(const Moment& moment, const Look& look, trace::Partition partition,
                    std::size_t places) {
    const Extent extent = extent_of(moment, partition);
    const auto count = static_cast<std::int64_t>(places);
    ReplicaAxis axis;
    if (extent.end.value <= count || extent.end - extent.start <= count) {
        // Places that are to spare go to what was deleted; one of them before the free one.
        const std::int64_t spare = count - (extent.end - extent.start);
        const core::Offset first = extent.end.value <= count
                                       ? core::Offset{0}
                                       : extent.start - (spare > 1 ? spare - 1 : spare);
        for (std::int64_t i = 0; i < count; ++i) axis.shown.push_back(first + i);
        return axis;
    }
    std::vector<core::Offset> wanted;
    const std::string name =
        fmt::format("{}/{}", moment.view.names().text(partition.topic), partition.index);
    add_meant(look.kept, name, wanted);
    add_meant(look.focus, name, wanted);
    for (const ReplicaView& replica : moment.view.replicas())
        if (replica.partition == partition && replica.log_end > replica.log_start)
            wanted.push_back(replica.log_end - 1);
    add_copies(moment, *extent.longest, wanted);
    std::set<core::Offset> shown;
    if (places > 2) shown.insert(extent.end);  // free
    for (const core::Offset offset : wanted)
        if (shown.size() < places && offset >= extent.start && offset < extent.end)
            shown.insert(offset);
    for (core::Offset newest = extent.end - 1; shown.size() < places; newest = newest - 1)
        shown.insert(newest);
    // Never a single one between two: rather no free place.
    for (const core::Offset offset : std::vector(shown.begin(), shown.end()))
        if (shown.contains(offset + 2) && !shown.contains(offset + 1) &&
            shown.erase(extent.end) > 0)
            shown.insert(offset + 1);
    axis.shown.assign(shown.begin(), shown.end());
    axis.is_cut = axis.shown.front() > extent.start;
    return axis;
}

}  // namespace brokerscope::sim::scene
