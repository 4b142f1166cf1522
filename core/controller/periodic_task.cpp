#include "core/controller/periodic_task.h"

#include "core/base/assert.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// The next round after one that left more to do (PeriodicTask.DEFAULT_IMMEDIATE_PERIOD_NS).
constexpr Duration soon = milliseconds(10);

}  // namespace

PeriodicTask::PeriodicTask(Clock& clock, Duration period, std::function<bool()> run)
    : clock_(clock), period_(period), run_(std::move(run)), timer_(clock, [this] { on_round(); }) {
    ASSERT(period > Duration{});
}

void PeriodicTask::begin() { round_ = clock_.now() + period_; }

void PeriodicTask::end() {
    wanted_ = Instant::never();
    timer_.disarm();
}

void PeriodicTask::expect(Instant moment) {
    if (moment >= wanted_) return;
    wanted_ = moment;
    arm();
}

void PeriodicTask::on_round() {
    const Instant now = clock_.now();
    wanted_ = Instant::never();
    round_ = now + period_;
    if (!run_()) return;
    round_ = now + soon;
    wanted_ = now;
    arm();
}

void PeriodicTask::arm() {
    const Duration wait = std::max(wanted_, clock_.now()) - round_;
    const std::int64_t rounds = wait > Duration{} ? (wait.ns + period_.ns - 1) / period_.ns : 0;
    timer_.arm_at(round_ + period_ * rounds);
}

}  // namespace brokerscope::core
