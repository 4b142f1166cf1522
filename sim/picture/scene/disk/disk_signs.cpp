#include "sim/picture/scene/disk/disk_signs.h"

#include "core/base/assert.h"
#include "sim/judge/view/nodes_named.h"
#include "sim/language/speech.h"
#include "sim/picture/scene/lasting_faults.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <variant>

namespace brokerscope::sim::scene {

namespace {

/// One disk, with the log directory that lies on it.
struct DiskState {
    std::string log_dir;  ///< empty: the broker has one disk
    bool full = false;
    bool hangs = false;
    bool failed = false;
    std::int64_t factor = 1;
    core::Instant since;

    std::optional<DiskTrouble> trouble() const {
        if (full) return DiskTrouble::full;
        if (hangs) return DiskTrouble::hangs;
        if (failed) return DiskTrouble::failed;
        if (factor > 1) return DiskTrouble::slow;
        return std::nullopt;
    }
};

std::vector<DiskState> disks_of(const scenario::Broker& broker) {
    std::vector<DiskState> disks;
    for (std::string& log_dir : broker.log_dirs()) disks.push_back({.log_dir = std::move(log_dir)});
    if (disks.empty()) disks.push_back({});
    return disks;
}

bool lies_on(const DiskState& disk, std::string_view directory) {
    return directory.empty() || disk.log_dir == directory;
}

/// `change` each disk that a fault of this kind keeps as it is, if it is of this kind.
template <class What, class Change>
void strike(std::vector<DiskState>& disks, const LastingFault& fault, const std::string& broker,
            const FaultMoment& moment, const Change& change) {
    const auto* what = std::get_if<What>(&fault.action->what);
    if (what == nullptr) return;
    const auto nodes = nodes_hit(*fault.seen, what->node, moment.scenario, moment.view);
    if (std::ranges::find(nodes, broker) == nodes.end()) return;
    for (DiskState& disk : disks) {
        if (!lies_on(disk, what->log_dir)) continue;
        change(disk, *what);
        disk.since = fault.seen->since;
    }
}

std::vector<DiskSign> signs_of(const std::vector<DiskState>& disks) {
    std::vector<DiskSign> signs;
    for (const DiskState& disk : disks) {
        const auto trouble = disk.trouble();
        if (!trouble) continue;
        auto sign = std::ranges::find(signs, *trouble, &DiskSign::trouble);
        if (sign == signs.end()) {
            signs.push_back({*trouble, {}, disk.factor, disk.failed, disk.since});
            sign = signs.end() - 1;
        }
        sign->log_dirs.push_back(disk.log_dir);
        sign->given_up = sign->given_up && disk.failed;
    }
    for (DiskSign& sign : signs)
        if (sign.log_dirs.size() == disks.size()) sign.log_dirs.clear();
    std::ranges::sort(signs, {}, &DiskSign::trouble);
    return signs;
}

std::string_view name_in_id(DiskTrouble trouble) {
    constexpr std::string_view words[] = {"full", "hangs", "failed", "slow"};
    return words[static_cast<std::size_t>(trouble)];
}

}  // namespace

Translatable words_of(DiskTrouble trouble) {
    switch (trouble) {
        case DiskTrouble::full: return msg("disk is full");
        case DiskTrouble::hangs: return msg("disk hangs");
        case DiskTrouble::failed: return msg("disk has failed");
        case DiskTrouble::slow: return msg("disk is slow");
    }
    UNREACHABLE("a trouble that is none");
}

std::string DiskSign::id(std::string_view broker) const {
    return fmt::format("mark:disk:{}@{}", name_in_id(trouble), broker);
}

std::string DiskSign::title(std::string_view language) const {
    const Speech say(language);
    std::string disk =
        log_dirs.empty() ? say("disk ") : fmt::format("{} ", fmt::join(log_dirs, say(", ")));
    switch (trouble) {
        case DiskTrouble::full: return disk.append(say("full"));
        case DiskTrouble::hangs: return disk.append(say("hangs"));
        case DiskTrouble::failed: return disk.append(say(msg("a disk", "failed")));
        case DiskTrouble::slow: return disk + say("{}× slower", factor);
    }
    UNREACHABLE("a trouble that is none");
}

std::string DiskSign::meaning(std::string_view language) const {
    const Speech say(language);
    std::string no_more = given_up
                              ? say("The broker does not use this disk again until it restarts.")
                              : std::string();
    const auto with = [&](const std::string& words) {
        return no_more.empty() ? words : words + say.space() + no_more;
    };
    switch (trouble) {
        case DiskTrouble::full: return with(say("The next write will fail for lack of space."));
        case DiskTrouble::hangs:
            return with(say("Every write blocks until the disk responds again."));
        case DiskTrouble::failed: return no_more;
        case DiskTrouble::slow:
            return say("Every device operation takes {} times as long.", factor);
    }
    UNREACHABLE("a trouble that is none");
}

DiskSigns::DiskSigns(const FaultMoment& moment) {
    const std::vector<LastingFault> faults = lasting_faults(moment);
    if (faults.empty() && moment.view.failed_log_dirs().empty()) return;
    for (const scenario::Broker& broker : moment.scenario.cluster.brokers) {
        std::vector<DiskState> disks = disks_of(broker);
        for (const LastingFault& fault : faults) {
            strike<scenario::DiskFull>(disks, fault, broker.id, moment,
                                       [](DiskState& disk, const auto&) { disk.full = true; });
            strike<scenario::DiskStall>(disks, fault, broker.id, moment,
                                        [](DiskState& disk, const auto&) { disk.hangs = true; });
            strike<scenario::DiskSlow>(
                disks, fault, broker.id, moment,
                [](DiskState& disk, const auto& slow) { disk.factor = slow.factor; });
        }
        for (const FailedLogDir& failed : moment.view.failed_log_dirs())
            for (DiskState& disk : disks)
                if (moment.view.names().text(failed.node) == broker.id &&
                    lies_on(disk, moment.view.names().text(failed.directory))) {
                    if (!disk.trouble()) disk.since = failed.since;
                    disk.failed = true;
                }
        if (auto signs = signs_of(disks); !signs.empty()) signs_[broker.id] = std::move(signs);
    }
}

const std::vector<DiskSign>& DiskSigns::of(std::string_view broker) const {
    static const std::vector<DiskSign> none;
    const auto found = signs_.find(broker);
    return found == signs_.end() ? none : found->second;
}

bool DiskSigns::has(DiskTrouble trouble) const {
    return std::ranges::any_of(signs_, [&](const auto& broker) {
        return std::ranges::find(broker.second, trouble, &DiskSign::trouble) != broker.second.end();
    });
}

void draw_disk(Sketch& sketch, DiskTrouble trouble, Rect rect, const Theme& theme, double line) {
    const double lid = rect.height * 0.3;
    const Colour colour = trouble == DiskTrouble::slow ? theme.edge : theme.ink;
    const Brush fill{trouble == DiskTrouble::full ? theme.ink : theme.panel};
    const Pen pen{colour, line};
    sketch.box({rect.x, rect.y + lid / 2, rect.width, rect.height - lid / 2}, lid / 2, fill, pen);
    sketch.ellipse({rect.x, rect.y, rect.width, lid}, fill,
                   {trouble == DiskTrouble::full ? theme.panel : colour, line});
    const Rect front{rect.x + rect.width * 0.24, rect.y + lid * 1.45, rect.width * 0.52,
                     rect.height - lid * 1.9};
    const Pen strong{colour, line * 1.4};
    switch (trouble) {
        case DiskTrouble::full: return;
        case DiskTrouble::hangs:
            for (const double x : {front.x + front.width * 0.2, front.right() - front.width * 0.2})
                sketch.line({x, front.y}, {x, front.bottom()}, strong);
            return;
        case DiskTrouble::failed:
            sketch.line({front.x, front.y}, {front.right(), front.bottom()}, strong);
            sketch.line({front.x, front.bottom()}, {front.right(), front.y}, strong);
            return;
        case DiskTrouble::slow: {
            const double left = rect.x + rect.width * 0.15;
            const double step = rect.width * 0.7 / 4;
            std::vector<Point> zigzag;
            zigzag.reserve(5);
            for (int i = 0; i < 5; ++i)
                zigzag.push_back({left + i * step,
                                  front.centre().y + (i % 2 == 0 ? 1 : -1) * front.height * 0.3});
            sketch.polyline(std::move(zigzag), strong);
            return;
        }
    }
}

void draw_crack(Sketch& sketch, const Rect& cell, const Theme& theme, double line) {
    // Down its right edge, so that its number can be read.
    const double side = std::min(cell.width * 0.2, cell.height * 0.22);
    std::vector<Point> way;
    for (int i = 0; i < 5; ++i)
        way.push_back({cell.right() - (i % 2 == 0 ? 0 : side), cell.y + cell.height * i / 4});
    sketch.polyline(way, {theme.panel, line * 3.5});
    sketch.polyline(way, {theme.violation, line * 1.6});
}

}  // namespace brokerscope::sim::scene
