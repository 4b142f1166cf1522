#pragma once
// Reads a picture of the stage as a person does.

#include "sim/picture/scene/drawing/draw_list.h"

#include <string>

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

/// A message passes over what is on its way.
inline DrawList without_messages(DrawList list) {
    std::erase_if(list.items, [&](const Item& item) {
        return item.entity >= 0 &&
               list.entities[static_cast<std::size_t>(item.entity)].kind == EntityKind::message;
    });
    return list;
}

}  // namespace brokerscope::sim::scene
