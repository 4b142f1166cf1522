#pragma once
// What a viewer can see in a series of frames, and in one still.

#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/motion.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

namespace brokerscope::sim {

inline constexpr double frame_seconds = 1.0 / 60;

inline double way_between(scene::Point a, scene::Point b) {
    return std::hypot(a.x - b.x, a.y - b.y);
}

/// Follows every sprite from frame to frame.
class FrameWatcher {
public:
    /// The longest way of any corner since the last frame, except for messages. What is new and not
    /// faint must be where something was before, so that nothing can jump by taking another
    /// identity.
    double longest_way(const scene::DrawList& frame) {
        double longest = 0;
        for (const scene::Sprite& now : frame.sprites) {
            if (now.kind == scene::Sprite::Kind::message) continue;
            if (const auto known = before_.find(now.id); known != before_.end())
                longest = std::max(longest, way_of(known->second, now.rect));
            else if (!before_.empty() && now.kind != scene::Sprite::Kind::frame &&
                     now.opacity > 0.3)
                longest = std::max(longest, way_from_nearest(now.rect));
        }
        before_.clear();
        for (const scene::Sprite& now : frame.sprites) before_[now.id] = now.rect;
        return longest;
    }

private:
    static double way_of(scene::Rect a, scene::Rect b) {
        return std::max(way_between({a.x, a.y}, {b.x, b.y}),
                        way_between({a.right(), a.bottom()}, {b.right(), b.bottom()}));
    }
    double way_from_nearest(scene::Rect rect) const {
        double least = 1e9;
        for (const auto& [id, old] : before_)
            least = std::min(least, way_between(old.centre(), rect.centre()));
        return least;
    }

    std::map<std::uint64_t, scene::Rect> before_;
};

/// The cards in flight that are not on a trail. `waiting` is the color of one that has arrived.
inline std::vector<std::string> cards_off_their_trails(const scene::DrawList& frame,
                                                       scene::Colour waiting) {
    const auto passes = [](const scene::Item& line, scene::Point at) {
        return line.kind == scene::Item::Kind::polyline && !line.points.empty() &&
               way_between(line.points.back(), at) < 20;
    };
    std::vector<std::string> found;
    for (std::size_t i = 1; i < frame.items.size(); ++i) {
        const scene::Item& text = frame.items[i];
        const scene::Point at = text.rect.centre();
        const auto is_message = [&](const scene::Sprite& one) {
            return one.kind == scene::Sprite::Kind::message && one.rect == text.rect;
        };
        if (text.text.starts_with('#') && frame.items[i - 1].fill.colour != waiting &&
            std::ranges::any_of(frame.sprites, is_message) &&
            std::ranges::none_of(frame.items, [&](const auto& line) { return passes(line, at); }))
            found.push_back(text.text);
    }
    return found;
}

/// The cards, messages and nodes of a still that would jump, because they are no sprites.
inline std::vector<std::string> things_without_identity(const scene::DrawList& still) {
    using enum scene::EntityKind;
    std::vector<std::string> ids;
    for (const scene::Item& item : still.items) {
        if (item.entity < 0 || item.sprite >= 0) continue;
        const scene::Entity& entity = still.entities[static_cast<std::size_t>(item.entity)];
        if (entity.kind == record || entity.kind == message || entity.kind == node)
            ids.push_back(entity.id);
    }
    return ids;
}

inline scene::Rect ink_of(const scene::Item& text) {
    const double width = scene::text_width(text.text, text.style);
    const double spare = text.rect.width - width;
    return {text.rect.x + (text.style.align == scene::Align::left     ? 0
                           : text.style.align == scene::Align::centre ? spare / 2
                                                                      : spare),
            text.rect.centre().y - text.style.size * 0.4, width, text.style.size * 0.8};
}

/// Each badge or message of a still that covers one of `names`, or another of its kind.
inline std::vector<std::string> coverings(const scene::DrawList& still,
                                          const std::set<std::string>& names) {
    std::vector<std::pair<std::string, scene::Rect>> seen;
    std::vector<std::string> found;
    for (std::size_t i = 1; i < still.items.size(); ++i) {
        const scene::Item& text = still.items[i];
        const scene::Item& below = still.items[i - 1];
        if (text.kind != scene::Item::Kind::text) continue;
        const bool is_pill = below.rect == text.rect && below.radius * 2.01 > below.rect.height;
        const bool is_message =
            text.sprite >= 0 && still.sprites[static_cast<std::size_t>(text.sprite)].kind ==
                                    scene::Sprite::Kind::message;
        if (!is_pill && !is_message && !names.contains(text.text)) continue;
        const scene::Rect rect = is_pill || is_message ? text.rect.inset(0.5) : ink_of(text);
        for (const auto& [other, place] : seen)
            if (place.intersects(rect))
                found.push_back(fmt::format("'{}' covers '{}'", text.text, other));
        seen.emplace_back(text.text, rect);
    }
    return found;
}

}  // namespace brokerscope::sim
