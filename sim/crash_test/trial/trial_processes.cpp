// Starts, restarts and kills the instances of the program. See trial.h.

#include "sim/crash_test/report/wording.h"
#include "sim/crash_test/trial/trial.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <fstream>

namespace brokerscope::sim::crash_test {

namespace {

constexpr Seconds restart_delay = 0.1;
constexpr Seconds restart_delay_in_outage = 1;
constexpr int exits_max = 8;
constexpr int exits_without_fault_max = 3;

}  // namespace

/// Null for a hook. A process that is nobody's, such as one in a container, counts as the program.
Trial::Instance* Trial::owner_of(const std::function<platform::ProcessId()>& find_process) {
    const bool is_only = instances_.size() == 1 && !hooks_.has_processes();
    const platform::ProcessId process = is_only ? 0 : find_process();
    if (process != 0 && hooks_.contains(process)) return nullptr;
    Instance* any = nullptr;
    for (Instance& instance : instances_) {
        if (!instance.life.process) continue;
        if (process != 0 && instance.life.process->contains(process)) return &instance;
        if (any == nullptr) any = &instance;
    }
    // A fault would hit the wrong process, and the program could pass falsely.
    if (any != nullptr && !is_only && process == 0 && !platform::can_find_socket_owners())
        end_early(Ending::cannot_serve,
                  "this system does not report which process owns a connection. Test one instance, "
                  "without hooks that run next to it.");
    return any;
}

std::set<std::string> Trial::absent_services() const {
    std::set<std::string> absent;
    for (const Instance& instance : instances_)
        if (!connected_.contains(instance.service)) absent.insert(instance.service);
    return absent;
}

void Trial::start(Instance& instance) {
    instance.starts_at.reset();
    Launch launch = workspace_.program(instance.service);
    launch.environment.emplace_back("BROKERSCOPE_INSTANCE", std::to_string(instance.number));
    auto process = ProcessTree::start(launch);
    if (!process) return end_early(Ending::cannot_start, process.error());
    instance.life.process = *std::move(process);
    instance.life.number = ++lives_;
    note(instance, say_("starts"));
    remember(instance, Happening::Kind::start);
    clock_.restart();
}

void Trial::supervise(Instance& instance) {
    if (!instance.life.process) {
        if (instance.starts_at && clock_now() >= *instance.starts_at) start(instance);
    } else if (const auto status = instance.life.process->status()) {
        pump({});  // its last requests
        // A start script ends before its service does: at SIGTERM, or if it only starts it.
        Life& life = instance.life;
        life.is_detached |= *status == 0 && !life.has_connected && !baseline_.is_job;
        if (life.process->is_empty() || !(life.is_terminated || life.is_detached))
            on_exit(instance, *status);
    }
}

void Trial::on_exit(Instance& instance, ExitStatus status) {
    const std::string how = describe_exit(status, say_);
    note(instance, how);
    remember(instance, Happening::Kind::end, how);
    const bool was_asked = instance.life.is_terminated || is_stopping_;
    const bool has_progressed =
        std::exchange(committed_at_exit_, committed_total()) != committed_total();
    const bool is_done = is_reference() ? !has_progressed || has_committed_all()
                                        : baseline_.is_job && has_committed_all();
    retire(instance);
    if (was_asked) return;
    outcome_.has_exited = status != 0 || !baseline_.is_job;
    if (status == 0 && is_done && connected_.contains(instance.service)) {
        baseline_.is_job = instance.is_finished = true;
        instance.starts_at.reset();
        return;
    }
    // Exiting is a correct response to an outage, however often.
    exits_without_progress_ = has_progressed || outage_ ? 0 : exits_without_progress_ + 1;
    const std::string detail =
        instance.service.empty() ? how : fmt::format("({}) {}", instance.service, how);
    if (is_reference() && !connected_.contains(instance.service))
        end_early(Ending::never_connects, detail);
    else if (exits_without_progress_ >= (is_reference() ? exits_without_fault_max : exits_max))
        end_early(Ending::keeps_exiting, detail);
}

void Trial::kill(Instance& instance) {
    if (!instance.life.process) return;
    instance.life.process.reset();
    note(instance, say_("is killed"));
    remember(instance, Happening::Kind::end, say_("is killed"));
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
    remember_cut_off(instance.life);
    for (auto& [number, link] : links_) {
        if (link.owner != &instance) continue;
        link = {.is_dead = true};
    }
    // As with TCP, what it has already sent to a dependency still arrives.
    reset_proxy_links(
        [&](const ProxyLink& link) { return link.owner == &instance && link.is_held; });
    for (auto& [number, link] : proxy_links_)
        if (link.owner == &instance) link.owner = nullptr;
    for (auto& [service, fetch] : first_fetches_)
        if (fetch.instance == &instance) fetch.instance = nullptr;
    instance.life.process.reset();
    const Life life = std::exchange(instance.life, {});
    // A request that is on its way may still end the transaction or leave the group.
    server_.skip(core::milliseconds(50));
    expire(life);
    if (is_stopping_) return;
    instance.starts_at = clock_now() + (outage_ ? restart_delay_in_outage : restart_delay);
    std::ofstream(folder_ + "/" + output_file, std::ios::app)
        << fmt::format("[brokerscope: {} {} has ended]\n",
                       instance.service.empty() ? "instance" : instance.service, instance.number);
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
