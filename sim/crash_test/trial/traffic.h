#pragma once
// Every request passes through here on its way from the socket to the cluster or to a dependency,
// so a fault can hold it back, or hit the process at exactly that moment.

#include "sim/crash_test/trial/proxy_gate.h"
#include "sim/crash_test/trial/request_watch.h"

#include <chrono>

namespace brokerscope::sim::crash_test {

class Traffic {
public:
    Traffic(TrialContext& trial, Instances& instances, History& history, RequestWatch& requests,
            ProxyGate& proxies)
        : trial_(trial),
          instances_(instances),
          history_(history),
          requests_(requests),
          proxies_(proxies) {}

    /// Lets the cluster work, and passes on what has arrived.
    void pump(std::chrono::milliseconds at_most);
    /// Passes on everything that was held back.
    void release();
    /// Only what this link has sent.
    void release(GuestLink link);
    bool holds_requests() const { return !held_.empty(); }
    bool holds_anything() const { return !held_.empty() || proxies_.held() > 0; }
    /// Its process has ended. What was held back never arrives.
    void disown(const Instance& ended);

    const std::map<GuestLink, BrokerLink>& links() const { return links_; }
    /// Starts the time again for which this link has waited for its group.
    void restart_joining(GuestLink link) { links_[link].joining_since = clock_now(); }

private:
    TrialContext& trial_;
    Instances& instances_;
    History& history_;
    RequestWatch& requests_;
    ProxyGate& proxies_;
    std::map<GuestLink, BrokerLink> links_;
    std::vector<GuestInput> held_;
};

}  // namespace brokerscope::sim::crash_test
