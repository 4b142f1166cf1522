#pragma once
// The tree of a scenario, a lesson or a course, from the bytes of its file.

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/input/tree.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope::sim::scenario {

inline constexpr std::size_t document_bytes_max = std::size_t{1} << 20;

/// The document in a file's `bytes` (see encoding.h), or nothing and a diagnostic. `source` goes
/// into every place. An empty text is an error unless `may_be_empty`, then it is null.
std::optional<Node> parse_document(std::string_view bytes, std::int32_t source,
                                   Diagnostics& diagnostics, bool may_be_empty = false);

/// Like `parse_document`, for the text in a trace.
std::optional<Node> parse_stored_document(std::string_view bytes, Diagnostics& diagnostics);

/// The document in text that `to_yaml` wrote, which has no limits.
Node parse_written_document(std::string_view yaml);

}  // namespace brokerscope::sim::scenario
