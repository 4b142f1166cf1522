#pragma once
// Counts the program's steps, and knows which one the fault is for.

#include "sim/crash_test/trial/instances.h"

namespace brokerscope::sim::crash_test {

/// The step that the fault is for, once it has come.
struct Target {
    Instance* instance = nullptr;
    std::optional<GuestInput> request = std::nullopt;  ///< held back
    std::int32_t correlation_id = 0;
    int connection = 0;          ///< of the relay, instead of `request`
    std::size_t happenings = 0;  ///< the first in the history that is about it
    std::size_t happenings_end = 0;
};

class FaultAim {
public:
    explicit FaultAim(TrialContext& trial) : trial_(trial) {}

    /// Replaces the fault. Its step is not awaited until `await_step`.
    void arm(std::optional<Fault> fault);
    /// Counts the steps from 1 again.
    void await_step();
    /// Of the instance that the fault has hit.
    void await_next_commit() { awaited_ = Step{.name = "OffsetCommit", .nth = 0}; }
    void stop_waiting() { awaited_.reset(); }
    bool is_waiting() const { return awaited_.has_value(); }

    /// Counts the step. Returns true if it is the awaited one, for which the caller calls `hit`.
    bool reach(Step step, Instance& instance);
    void hit(Target target) { target_ = std::move(target); }
    /// Ends the target's part of the history, if it is still open.
    void close_history();
    int count_of(const Step& kind) { return step_counts_[kind]; }
    void forget_proxy_steps();
    /// Requests that follow each other closely must not slip past the fault.
    bool follows_target(const Instance& instance) const {
        return target_ && !is_injected_ && target_->instance == &instance;
    }

    /// Returns true once, when the fault has to be injected now.
    bool begin_injection() { return target_ && fault_ && !std::exchange(is_injected_, true); }
    /// The fault has turned out not to apply.
    void cancel_injection() { is_injected_ = false; }
    void end_injection() { target_.reset(); }

    const std::optional<Fault>& fault() const { return fault_; }
    const std::optional<Target>& target() const { return target_; }
    bool is_injected() const { return is_injected_; }
    bool is_fault(FaultKind kind) const { return fault_ && fault_->kind == kind; }
    bool is_fault_at(std::string_view step) const { return fault_ && fault_->step.name == step; }

private:
    TrialContext& trial_;
    std::optional<Fault> fault_;  ///< of this part of the input
    bool is_injected_ = false;
    std::map<Step, int> step_counts_;  ///< by kind
    std::optional<Step> awaited_;      ///< `nth` 0 means the next one
    std::optional<Target> target_;
};

}  // namespace brokerscope::sim::crash_test
