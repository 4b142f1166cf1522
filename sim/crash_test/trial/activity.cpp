#include "sim/crash_test/trial/activity.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::crash_test {

namespace {

/// Files that change for so long without any request are a log, not results. Likewise for polls.
constexpr Seconds constant_writing = 12;

}  // namespace

void Activity::watch_start() {
    if (!ready_at_ && (trial_.spec.hooks.ready.empty() ? instances_.absent_services().empty()
                                                       : trial_.hooks.poll_ready())) {
        ready_at_ = trial_.elapsed();
        trial_.clock.restart();
        if (!trial_.spec.hooks.drive.empty()) {
            begin_work();
            trial_.hooks.start_driver();
        }
    }
    if (std::exchange(is_driving_, trial_.hooks.is_driving()) && !is_driving_) on_activity();
    trial_.hooks.supervise();
}

void Activity::sample() {
    const bool is_busy =
        !trial_.baseline.is_always_busy && std::ranges::any_of(instances_, [](Instance& one) {
            return one.life.process && one.life.process->is_busy();
        });
    if (trial_.clock.sample(is_busy)) on_weak_sign("");
}

void Activity::on_weak_sign(const std::string& source) {
    if (trial_.baseline.constant_signs.contains(source)) return;
    const bool may_be_work =
        !source.empty() &&
        (!ready_at_ || is_driving_ || (!trial_.outcome.groups.empty() && !was_caught_up_));
    if (trial_.is_reference() &&
        trial_.clock.without_requests() > (may_be_work ? first_commit_wait : constant_writing)) {
        trial_.baseline.constant_signs.insert(source);
        const auto idle = std::ranges::remove_if(
            std::views::drop(trial_.outcome.steps, static_cast<std::ptrdiff_t>(steps_at_activity_)),
            [&](const Step& step) { return !source.empty() && step.proxy == source; });
        trial_.outcome.steps.erase(idle.begin(), idle.end());
    }
    on_gap();
    trial_.clock.restart_for_file();
}

/// A silence has ended.
void Activity::on_gap() {
    if (!trial_.is_reference() || trial_.is_stopping ||
        (!has_begun_work_ && trial_.outcome.written_topics.empty()))
        return;
    Seconds& longest = was_caught_up_ ? trial_.baseline.settling_gap : trial_.baseline.working_gap;
    longest = std::max(longest, trial_.clock.quiet());
}

void Activity::on_activity() {
    on_gap();
    trial_.clock.restart();
    active_at_ = trial_.elapsed();
    steps_at_activity_ = trial_.outcome.steps.size();
}

bool Activity::note_data(const RelayInput& input) {
    const bool is_new =
        seen_data_.insert(std::hash<std::string>{}(input.proxy + input.bytes)).second;
    if (is_new) on_weak_sign(input.proxy);
    return is_new;
}

/// What came before, such as logins and schema migrations, is not numbered.
void Activity::begin_work() {
    if (std::exchange(has_begun_work_, true)) return;
    trial_.baseline.has_input = true;
    seen_data_.clear();
    std::erase_if(trial_.outcome.steps, [](const Step& step) { return !step.proxy.empty(); });
    aim_.forget_proxy_steps();
    steps_at_activity_ = trial_.outcome.steps.size();
}

}  // namespace brokerscope::sim::crash_test
