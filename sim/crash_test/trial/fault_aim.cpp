#include "sim/crash_test/trial/fault_aim.h"

namespace brokerscope::sim::crash_test {

void FaultAim::arm(std::optional<Fault> fault) {
    fault_ = std::move(fault);
    awaited_.reset();
    is_injected_ = false;
}

void FaultAim::await_step() {
    step_counts_.clear();
    if (fault_) awaited_ = fault_->step;
}

bool FaultAim::reach(Step step, Instance& instance) {
    step.service = instance.service;
    step.nth = ++step_counts_[step.kind()];
    const bool is_awaited =
        awaited_ && (*awaited_ == step || (awaited_->nth == 0 && awaited_->name == step.role() &&
                                           target_ && target_->instance == &instance));
    if (is_awaited) awaited_.reset();
    if (trial_.is_reference()) trial_.outcome.steps.push_back(std::move(step));
    return is_awaited;
}

void FaultAim::close_history() {
    if (target_ && target_->happenings_end == 0)
        target_->happenings_end = trial_.outcome.history.size();
}

void FaultAim::forget_proxy_steps() {
    std::erase_if(step_counts_, [](const auto& one) { return !one.first.proxy.empty(); });
}

}  // namespace brokerscope::sim::crash_test
