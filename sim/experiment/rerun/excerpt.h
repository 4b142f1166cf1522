#pragma once
// The start of a long run, which stands in for the whole run in experiments. A rebalance loop
// repeats the same harm until the time limit, and its first minute shows the cause just as well.

#include "sim/experiment/rerun/lab.h"

#include <optional>

namespace brokerscope::sim::cause {

struct Excerpt {
    core::Instant until;
    Reruns reruns;    ///< they stop at `until`
    Outcome outcome;  ///< of the unchanged scenario, up to `until`
    Harm harm;        ///< as much of it as `outcome` has
};

/// Nothing if the run is short, or if the harm shows only late or in the final read of the logs.
/// `reader` has the trace of the whole run.
std::optional<Excerpt> make_excerpt(TraceReader& reader, const Reruns& reruns,
                                    const Outcome& original, const Harm& harm);

/// The budget that is left for reruns after the run itself, if both together are to be quick.
std::uint64_t budget_after(const Report& run);

}  // namespace brokerscope::sim::cause
