#include "sim/scenario/yaml/document_walk.h"

#include "sim/scenario/yaml/set_path.h"

#include <utility>

namespace brokerscope::sim::scenario {
namespace {

void walk_from(Node& node, std::vector<std::string>& path,
               const std::function<void(Node&, DocumentPath)>& visit) {
    const auto step = [&](std::string key, Node& child) {
        path.push_back(std::move(key));
        walk_from(child, path, visit);
        path.pop_back();
    };
    for (std::size_t i = 0; i < node.items.size(); ++i) step(std::to_string(i), node.items[i]);
    const bool is_set = path.size() == 3 && path[0] == "variants" && path[2] == "set";
    for (Entry& entry : node.entries) {
        if (!is_set)
            step(entry.key, entry.value);
        else if (auto parts = split_path(entry.key))
            walk_from(entry.value, *parts, visit);
    }
    visit(node, path);
}

}  // namespace

void walk_document(Node& node, std::vector<std::string> path,
                   const std::function<void(Node&, DocumentPath)>& visit) {
    walk_from(node, path, visit);
}

std::optional<core::ConfigRole> settings_at(DocumentPath path) {
    const std::size_t size = path.size();
    if (size == 3 && path[0] == "clients") {
        if (path[2] == "producer") return core::ConfigRole::producer;
        if (path[2] == "consumer" || path[2] == "share-consumer") return core::ConfigRole::consumer;
    }
    if (size == 2 && path[0] == "cluster" &&
        (path[1] == "broker.config" || path[1] == "controller.config"))
        return core::ConfigRole::broker;
    if (size < 2 || path.back() != "config") return std::nullopt;
    if (path[size - 2] == "create-topic") return core::ConfigRole::topic;
    if (path[0] != "cluster") return std::nullopt;
    if (size == 2 || (size == 4 && path[1] == "brokers")) return core::ConfigRole::broker;
    if (size == 4 && path[1] == "topics") return core::ConfigRole::topic;
    return std::nullopt;
}

}  // namespace brokerscope::sim::scenario
