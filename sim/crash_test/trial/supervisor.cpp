#include "sim/crash_test/trial/supervisor.h"

#include "sim/crash_test/report/wording.h"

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

void Supervisor::start(Instance& instance) {
    instance.starts_at.reset();
    Launch launch = trial_.workspace.program(instance.service);
    launch.environment.emplace_back("BROKERSCOPE_INSTANCE", std::to_string(instance.number));
    auto process = ProcessTree::start(launch);
    if (!process) return trial_.end_early(Ending::cannot_start, process.error());
    instance.life.process = *std::move(process);
    instance.life.number = ++lives_;
    history_.note(instance, trial_.say("starts"));
    history_.remember(instance, Happening::Kind::start);
    trial_.clock.restart();
}

void Supervisor::supervise(Instance& instance) {
    if (!instance.life.process) {
        if (instance.starts_at && clock_now() >= *instance.starts_at) start(instance);
    } else if (const auto status = instance.life.process->status()) {
        traffic_.pump({});  // its last requests
        // A start script ends before its service does: at SIGTERM, or if it only starts it.
        Life& life = instance.life;
        life.is_detached |= *status == 0 && !life.has_connected && !trial_.baseline.is_job;
        if (life.process->is_empty() || !(life.is_terminated || life.is_detached))
            on_exit(instance, *status);
    }
}

void Supervisor::on_exit(Instance& instance, ExitStatus status) {
    const std::string how = describe_exit(status, trial_.say);
    history_.note(instance, how);
    history_.remember(instance, Happening::Kind::end, how);
    const bool was_asked = instance.life.is_terminated || trial_.is_stopping;
    const bool has_progressed = std::exchange(committed_at_exit_, consumption_.committed_total()) !=
                                consumption_.committed_total();
    const bool is_done = trial_.is_reference()
                             ? !has_progressed || consumption_.has_committed_all()
                             : trial_.baseline.is_job && consumption_.has_committed_all();
    retire(instance);
    if (was_asked) return;
    trial_.outcome.has_exited = status != 0 || !trial_.baseline.is_job;
    if (status == 0 && is_done && instances_.connected().contains(instance.service)) {
        trial_.baseline.is_job = instance.is_finished = true;
        instance.starts_at.reset();
        return;
    }
    // Exiting is a correct response to an outage, however often.
    exits_without_progress_ = has_progressed || outage_.is_on() ? 0 : exits_without_progress_ + 1;
    const std::string detail =
        instance.service.empty() ? how : fmt::format("({}) {}", instance.service, how);
    if (trial_.is_reference() && !instances_.connected().contains(instance.service))
        trial_.end_early(Ending::never_connects, detail);
    else if (exits_without_progress_ >=
             (trial_.is_reference() ? exits_without_fault_max : exits_max))
        trial_.end_early(Ending::keeps_exiting, detail);
}

void Supervisor::kill(Instance& instance) {
    if (!instance.life.process) return;
    instance.life.process.reset();
    history_.note(instance, trial_.say("is killed"));
    history_.remember(instance, Happening::Kind::end, trial_.say("is killed"));
    std::set<std::string> nodes;
    for (const auto& [number, link] : traffic_.links())
        if (link.owner == &instance) nodes.insert(trial_.server.run().guests()->name_at(number));
    nodes.erase("");
    for (const std::string& node : nodes)
        trial_.act({{"do", {{"crash", fmt::format("client({})", node)}}}, {"for", "1ms"}});
    retire(instance);
}

void Supervisor::retire(Instance& instance) {
    traffic_.disown(instance);
    processing_.forget(instance);
    instance.life.process.reset();
    const Life life = std::exchange(instance.life, {});
    // A request that is on its way may still end the transaction or leave the group.
    trial_.server.skip(core::milliseconds(50));
    membership_.expire(life);
    if (trial_.is_stopping) return;
    instance.starts_at = clock_now() + (outage_.is_on() ? restart_delay_in_outage : restart_delay);
    std::ofstream(trial_.folder + "/" + output_file, std::ios::app)
        << fmt::format("[brokerscope: {} {} has ended]\n",
                       instance.service.empty() ? "instance" : instance.service, instance.number);
}

}  // namespace brokerscope::sim::crash_test
