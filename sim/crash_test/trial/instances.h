#pragma once
// The instances of the program, and what is known of their processes.

#include "sim/crash_test/trial/trial_context.h"
#include "sim/platform/processes.h"

#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace brokerscope::sim::crash_test {

struct Member {
    Seconds heard_at = 0;
    GuestLink link;
    core::Bytes heartbeat = {};  ///< of the classic protocol, for its latest generation
    /// Of a member whose heartbeats cannot be sent for it: time may run ahead until then.
    core::Instant safe_until = core::Instant::never();
};

/// What is known of one process, from its start to its end.
struct Life {
    std::unique_ptr<ProcessTree> process;
    int number = 0;  ///< among all processes of the trial, from 1
    bool has_connected = false;
    bool is_paused = false;
    bool is_terminated = false;  ///< it was sent SIGTERM
    bool is_detached = false;    ///< its start script has left it running in the background
    core::ApiKey held_api = core::ApiKey::none;  ///< these requests are held back
    std::set<std::string> groups;
    std::map<core::TopicPartition, core::Offset> positions;
    std::map<std::pair<std::string, std::string>, Member> members;  ///< by group and member ID
    std::set<std::string> transactions;
};

struct Instance {
    int number = 1;
    std::string service = {};
    Life life = {};
    std::optional<Seconds> starts_at = std::nullopt;
    bool is_finished = false;
};

class Instances {
public:
    explicit Instances(TrialContext& trial);

    auto begin() { return all_.begin(); }
    auto end() { return all_.end(); }

    /// Null for a hook. A process that is nobody's, such as one in a container, counts as the
    /// program.
    Instance* owner_of(const std::function<platform::ProcessId()>& find_process);
    void note_request(Instance& instance);
    /// The services of which an instance has connected.
    const std::set<std::string>& connected() const { return connected_; }
    std::set<std::string> absent_services() const;

private:
    TrialContext& trial_;
    std::vector<Instance> all_;
    std::set<std::string> connected_;
};

}  // namespace brokerscope::sim::crash_test
