#include "sim/scenario/input/tree.h"

namespace brokerscope::sim::scenario {

const Node* Node::find(std::string_view key) const {
    for (const Entry& entry : entries)
        if (entry.key == key) return &entry.value;
    return nullptr;
}

Node* Node::find(std::string_view key) {
    for (Entry& entry : entries)
        if (entry.key == key) return &entry.value;
    return nullptr;
}

Node& Node::put(std::string_view key, Place key_place, Node value) {
    if (Node* old = find(key)) return *old = std::move(value);
    return entries.emplace_back(std::string(key), key_place, std::move(value)).value;
}

void Node::remove(std::string_view key) {
    std::erase_if(entries, [&](const Entry& entry) { return entry.key == key; });
}

}  // namespace brokerscope::sim::scenario
