#pragma once
// An outage of a dependency, or of all Produce requests, while it lasts.

#include "sim/crash_test/trial/trial_context.h"

#include <set>

namespace brokerscope::sim::crash_test {

class Outage {
public:
    explicit Outage(TrialContext& trial) : trial_(trial) {}

    /// `proxy` is empty for Produce requests.
    void begin(std::string proxy) { proxy_ = std::move(proxy); }
    void end();
    bool is_on() const { return proxy_.has_value(); }
    bool hits(const std::string& proxy) const { return proxy_ == proxy; }
    bool hits_produce() const { return hits(""); }
    void reject_produce(const GuestInput& request, bool is_acks_all);

private:
    TrialContext& trial_;
    std::optional<std::string> proxy_;
    std::set<std::string> rejected_senders_;
};

}  // namespace brokerscope::sim::crash_test
