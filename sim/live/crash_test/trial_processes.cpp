// Starts, restarts and kills the instances of the program. See trial.h.

#include "sim/live/crash_test/trial.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <sys/wait.h>

#include <cstring>
#include <fstream>

namespace brokerscope::sim::crash_test {

namespace {

constexpr Seconds restart_delay = 0.1;
constexpr int exits_max = 8;
constexpr int exits_without_fault_max = 3;

}  // namespace

Launch Trial::launch_of(std::vector<std::string> command) const {
    const std::string work = folder_ + "/" + work_folder;
    const std::string output = folder_ + "/" + output_file;
    return {.command = std::move(command),
            .folder = work,
            .environment = {{"KAFKA_BOOTSTRAP_SERVERS", server_.bootstrap_servers()},
                            {"BROKERSCOPE_TRIAL", work},
                            // Otherwise SIGKILL takes the last lines of its output with it.
                            {"PYTHONUNBUFFERED", "1"}},
            .output = output,
            .errors = output};
}

void Trial::start(Instance& instance) {
    instance.starts_at.reset();
    Launch launch = launch_of(spec_.command);
    launch.environment.emplace_back("BROKERSCOPE_INSTANCE", std::to_string(instance.number));
    auto process = ProcessTree::start(launch);
    if (!process) {
        early_ending_ = Ending::cannot_start;
        outcome_.detail = process.error();
        return;
    }
    instance.life.process = *std::move(process);
    note(instance, std::string(say_("starts", "启动")));
    clock_.restart();
}

void Trial::supervise(Instance& instance) {
    if (!instance.life.process) {
        if (instance.starts_at && clock_now() >= *instance.starts_at) start(instance);
    } else if (const auto status = instance.life.process->status()) {
        pump({});  // its last requests
        on_exit(instance, *status);
    }
}

void Trial::on_exit(Instance& instance, int status) {
    const std::string how =
        WIFEXITED(status) ? say_.fill("exits with code {}", "以退出码 {} 退出", WEXITSTATUS(status))
                          : say_.fill("ends with signal {} ({})", "因信号 {}（{}）结束",
                                      WTERMSIG(status), std::string(::strsignal(WTERMSIG(status))));
    note(instance, how);
    const bool was_asked = instance.life.is_terminated || is_stopping_;
    const bool has_progressed =
        std::exchange(committed_at_exit_, committed_total()) != committed_total();
    const bool is_done = is_reference() ? !has_progressed || has_committed_all()
                                        : baseline_.is_job && has_committed_all();
    retire(instance);
    if (was_asked) return;
    outcome_.has_exited = status != 0 || !baseline_.is_job;
    if (status == 0 && is_done && has_connected_) {
        baseline_.is_job = instance.is_finished = true;
        instance.starts_at.reset();
        return;
    }
    exits_without_progress_ = has_progressed ? 0 : exits_without_progress_ + 1;
    if (is_reference() && !has_connected_) {
        early_ending_ = Ending::never_connects;
        outcome_.detail = how;
    } else if (exits_without_progress_ >= (is_reference() ? exits_without_fault_max : exits_max)) {
        early_ending_ = Ending::keeps_exiting;
        outcome_.detail = how;
    }
}

void Trial::kill(Instance& instance) {
    if (!instance.life.process) return;
    instance.life.process.reset();
    note(instance, std::string(say_("is killed", "被杀死")));
    std::set<std::string> nodes;
    for (const auto& [number, link] : links_)
        if (link.owner == &instance) nodes.insert(server_.run().guests()->name_at(number));
    nodes.erase("");
    for (const std::string& node : nodes)
        act({{"do", {{"crash", fmt::format("client({})", node)}}}, {"for", "1ms"}});
    retire(instance);
}

/// Its process has ended. What was held back never arrives.
void Trial::retire(Instance& instance) {
    for (auto& [number, link] : links_) {
        if (link.owner != &instance) continue;
        link = {.is_dead = true};
    }
    if (fetcher_ == &instance) fetcher_ = nullptr;
    const Life life = std::exchange(instance.life, {});
    // A request that is on its way may still end the transaction or leave the group.
    server_.skip(core::milliseconds(50));
    expire(life);
    if (is_stopping_) return;
    instance.starts_at = clock_now() + restart_delay;
    std::ofstream(folder_ + "/" + output_file, std::ios::app)
        << fmt::format("[brokerscope: instance {} has ended]\n", instance.number);
}

/// Nobody waits in real time for the session timeout or the transaction timeout.
void Trial::expire(const Life& life) {
    for (const auto& [key, member] : life.members)
        if (groups_.group(key.first).members.contains(key.second))
            act({{"do", {{"expire", {{"group", key.first}, {"member", key.second}}}}}});
    for (const std::string& id : life.transactions)
        if (groups_.open_transactions().contains(id))
            act({{"do", {{"expire", {{"transaction", id}}}}}});
}

}  // namespace brokerscope::sim::crash_test
