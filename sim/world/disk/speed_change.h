#pragma once
// A slowdown of a disk or a CPU starts or ends: the work that is left continues at the new speed.

#include "core/base/int128.h"
#include "core/base/time.h"

#include <algorithm>
#include <cstdint>

namespace brokerscope::sim {

struct SpeedChange {
    /// Longer than any run, and short enough that adding it to a time cannot overflow.
    static constexpr core::Duration longest{INT64_MAX / 4};

    core::Instant now;
    std::int64_t old_factor = 1;  ///< work takes this many times as long as usual
    std::int64_t new_factor = 1;

    /// How long the work takes that would have taken `left`.
    core::Duration remaining(core::Duration left) const {
        const core::Int128 ns = (core::Int128{left.ns} * new_factor + old_factor - 1) / old_factor;
        return core::Duration{static_cast<std::int64_t>(std::min<core::Int128>(ns, longest.ns))};
    }
    /// Moves the time at which some work is done, unless it is done already.
    void move(core::Instant& done) const {
        if (done > now) done = now + remaining(done - now);
    }
};

}  // namespace brokerscope::sim
