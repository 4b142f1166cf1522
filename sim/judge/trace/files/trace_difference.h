#pragma once
// Do two traces mean the same, though they may have been written by different products?
//
// Compared is what both products can tell: kinds of events that both know, in their order, and of
// those the time, the node and the fields that both know. Left out is what only tells things apart
// (numbers of events, messages and connections), hashes, which every product reckons in its own
// way, and periodic exchanges: how many there are and which are folded says nothing of the story.

#include "sim/judge/trace/files/stored_schema.h"
#include "sim/judge/trace/trace_store.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope::sim {

struct TraceDifference {
    /// Places of the first entries that differ; nothing: that trace has come to its end.
    std::optional<std::size_t> recorded;
    std::optional<std::size_t> repeated;
    /// What differs in them: a field, `time` or `node`; empty: they are events of different kinds.
    std::string_view field;
};

struct TraceComparison {
    std::uint64_t same = 0;  ///< events that were compared and are the same
    std::optional<TraceDifference> difference;
};

struct ComparisonLimits {
    /// `recorded` was cut short: what `repeated` has behind its end is no difference.
    bool recorded_is_partial = false;
    core::Instant until = core::Instant::never();  ///< what is later is not compared
};

/// `schema`: of the product that wrote `recorded`; `repeated` is of this one.
TraceComparison compare(TraceReader& recorded, const StoredSchema& schema, TraceReader& repeated,
                        ComparisonLimits limits = {});

}  // namespace brokerscope::sim
