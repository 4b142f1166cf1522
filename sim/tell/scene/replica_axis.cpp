#include "sim/tell/scene/replica_axis.h"

#include "sim/tell/scene/record_label.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <span>

namespace brokerscope::sim::scene {

namespace {

struct Extent {
    core::Offset start{INT64_MAX};
    core::Offset end{0};
    const ReplicaView* longest = nullptr;
};

/// Did one of them never have an offset, or has another record taken it?
bool need_tray(const Moment& moment, trace::Partition partition, const std::vector<Ghost>& ghosts) {
    const ReplicaView* log = moment.view.log_of(partition);
    return std::ranges::any_of(ghosts,
                               [&](const Ghost& ghost) { return ghost.offset < log->log_end; });
}

/// `ghosts`: those that stay at their offsets.
Extent extent_of(const Moment& moment, trace::Partition partition, std::span<const Ghost> ghosts) {
    Extent extent;
    for (const ReplicaView& replica : moment.view.replicas()) {
        if (replica.partition != partition) continue;
        extent.start = std::min(extent.start, replica.log_start);
        if (extent.longest == nullptr || replica.log_end > extent.end) extent.longest = &replica;
        extent.end = std::max(extent.end, replica.log_end);
    }
    for (const Ghost& ghost : ghosts) extent.end = std::max(extent.end, ghost.offset + 1);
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
    const std::vector<Ghost> ghosts = ghosts_of(moment, partition);
    const std::size_t in_tray = need_tray(moment, partition, ghosts) ? ghosts.size() : 0;
    const Extent extent = extent_of(moment, partition, std::span(ghosts).subspan(in_tray));
    return static_cast<std::size_t>(extent.end - extent.start) + (extent.start.value > 0 ? 2 : 1) +
           in_tray;
}

std::size_t places_for_all(const Moment& moment) {
    std::size_t most = 0;
    for (const PartitionView& one : moment.view.partitions())
        if (moment.scenario.topic(moment.view.names().text(one.partition.topic)) != nullptr)
            most = std::max(most, places_for_all(moment, one.partition));
    return most;
}

ReplicaAxis axis_of(const Moment& moment, const Look& look, trace::Partition partition,
                    std::size_t places) {
    ReplicaAxis axis;
    axis.ghosts = ghosts_of(moment, partition);
    axis.has_tray = need_tray(moment, partition, axis.ghosts);
    const Extent extent = extent_of(
        moment, partition, std::span(axis.ghosts).first(axis.has_tray ? 0 : axis.ghosts.size()));
    if (axis.has_tray) {
        // The tray gets the places that the records do not need, and at least a third.
        const auto records =
            std::max<std::size_t>(static_cast<std::size_t>(extent.end - extent.start), 1);
        const std::size_t tray = std::max(places / 3, places - std::min(places, records));
        axis.ghosts_hidden = axis.ghosts.size() - std::min(axis.ghosts.size(), tray);
        axis.ghosts.erase(axis.ghosts.begin(),
                          axis.ghosts.begin() + static_cast<std::ptrdiff_t>(axis.ghosts_hidden));
        places -= axis.ghosts.size();
    }
    const auto count = static_cast<std::int64_t>(places);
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
    add_meant(look.focus, name, wanted);
    for (const ReplicaView& replica : moment.view.replicas())
        if (replica.partition == partition && replica.log_end > replica.log_start)
            wanted.push_back(replica.log_end - 1);
    add_copies(moment, *extent.longest, wanted);
    add_meant(look.kept, name, wanted);
    for (const Harm& harm : moment.harms)
        if (harm.kind == Harm::Kind::written_late && harm.partition == partition &&
            harm.holds_at(moment.view.last_event()))
            wanted.push_back(harm.offset);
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
