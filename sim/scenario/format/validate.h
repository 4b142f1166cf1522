#pragma once
// Does a document have the shape of the format? Every difference is a diagnostic.

#include "sim/scenario/event_fields.h"
#include "sim/scenario/format/shape.h"
#include "sim/scenario/settings/settings.h"
#include "sim/scenario/yaml/document.h"

#include <optional>

namespace brokerscope::sim::scenario {

/// Judges `node` against `shape`, and all below it. Returns whether every part could be read: no
/// key is unknown, and no value stands where a map or a list belongs, or the reverse.
bool validate(const Node& node, const Shape& shape, Diagnostics& diagnostics);

/// The role whose settings stand in a map with these names; nothing if it holds none.
std::optional<core::ConfigRole> settings_of(Names names);

/// The message for a key that `shape` does not have.
std::string unknown_key(std::string_view key, const Shape& shape);

/// What may stand beside the fields of an event: the names of `node`, `record` and `offset`, as far
/// as they mean something for this kind, and of its fields.
std::vector<std::string_view> condition_names(const EventKind& kind);

}  // namespace brokerscope::sim::scenario
