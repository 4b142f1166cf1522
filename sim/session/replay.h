#pragma once
// A stored run, run again: does it still come out the same?
//
// An equal trace hash means an equal run, whichever version recorded it. If the hash of another
// version differs, the runs are compared by what both versions report
// (sim/judge/trace/files/trace_difference.h).

#include "sim/session/stored_run.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace brokerscope::sim {

struct Replay {
    /// The first events that differ, as lines; empty: the trace has ended there.
    struct Difference {
        std::string recorded;
        std::string now;
        std::string field;  ///< what differs in them; empty: all of it
    };
    bool is_exact = false;    ///< compared event by event, not only by what both can tell
    bool is_partial = false;  ///< the stored run was stopped, or its file cut: compared up to there
    std::uint64_t compared = 0;  ///< events that are the same
    std::uint64_t hash = 0;      ///< of those, if exact
    std::optional<Difference> difference;
};

/// Runs `stored` again as far as it goes. Nothing if `go_on`, which is asked now and then, said no.
std::optional<Replay> replay(const StoredRun& stored, const std::function<bool()>& go_on = {});

/// Where `again`, another run of the same scenario, leaves the stored one up to a moment; nothing:
/// it means the same.
std::optional<Replay::Difference> deviation(const LoadedTrace& stored, TraceReader& again,
                                            core::Instant until = core::Instant::never());
/// `deviation` as a sentence for a person who sees the new run in place of the stored one.
std::string sentence(const TraceHeader& stored, const Replay::Difference& difference);

}  // namespace brokerscope::sim
