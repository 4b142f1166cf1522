#pragma once
// One event as a sentence for a person, in either language, from its own fields alone: it says
// nothing that was not yet so when it happened. Window and command line tell an event so.

#include "core/trace/events.h"
#include "sim/judge/trace/causes/trace_index.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope::sim::scene {

/// What a sentence may look up.
struct Teller {
    const trace::NameTable& names;
    const TraceIndex& index;  ///< only for the names of records
    std::string_view language = "en";
};

/// Without a full stop, so that it can stand in a row of a table.
std::string sentence_of(const trace::Event& event, const Teller& teller);

/// Records [index, index + count) of a batch with this content, by name: `shop/3`, `shop/3–5`;
/// empty if the trace does not know them.
std::string records_of(trace::ContentHash content, std::int32_t index, std::int32_t count,
                       const Teller& teller);

}  // namespace brokerscope::sim::scene
