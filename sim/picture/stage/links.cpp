// The connections between nodes, and the faults on them. See routes.h.

#include "sim/picture/scene/way.h"
#include "sim/picture/stage/routes.h"

namespace brokerscope::sim::stage {
namespace {

using scene::Barrier;

/// Ways share their lanes, so each link is selected at the free place that is nearest to its
/// middle.
Rect grip_on(const Path& path, const std::vector<Rect>& taken) {
    const double length = scene::length_of(path);
    const auto around = [&](double part) {
        const Point at = scene::walk(path, length * part).at;
        return Rect{at.x, at.y, 0, 0}.inset(-8);
    };
    for (const double part : {0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9, 0.0, 1.0})
        if (std::ranges::none_of(
                taken, [grip = around(part)](const Rect& one) { return one.intersects(grip); }))
            return around(part);
    return around(0.05);
}

void draw_barrier(Pad& pad, const Path& path, Point at, Barrier there, Barrier back) {
    const scene::Pen pen{pad.theme.panel, 1.6};
    pad.sketch.polyline(path, {pad.theme.edge, 2, scene::Dash::dashed});
    pad.sketch.circle(at, 9, {pad.theme.ink}, pen);
    if (std::max(there, back) == Barrier::slow)
        return pad.sketch.polyline({{at.x, at.y - 5.5}, at, {at.x + 4, at.y + 2}}, pen);
    for (const double x : {at.x - 2.2, at.x + 2.2})
        pad.sketch.line({x - 2, at.y + 5}, {x + 2, at.y - 5}, pen);
    // The direction that still passes.
    const scene::Pen open{pad.theme.edge, 2};
    if (there != Barrier::cut)
        pad.arrow(scene::walk(path, scene::length_of(path) - 10).at, path.back(), open);
    if (back != Barrier::cut) pad.arrow(scene::walk(path, 10).at, path.front(), open);
}

}  // namespace

void draw_links(Pad& pad, const Router& router) {
    constexpr std::size_t idle_max = 80;
    const Source& source = pad.source;
    if (source.barriers == nullptr) return;
    std::vector<std::pair<std::string, std::string>> links = source.barriers->pairs();
    const std::size_t faulty = links.size();
    std::set<std::pair<std::string, std::string>> idle;
    for (const ConnectionView& one : source.view.connections())
        idle.insert(std::minmax({source.text(one.from), source.text(one.to)}));
    for (const auto& link : links) idle.erase(link);
    if (idle.size() <= idle_max && !source.is_live)
        links.insert(links.end(), idle.begin(), idle.end());
    std::vector<Rect> signs;  // they stand still while messages pass
    std::vector<Rect> taken;
    for (const scene::Entity& one : pad.list.entities)
        if (one.kind == EntityKind::message) taken.push_back(one.bounds);
    for (std::size_t i = 0; i < links.size(); ++i) {
        const auto& [a, b] = links[i];
        const Path corners = router(a, b, nullptr);
        if (corners.empty()) continue;
        const Path path = rounded(corners);
        const Barrier there = source.barriers->between(a, b);
        const Barrier back = source.barriers->between(b, a);
        taken.push_back(grip_on(path, taken));
        pad.begin(EntityKind::link, fmt::format("link:{}~{}", a, b), taken.back(),
                  fmt::format("{} ~ {}", a, b),
                  std::min(there, back) == Barrier::cut ? pad.say("cut: nothing arrives")
                  : std::max(there, back) == Barrier::cut
                      ? pad.say("one-way: nothing arrives at {}", there == Barrier::cut ? b : a)
                  : std::max(there, back) == Barrier::slow ? pad.say("slow")
                                                           : pad.say("connected"));
        if (i < faulty)
            draw_barrier(pad, path, signs.emplace_back(grip_on(path, signs)).centre(), there, back);
        pad.sketch.end();
    }
}

}  // namespace brokerscope::sim::stage
