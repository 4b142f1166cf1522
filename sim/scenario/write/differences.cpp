#include "sim/scenario/write/differences.h"

#include "core/base/assert.h"
#include "sim/scenario/write/writer.h"
#include "sim/scenario/yaml/document.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scenario {
namespace {

constexpr std::string_view no_settings[] = {"scenario", "title",  "summary", "group",
                                            "teaches",  "source", "seed",    "expect"};

Node document_of(const Scenario& scenario) {
    Node document = parse_written_document(to_yaml(scenario, {.configuration_defaults = true}));
    for (const std::string_view key : no_settings) document.remove(key);
    return document;
}

std::string text_of(const Node& node) {
    switch (node.kind) {
        case Node::Kind::null: return "null";
        case Node::Kind::scalar: return yaml_scalar(node.scalar);
        case Node::Kind::sequence: {
            std::vector<std::string> items;
            for (const Node& item : node.items) items.push_back(text_of(item));
            return flow_list(items);
        }
        case Node::Kind::map: {
            FlowMap map;
            for (const Entry& entry : node.entries) map.add(entry.key, text_of(entry.value));
            return map.text();
        }
    }
    UNREACHABLE("a kind that is none");
}

std::string below(const std::string& path, std::string_view part) {
    const bool has_dots = part.find('.') != std::string_view::npos;
    return fmt::format("{}{}{}{}{}", path, path.empty() ? "" : ".", has_dots ? "\"" : "", part,
                       has_dots ? "\"" : "");
}

/// Goes as deep as both have the same shape; a null pointer stands for what is not there.
void compare(const std::string& path, const Node* first, const Node* second,
             std::vector<Difference>& found) {
    const bool are_both = first != nullptr && second != nullptr;
    if (are_both && first->kind == Node::Kind::map && second->kind == Node::Kind::map) {
        for (const Entry& entry : first->entries)
            compare(below(path, entry.key), &entry.value, second->find(entry.key), found);
        for (const Entry& entry : second->entries)
            if (first->find(entry.key) == nullptr)
                compare(below(path, entry.key), nullptr, &entry.value, found);
    } else if (are_both && first->kind == Node::Kind::sequence &&
               second->kind == Node::Kind::sequence &&
               first->items.size() == second->items.size()) {
        for (std::size_t i = 0; i < first->items.size(); ++i)
            compare(below(path, std::to_string(i)), &first->items[i], &second->items[i], found);
    } else {
        Difference difference{path, first != nullptr ? text_of(*first) : "",
                              second != nullptr ? text_of(*second) : ""};
        if (difference.first != difference.second) found.push_back(std::move(difference));
    }
}

}  // namespace

std::vector<Difference> differences(const Scenario& first, const Scenario& second) {
    const Node one = document_of(first);
    const Node other = document_of(second);
    std::vector<Difference> found;
    compare("", &one, &other, found);
    return found;
}

}  // namespace brokerscope::sim::scenario
