#pragma once
// Changes to YAML trees, as Helm and Kustomize make them. Nodes keep their files and lines, so a
// finding points to the patch. Internal to this module.

#include "sim/scenario/config_files/syntax.h"

namespace brokerscope::sim::config_files {

/// Merges maps key by key. Null removes a key, and anything else replaces it. With
/// `merges_named_items`, lists such as a pod's containers and variables merge by `name`, as in a
/// strategic merge patch of a built-in resource.
void merge_into(YamlNode& base, const YamlNode& more, bool merges_named_items);

/// Applies one operation of a JSON patch (RFC 6902). Returns false if it cannot.
bool apply_operation(YamlNode& root, const YamlNode& operation);

}  // namespace brokerscope::sim::config_files
