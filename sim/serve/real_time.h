#pragma once
// Virtual time that follows the real one, `speed` times as fast, and is ahead of it only by
// what was skipped.

#include "core/base/time.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <utility>

namespace brokerscope::sim {

class RealTime {
public:
    using Clock = std::chrono::steady_clock;

    /// Time 0 is now.
    explicit RealTime(double speed) : speed_(speed) {}

    core::Instant now(Clock::time_point at = Clock::now()) const {
        const std::chrono::duration<double, std::nano> passed = at - began_;
        return core::Instant{static_cast<std::int64_t>(passed.count() * speed_)};
    }
    void skip(core::Duration time) {
        began_ -= std::chrono::nanoseconds(
            static_cast<std::int64_t>(static_cast<double>(time.ns) / speed_));
    }
    /// Call it often. Linux stops the steady clock during a suspend, but macOS and Windows do not.
    /// So a long gap between two calls counts as a suspend, and no virtual time passes in it.
    void notice_suspend(Clock::time_point at = Clock::now()) {
        // Shorter than any session.
        constexpr std::chrono::seconds gap_max{5};
        const Clock::duration gap = at - std::exchange(noticed_, at).value_or(at);
        if (gap < gap_max) return;
        began_ += gap;
        wall_lead_ -= gap;
    }
    /// When it will be `then`, or in `at_most` if that is sooner.
    Clock::time_point when(core::Instant then, std::chrono::milliseconds at_most) const {
        const auto latest = Clock::now() + at_most;
        const double ns = static_cast<double>(then.ns) / speed_;
        if (then == core::Instant::never() || ns > 9e18) return latest;
        return std::min(latest, began_ + std::chrono::nanoseconds(static_cast<std::int64_t>(ns)));
    }

    /// How far the wall clock has jumped since the last such result, by a suspend or a
    /// correction. Zero below a second.
    core::Duration take_wall_jump() {
        const auto jump = std::chrono::round<std::chrono::milliseconds>(wall_lead() - wall_lead_);
        if (std::chrono::abs(jump) < std::chrono::seconds(1)) return {};
        wall_lead_ += jump;
        return core::milliseconds(jump.count());
    }

private:
    static std::chrono::nanoseconds wall_lead() {
        return std::chrono::system_clock::now().time_since_epoch() -
               Clock::now().time_since_epoch();
    }

    std::chrono::nanoseconds wall_lead_ = wall_lead();
    Clock::time_point began_ = Clock::now();
    std::optional<Clock::time_point> noticed_;
    double speed_;
};

}  // namespace brokerscope::sim
