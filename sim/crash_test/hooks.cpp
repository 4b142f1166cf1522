#include "sim/crash_test/hooks.h"

#include "core/base/assert.h"
#include "core/base/printable.h"
#include "sim/crash_test/pool/trial_folders.h"
#include "sim/crash_test/report/wording.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>

namespace brokerscope::sim::crash_test {

namespace {

constexpr Seconds poll_interval = 0.1;
/// A server that has not wanted a CPU for so long has probably started.
constexpr Seconds started_after = 0.2;
constexpr Seconds server_wait_max = 10;
constexpr Seconds hook_limit_min = 120;

}  // namespace

Hooks::Hook& Hooks::start(const std::string& option, const std::string& script,
                          const std::string& suffix) {
    const Launch launch = workspace_.hook(option + suffix, script);
    Hook& hook = hooks_[option + suffix] = {option, script, launch.output, nullptr};
    (void)std::remove(launch.output.c_str());
    if (auto process = ProcessTree::start(launch))
        hook.process = *std::move(process);
    else
        fail(hook, say_("cannot start: {}", process.error()));
    return hook;
}

void Hooks::fail(const Hook& hook, const std::string& how) {
    if (failure_) return;
    failure_ = {fmt::format("--{} {}: {}", hook.option, how, core::printable(hook.script)),
                hook.option == "ready" ? last_poll_ : last_lines(hook.output)};
    if (hook.option == "drive")
        failure_->message += say_(
            "\nThe driver must retry each request until it is accepted, because faults restart the "
            "program.");
}

void Hooks::check_exit(const Hook& hook) {
    if (!hook.process) return;
    if (const ExitStatus status = hook.process->status().value_or(0); status != 0)
        fail(hook, describe_exit(status, say_));
}

void Hooks::run(const std::string& option, const std::string& script, bool may_cancel) {
    if (script.empty()) return;
    Hook& hook = start(option, script);
    const Seconds limit = std::max(spec_.start_timeout, hook_limit_min);
    for (const Seconds until = clock_now() + limit; hook.is_running();) {
        if (may_cancel) supervise();
        if ((!serve_() || failure_) && may_cancel) return hook.process.reset();
        if (clock_now() < until) continue;
        fail(hook, say_("did not end within {} s (--start-timeout)", limit));
        return hook.process.reset();
    }
    check_exit(hook);
}

void Hooks::set_up() {
    for (const std::string& script : spec_.hooks.with) {
        const Hook& hook = start("with", script, fmt::format("-{}", hooks_.size() + 1));
        const Seconds began = clock_now();
        for (Seconds busy_at = began;
             hook.process &&
             clock_now() < std::min(busy_at + started_after, began + server_wait_max) && serve_();)
            if (hook.process->is_busy()) busy_at = clock_now();
    }
    supervise();
    if (!failure_) run("setup", spec_.hooks.setup, true);
}

bool Hooks::poll_ready() {
    if (const auto last = hooks_.find("ready"); last != hooks_.end() && last->second.process) {
        const auto status = last->second.process->status();
        if (!status) return false;
        if (*status == 0) return true;
        last_poll_ = last_lines(last->second.output);
        constexpr int command_not_found = 127;
        if (*status == command_not_found) check_exit(last->second);
        last->second.process.reset();
        next_poll_ = clock_now() + poll_interval;
    }
    if (clock_now() >= next_poll_) start("ready", spec_.hooks.ready);
    return false;
}

void Hooks::start_driver() {
    ASSERT(!hooks_.contains("drive"), "the driver runs once");
    start("drive", spec_.hooks.drive);
}

bool Hooks::is_driving() { return hooks_.contains("drive") && hooks_.at("drive").is_running(); }

void Hooks::supervise() {
    for (const auto& [name, hook] : hooks_)
        if (hook.option == "with" || hook.option == "drive") check_exit(hook);
}

void Hooks::time_out(Seconds limit) {
    if (is_driving())
        fail(hooks_.at("drive"), say_("did not end within {} s (--budget)", limit));
    else if (hooks_.contains("ready"))
        fail(hooks_.at("ready"), say_("did not succeed within {} s (--start-timeout)", limit));
}

void Hooks::stop_driver() {
    supervise();
    hooks_.erase("ready");
    hooks_.erase("drive");
}

void Hooks::tear_down() {
    supervise();
    run("teardown", spec_.hooks.teardown, false);
    for (const auto& [name, hook] : hooks_)
        if (hook.process) hook.process->signal(Signal::terminate);
    for (const Seconds until = clock_now() + server_wait_max;
         has_processes() && clock_now() < until;)
        serve_();
    hooks_.clear();
}

bool Hooks::has_processes() {
    return std::ranges::any_of(hooks_, [](const auto& one) {
        return one.second.process && !one.second.process->is_empty();
    });
}

bool Hooks::contains(platform::ProcessId process) const {
    return std::ranges::any_of(hooks_, [&](const auto& one) {
        return one.second.process && one.second.process->contains(process);
    });
}

}  // namespace brokerscope::sim::crash_test
