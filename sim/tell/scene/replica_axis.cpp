#include "sim/tell/scene/replica_axis.h"

#include "sim/tell/scene/record_label.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <ranges>
#include <set>

namespace brokerscope::sim::scene {

namespace {

struct Extent {
    core::Offset start{INT64_MAX};
    core::Offset end{0};
    const ReplicaView* longest = nullptr;
};

/// The end of a log without the lost records that it still has, which go in their ghosts' places.
core::Offset live_end(const Moment& moment, const ReplicaView& replica,
                      const std::vector<Ghost>& ghosts) {
    core::Offset end = replica.log_end;
    for (const Ghost& ghost : std::views::reverse(ghosts))
        if (ghost.offset + 1 == end && still_holds(moment, replica, ghost)) end = ghost.offset;
    return end;
}

Extent extent_of(const Moment& moment, trace::Partition partition,
                 const std::vector<Ghost>& ghosts) {
    Extent extent;
    for (const ReplicaView& replica : moment.view.replicas()) {
        if (replica.partition != partition) continue;
        extent.start = std::min(extent.start, replica.log_start);
        const core::Offset end = live_end(moment, replica, ghosts);
        if (extent.longest == nullptr || end > extent.end) extent.longest = &replica;
        extent.end = std::max(extent.end, end);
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

std::size_t ReplicaAxis::column_of(std::size_t place) const {
    return place +
           static_cast<std::size_t>(
               std::ranges::upper_bound(ghosts, shown[place], {}, &Ghost::before) - ghosts.begin());
}

std::size_t ReplicaAxis::column_of_ghost(std::size_t ghost) const {
    return ghost + static_cast<std::size_t>(std::ranges::lower_bound(shown, ghosts[ghost].before) -
                                            shown.begin());
}

std::size_t places_for_all(const Moment& moment, trace::Partition partition) {
    const std::vector<Ghost> ghosts = ghosts_of(moment, partition);
    const Extent extent = extent_of(moment, partition, ghosts);
    return static_cast<std::size_t>(extent.end - extent.start) + (extent.start.value > 0 ? 2 : 1) +
           ghosts.size();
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
    const Extent extent = extent_of(moment, partition, axis.ghosts);
    // Ghosts get the places that the records do not need, and at least half.
    const auto records =
        std::max<std::size_t>(static_cast<std::size_t>(extent.end - extent.start), 1);
    const std::size_t for_ghosts = std::max(places / 2, places - std::min(places, records));
    axis.ghosts_hidden = axis.ghosts.size() - std::min(axis.ghosts.size(), for_ghosts);
    axis.ghosts.erase(axis.ghosts.begin(),
                      axis.ghosts.begin() + static_cast<std::ptrdiff_t>(axis.ghosts_hidden));
    places -= axis.ghosts.size();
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
    add_meant(look.kept, name, wanted);
    add_meant(look.focus, name, wanted);
    for (const ReplicaView& replica : moment.view.replicas())
        if (replica.partition == partition && replica.log_end > replica.log_start)
            wanted.push_back(replica.log_end - 1);
    add_copies(moment, *extent.longest, wanted);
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
