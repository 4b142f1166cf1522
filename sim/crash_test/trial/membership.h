#pragma once
// The program's members in their consumer groups and share groups.

#include "sim/crash_test/trial/instances.h"
#include "sim/serve/client_request.h"

namespace brokerscope::sim::crash_test {

/// A service's latest request to join its group.
struct Join {
    core::SharedBytes frame;
    std::string group;
    std::size_t broker = 0;
};

bool is_heartbeat(core::ApiKey api);
/// Whether the coordinator may hold the request until a rebalance ends.
bool may_wait_for_group(core::ApiKey api);

class Membership {
public:
    Membership(TrialContext& trial, Instances& instances) : trial_(trial), instances_(instances) {}

    void note_membership(Instance& instance, const ClientRequest& request, const GuestInput& input);
    /// Null if the service has never joined.
    const Join* last_join(const std::string& service) const;
    int heartbeats(const std::string& group) { return heartbeats_[group]; }
    std::vector<const Member*> live_members() const;
    /// Ends the sessions and transactions of a process.
    void expire(const Life& life);

    /// For this long, the program may not have noticed that its group has changed.
    void await_rejoin(Seconds time) { awaits_rejoin_until_ = clock_now() + time; }
    void note_rejoined() { awaits_rejoin_until_ = 0; }
    bool awaits_rejoin() const { return clock_now() < awaits_rejoin_until_; }

private:
    void prepare_share_group(const GuestInput& join);

    TrialContext& trial_;
    Instances& instances_;
    std::map<std::string, Join> last_joins_;  ///< by service
    std::map<std::string, int> heartbeats_;   ///< by group
    Seconds awaits_rejoin_until_ = 0;
};

}  // namespace brokerscope::sim::crash_test
