#pragma once
// How much somebody has had a second, over the last few windows, and how long until that is no more
// than a limit (Rate.java over SampledStat.java, QuotaUtils.throttleTime).
//
//   window    0 ─ 1 ─ 2 ─ … ─ 10      of quota.window.num, each quota.window.size.seconds long
//                              ╰ now
//
// The time that counts is never less than all windows but the last: who has just begun may have as
// much at once as its limit gives it in all of them. Whole milliseconds, as Kafka reckons.

#include "core/base/time.h"

#include <cstdint>
#include <vector>

namespace brokerscope::core {

class QuotaRate {
public:
    struct Windows {
        std::int32_t count = 11;
        Duration size = seconds(1);
    };

    /// `amount` may be negative: what was recorded did not happen after all.
    void record(std::int64_t amount, Instant now, Windows windows);
    /// Zero: no more than `limit` a second. Pre: `limit` is over 0.
    Duration excess(std::int64_t limit, Instant now, Windows windows);
    /// Is the rate above `limit` a second? Only the time since the oldest sample counts, and at
    /// least one window, so there is no burst at the start (SimpleRate.java).
    bool is_above(std::int64_t limit, Instant now, Windows windows);
    /// When something was last recorded.
    Instant last_used() const { return last_used_; }

private:
    struct Sample {
        std::int64_t begin_ms = 0;
        std::int64_t last_ms = 0;  ///< when something was recorded in it
        std::int64_t sum = 0;
    };

    void forget_old(std::int64_t now_ms, Windows windows);
    std::int64_t elapsed(std::int64_t now_ms, Windows windows) const;

    std::vector<Sample> samples_;  ///< a ring: one more than windows, for the one that is leaving
    std::size_t current_ = 0;
    Instant last_used_{INT64_MIN};
};

}  // namespace brokerscope::core
