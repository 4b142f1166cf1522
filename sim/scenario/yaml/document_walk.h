#pragma once
// Visits the values of a scenario document by their paths, including the values that variants set.

#include "core/config/config_table.h"
#include "sim/scenario/yaml/document.h"

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim::scenario {

/// Keys and list indexes from the top of a scenario, as in `--set`.
using DocumentPath = std::span<const std::string>;

/// Calls `visit` for every value below `node`, and then for `node`, which is at `path`. A value in
/// a variant's `set` has the path that it is set at.
void walk_document(Node& node, std::vector<std::string> path,
                   const std::function<void(Node&, DocumentPath)>& visit);

/// Whose settings the map at `path` holds; nothing if it holds none.
std::optional<core::ConfigRole> settings_at(DocumentPath path);

}  // namespace brokerscope::sim::scenario
