#pragma once
// What is wrong with a picture whatever it shows.

#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/drawing/text_metrics.h"

#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim::scene {

/// Texts that run out of their place, lie on each other or outside.
inline std::vector<std::string> faults_of(const DrawList& list) {
    std::vector<std::string> found;
    std::vector<std::pair<Rect, std::string>> texts;
    for (const Item& item : list.items) {
        if (item.kind != Item::Kind::text) continue;
        const double width = text_width(item.text, item.style);
        if (width > item.rect.width + 0.01) found.push_back("wider than its place: " + item.text);
        if (!has_glyphs(item.text, item.style.face)) found.push_back("no glyph: " + item.text);
        Rect ink = item.rect;
        ink.width = width;
        if (item.style.align == Align::centre) ink.x = item.rect.centre().x - width / 2;
        if (item.style.align == Align::right) ink.x = item.rect.right() - width;
        // Letters reach from a little above the x-height to the descender.
        ink.y = item.rect.centre().y - item.style.size * 0.5;
        ink.height = item.style.size;
        if (!Rect{0, 0, list.size.width, list.size.height}.contains(ink))
            found.push_back("outside: " + item.text);
        for (const auto& [rect, text] : texts)
            if (rect.intersects(ink)) found.push_back(item.text + " lies on " + text);
        texts.emplace_back(ink, item.text);
    }
    return found;
}

}  // namespace brokerscope::sim::scene
