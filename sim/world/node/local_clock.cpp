#include "sim/world/node/local_clock.h"

#include "core/base/assert.h"
#include "core/base/int128.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {
constexpr std::int64_t million = 1'000'000;

constexpr std::int64_t floor_divide(core::Int128 dividend, std::int64_t divisor) {
    const core::Int128 quotient = dividend / divisor;
    const bool below = dividend % divisor != 0 && dividend < 0;
    return static_cast<std::int64_t>(quotient - (below ? 1 : 0));
}
}  // namespace

core::Instant LocalClock::drifted(core::Instant world) const {
    const core::Int128 passed =
        core::Int128{(world - since_world_).ns} * (million + parts_per_million_);
    return since_local_ + core::Duration{floor_divide(passed, million)};
}

core::Instant LocalClock::world(core::Instant local) const {
    // No run lasts so long, and the difference from a time during the boot would overflow.
    constexpr core::Instant horizon{INT64_MAX / 2};
    if (local >= horizon) return core::Instant::never();
    if (parts_per_million_ == 0) return since_world_ + (local - since_local_);
    const std::int64_t rate = million + parts_per_million_;
    // Rounded up, so that a timer never fires before its clock says so.
    const core::Int128 passed = core::Int128{(local - since_local_).ns} * million + rate - 1;
    if (passed / rate >= horizon.ns) return core::Instant::never();
    return since_world_ + core::Duration{floor_divide(passed, rate)};
}

core::WallTime LocalClock::wall(core::Instant world, core::Duration gain) const {
    const core::Int128 ns = core::Int128{local(world).ns} + skew_.ns + gain.ns;
    // Like Linux, it cannot be set to a time before 1970.
    return core::WallTime{std::max<std::int64_t>(zero_.value + floor_divide(ns, million), 0)};
}

void LocalClock::set_drift(core::Instant now, std::int64_t parts_per_million) {
    ASSERT(parts_per_million > -million);
    since_local_ = local(now);
    since_world_ = now;
    parts_per_million_ = parts_per_million;
}

}  // namespace brokerscope::sim
