#pragma once
// What each fault does. When one begins, the request of its step is held back.

#include "sim/crash_test/trial/supervisor.h"
#include "sim/crash_test/trial/time_skipper.h"

namespace brokerscope::sim::crash_test {

class FaultInjector {
public:
    FaultInjector(TrialContext& trial, History& history, FaultAim& aim, Outage& outage,
                  Membership& membership, RequestWatch& requests, Traffic& traffic,
                  Supervisor& supervisor, TimeSkipper& skipper, ProxyGate& proxies,
                  WaitUntil wait_until)
        : trial_(trial),
          history_(history),
          aim_(aim),
          outage_(outage),
          membership_(membership),
          requests_(requests),
          traffic_(traffic),
          supervisor_(supervisor),
          skipper_(skipper),
          proxies_(proxies),
          wait_until_(std::move(wait_until)) {}

    /// Returns when the fault has done its work, which can take many seconds.
    void inject(Fault fault, Instance& instance);

private:
    void kill_before(Instance& instance);
    void kill_after(Instance& instance);
    void terminate(Instance& instance);
    void stall_then_kill(Instance& instance);
    void kill_after_next_commit(Instance& instance);
    void outage(const Fault& fault);
    void await_proxy_response(int connection);
    void treat_message(const Fault& fault);
    void fail_over();
    void take_broker_down();
    void pause(Instance& instance);
    void rebalance(const Instance& instance);

    TrialContext& trial_;
    History& history_;
    FaultAim& aim_;
    Outage& outage_;
    Membership& membership_;
    RequestWatch& requests_;
    Traffic& traffic_;
    Supervisor& supervisor_;
    TimeSkipper& skipper_;
    ProxyGate& proxies_;
    WaitUntil wait_until_;
};

}  // namespace brokerscope::sim::crash_test
