#pragma once
// Smaller versions of a scenario's document, and its text. Internal to this folder.

#include "sim/scenario/yaml/document.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// From the root to a value: the number of an entry or item at each level.
using NodePath = std::vector<std::size_t>;

scenario::Node& at(scenario::Node& document, const NodePath& path);
std::size_t children_of(const scenario::Node& node);
/// `document` without the children [from, from + count) of the node at `path`.
scenario::Node without(const scenario::Node& document, const NodePath& path, std::size_t from,
                       std::size_t count);
/// Every map and list that has children, the outer ones first; of the document's own entries those
/// that can carry the most: faults, clients, then the rest.
std::vector<NodePath> containers(const scenario::Node& document);
/// Changes that no removal of one part can make: numbers lowered (smallest first), a topic with
/// fewer partitions or replicas, a cluster with fewer brokers, a list of one as that one.
std::vector<scenario::Node> lowered(const scenario::Node& document);

/// `document` with one of the numbers under `key` lowered, within the value at `path`. The steps
/// are coarser than those of `lowered`.
std::vector<scenario::Node> lowered_within(const scenario::Node& document, const NodePath& path,
                                           std::string_view key);
/// The same scenario in fewer words: without the keys that have their default, in short forms.
scenario::Node without_defaults(scenario::Node document);

/// As a person writes it: outer maps by lines, small ones on one.
std::string to_text(const scenario::Node& document);

}  // namespace brokerscope::sim
