#include "sim/crash_test/pool/trial_pool.h"

#include "sim/crash_test/pool/trial_worker.h"

#include <fmt/format.h>

#include <filesystem>
#include <thread>

namespace brokerscope::sim::crash_test {

void TrialPool::start(TrialPlan plan, std::size_t tag) {
    FinishedTrial trial{.tag = tag, .folder = fmt::format("{}/{}", folder_, ++started_)};
    std::error_code ignored;
    std::filesystem::create_directory(trial.folder, ignored);
    // Two tests may share one database server.
    plan.number =
        std::int64_t{platform::this_process()} * 100'000 + static_cast<std::int64_t>(started_);
    auto worker =
        platform::Worker::start(run_trial_worker, worker_input(spec_, plan, trial.folder));
    if (!worker) {
        trial.outcome.ending = Ending::cannot_serve;
        trial.outcome.detail = "cannot start a process: " + worker.error();
    }
    running_.push_back({std::move(worker).value_or(nullptr), std::move(trial)});
}

std::optional<FinishedTrial> TrialPool::next() {
    for (auto one = running_.begin(); one != running_.end(); ++one) {
        const auto end = one->worker ? one->worker->end() : std::nullopt;
        if (one->worker && !end) continue;
        FinishedTrial trial = std::move(one->trial);
        running_.erase(one);
        if (!end) return trial;
        trial.outcome = read_outcome(trial.folder, end->status);
        trial.outcome.cpu_time =
            end->cpu_ns > 0 ? static_cast<Seconds>(end->cpu_ns) / 1e9 : trial.outcome.duration;
        return trial;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
    return std::nullopt;
}

void TrialPool::cancel() {
    for (const Running& one : running_)
        if (one.worker) one.worker->cancel();
    running_.clear();
}

}  // namespace brokerscope::sim::crash_test
