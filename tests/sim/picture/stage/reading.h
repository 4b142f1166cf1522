#pragma once
// Reads a picture of the stage as a person does.

#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/drawing/text_metrics.h"

#include <string>
#include <vector>

namespace brokerscope::sim::scene {

/// The texts inside an entity, or of the whole picture, separated by spaces.
inline std::string words_in(const DrawList& list, std::string_view id = {}) {
    const Entity* entity = list.find(id);
    if (entity == nullptr && !id.empty()) return "(not drawn)";
    std::string words;
    for (const Item& item : list.items)
        if (item.kind == Item::Kind::text &&
            (id.empty() || entity->bounds.contains(item.rect.centre())))
            words += (words.empty() ? "" : " ") + item.text;
    return words;
}

/// A line for each text that is cut, lies on another or is outside the picture.
inline std::vector<std::string> unreadable_in(const DrawList& list) {
    std::vector<std::string> faults;
    std::vector<Item> earlier;
    for (Item item : list.items) {
        if (item.text.empty()) continue;
        const double width = text_width(item.text, item.style);
        const double before = (item.rect.width - width) * static_cast<int>(item.style.align) / 2;
        const double height = 0.7 * item.style.size;  // of a capital letter
        item.rect = {item.rect.x + before, item.rect.centre().y - (height / 2), width, height};
        if (item.text.ends_with("…")) faults.push_back(item.text + " is cut");
        if (!Rect{-1, -1, list.size.width + 2, list.size.height + 2}.contains(item.rect))
            faults.push_back(item.text + " is outside");
        for (const Item& other : earlier)
            if (other.rect.intersects(item.rect))
                faults.push_back(item.text + " is on " + other.text);
        earlier.push_back(item);
    }
    return faults;
}

/// A message passes over what is on its way.
inline DrawList without_messages(DrawList list) {
    std::erase_if(list.items, [&](const Item& item) {
        return item.entity >= 0 &&
               list.entities[static_cast<std::size_t>(item.entity)].kind == EntityKind::message;
    });
    return list;
}

}  // namespace brokerscope::sim::scene
