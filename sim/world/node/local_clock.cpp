#include "sim/world/node/local_clock.h"

#include "core/base/assert.h"
#include "core/base/int128.h"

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
    if (local == core::Instant::never()) return local;
    if (parts_per_million_ == 0) return since_world_ + (local - since_local_);
    const std::int64_t rate = million + parts_per_million_;
    // Rounded up, so that a timer never fires before its clock says so.
    const core::Int128 passed = core::Int128{(local - since_local_).ns} * million + rate - 1;
    return since_world_ + core::Duration{floor_divide(passed, rate)};
}

core::WallTime LocalClock::wall(core::Instant world, core::Duration gain) const {
    const core::Int128 ns = core::Int128{local(world).ns} + skew_.ns + gain.ns;
    return core::WallTime{zero_.value + floor_divide(ns, million)};
}

void LocalClock::set_drift(core::Instant now, std::int64_t parts_per_million) {
    ASSERT(parts_per_million > -million);
    since_local_ = local(now);
    since_world_ = now;
    parts_per_million_ = parts_per_million;
}

}  // namespace brokerscope::sim
