#pragma once
// How much work a thread has done: a time that runs with the machine's monotonic clock, but more
// slowly while the CPU is slow.

#include "sim/world/disk/speed_change.h"

namespace brokerscope::sim {

class WorkTime {
public:
    WorkTime(core::Instant local, std::int64_t factor)
        : since_local_(local), since_work_(local), factor_(factor) {}

    core::Instant at(core::Instant local) const {
        return since_work_ + (local - since_local_) / factor_;
    }
    /// When it reaches `work`, by the monotonic clock.
    core::Instant local(core::Instant work) const {
        if (work <= since_work_) return since_local_;
        return since_local_ + SpeedChange{.new_factor = factor_}.remaining(work - since_work_);
    }
    void set_factor(core::Instant local, std::int64_t factor) {
        since_work_ = at(local);
        since_local_ = local;
        factor_ = factor;
    }

private:
    core::Instant since_local_;
    core::Instant since_work_;
    std::int64_t factor_;
};

}  // namespace brokerscope::sim
