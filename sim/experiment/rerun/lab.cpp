#include "sim/experiment/rerun/lab.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

/// Reruns start in groups of this size whether or not they run in parallel, so that the limits
/// they get do not depend on the machine.
constexpr std::size_t group_size = 2;
/// A changed run may take this much longer than usual, for example to wait for a longer timeout.
constexpr std::uint64_t longest_factor = 3;

}  // namespace

Lab::Lab(const Reruns& reruns, const Outcome& original, std::uint64_t budget)
    : reruns_(reruns), original_(original), budget_(budget) {}

Lab Lab::annex(std::uint64_t budget) const {
    Lab lab(reruns_, original_, budget);
    lab.parent_ = this;
    return lab;
}

bool Lab::reproduces(const Harm& harm) {
    if (!reruns_.needs_control) return true;
    const Rerun* control = run(reruns_.scenario);
    return control != nullptr && control->end == Rerun::End::finished &&
           measure(harm, control->outcome) * 2 >= std::max<std::int64_t>(harm.amount, 1);
}

std::uint64_t Lab::usual_work() const {
    std::uint64_t work = 3, events = 1;  // a guess, until reruns have been measured
    for (const auto& done : done_) {
        if (done->rerun.end != Rerun::End::finished) continue;
        work += done->rerun.work;
        events += done->rerun.outcome.report.events;
    }
    constexpr std::uint64_t precision = 16;
    return std::max<std::uint64_t>(
        original_.report.events * (work * precision / events) / precision, 1);
}

/// A long run may exceed the budget by a third, so that it still gets a few reruns.
std::uint64_t Lab::work_left() const {
    const std::uint64_t total = std::clamp(3 * usual_work(), budget_, budget_ + budget_ / 3);
    return total - std::min(total, work_);
}

bool Lab::can_afford(std::size_t count) const {
    // The first rerun is worth starting anyway: without its faults a run is often much shorter.
    if (done_.empty() && count == 1 && budget_ > 0) return true;
    return !interrupted_ && work_left() >= count * usual_work();
}

const Rerun* Lab::find(const scenario::Scenario& scenario) const {
    for (const auto& done : done_)
        if (done->scenario == scenario) return &done->rerun;
    const Rerun* known = parent_ == nullptr ? nullptr : parent_->find(scenario);
    return known != nullptr && known->end == Rerun::End::finished ? known : nullptr;
}

void Lab::run_together(const std::vector<const scenario::Scenario*>& scenarios,
                       std::uint64_t work_max) {
    if (scenarios.empty()) return;
    // The first rerun is the one that an explanation can least do without.
    const std::uint64_t least = done_.empty() ? budget_ * 3 / 4 : budget_ / 4;
    const std::uint64_t limit = std::min(
        {std::max(longest_factor * usual_work(), least), work_left() / scenarios.size(), work_max});
    const std::size_t first = done_.size();
    for (const scenario::Scenario* scenario : scenarios)
        done_.push_back(std::make_unique<Done>(*scenario, Rerun{}));
    const auto job = [&](std::size_t i) {
        done_[first + i]->rerun = reruns_.run(done_[first + i]->scenario, limit);
    };
    if (reruns_.for_each && scenarios.size() > 1)
        reruns_.for_each(scenarios.size(), job);
    else
        for (std::size_t i = 0; i < scenarios.size(); ++i) job(i);
    for (std::size_t i = first; i < done_.size(); ++i) {
        work_ += done_[i]->rerun.work;
        if (done_[i]->rerun.end == Rerun::End::interrupted) interrupted_ = true;
    }
}

std::vector<const Rerun*> Lab::run(const std::vector<scenario::Scenario>& scenarios,
                                   std::size_t spare) {
    std::vector<const scenario::Scenario*> group;
    for (const scenario::Scenario& scenario : scenarios) {
        const auto is_same = [&](const scenario::Scenario* other) { return *other == scenario; };
        if (find(scenario) != nullptr || std::ranges::any_of(group, is_same)) continue;
        if (!can_afford(group.size() + 1 + spare)) run_together(std::exchange(group, {}));
        if (!can_afford(1 + spare)) break;
        group.push_back(&scenario);
        if (group.size() == group_size) run_together(std::exchange(group, {}));
    }
    run_together(group);
    std::vector<const Rerun*> results;
    results.reserve(scenarios.size());
    for (const scenario::Scenario& scenario : scenarios) results.push_back(find(scenario));
    return results;
}

const Rerun* Lab::run(const scenario::Scenario& scenario, std::size_t spare) {
    return run(std::vector{scenario}, spare).front();
}

const Rerun* Lab::run_briefly(const scenario::Scenario& scenario) {
    const std::uint64_t limit = budget_ / 8;
    // Something is kept for a change, unless the budget does not cover that anyway.
    const std::uint64_t kept = usual_work() <= budget_ / 2 ? usual_work() : 0;
    if (find(scenario) == nullptr && !interrupted_ && work_left() >= limit + kept)
        run_together({&scenario}, limit);
    return find(scenario);
}

}  // namespace brokerscope::sim::cause
