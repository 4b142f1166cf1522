#pragma once
// Virtual time that follows the real one, `speed` times as fast, and is ahead of it only by
// what was skipped.

#include "core/base/time.h"

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace brokerscope::sim {

class RealTime {
public:
    using Clock = std::chrono::steady_clock;

    /// Time 0 is now.
    explicit RealTime(double speed) : speed_(speed) {}

    core::Instant now() const {
        const std::chrono::duration<double, std::nano> passed = Clock::now() - began_;
        return core::Instant{static_cast<std::int64_t>(passed.count() * speed_)};
    }
    void skip(core::Duration time) {
        began_ -= std::chrono::nanoseconds(
            static_cast<std::int64_t>(static_cast<double>(time.ns) / speed_));
    }
    /// When it will be `then`, or in `at_most` if that is sooner.
    Clock::time_point when(core::Instant then, std::chrono::milliseconds at_most) const {
        const auto latest = Clock::now() + at_most;
        const double ns = static_cast<double>(then.ns) / speed_;
        if (then == core::Instant::never() || ns > 9e18) return latest;
        return std::min(latest, began_ + std::chrono::nanoseconds(static_cast<std::int64_t>(ns)));
    }

private:
    Clock::time_point began_ = Clock::now();
    double speed_;
};

}  // namespace brokerscope::sim
