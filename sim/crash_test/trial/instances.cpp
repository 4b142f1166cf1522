#include "sim/crash_test/trial/instances.h"

namespace brokerscope::sim::crash_test {

Instances::Instances(TrialContext& trial) : trial_(trial) {
    for (int number = 1; number <= trial.spec.instances; ++number) {
        if (!trial.spec.command.empty()) all_.push_back({number});
        for (const auto& [name, script] : trial.spec.services) all_.push_back({number, name});
    }
    ASSERT(!all_.empty(), "a test has a program");
}

Instance* Instances::owner_of(const std::function<platform::ProcessId()>& find_process) {
    const bool is_only = all_.size() == 1 && !trial_.hooks.has_processes();
    const platform::ProcessId process = is_only ? 0 : find_process();
    if (process != 0 && trial_.hooks.contains(process)) return nullptr;
    Instance* any = nullptr;
    for (Instance& instance : all_) {
        if (!instance.life.process) continue;
        if (process != 0 && instance.life.process->contains(process)) return &instance;
        if (any == nullptr) any = &instance;
    }
    // A fault would hit the wrong process, and the program could pass falsely.
    if (any != nullptr && !is_only && process == 0 && !platform::can_find_socket_owners())
        trial_.end_early(
            Ending::cannot_serve,
            "this system does not report which process owns a connection. Test one instance, "
            "without hooks that run next to it.");
    return any;
}

void Instances::note_request(Instance& instance) {
    if (connected_.insert(instance.service).second && trial_.is_reference())
        trial_.baseline.startup = trial_.elapsed();
    if (!std::exchange(instance.life.has_connected, true)) trial_.clock.restart();
}

std::set<std::string> Instances::absent_services() const {
    std::set<std::string> absent;
    for (const Instance& instance : all_)
        if (!connected_.contains(instance.service)) absent.insert(instance.service);
    return absent;
}

}  // namespace brokerscope::sim::crash_test
