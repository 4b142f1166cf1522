#pragma once
// Follows the program's requests to Kafka, and decides which are steps and which are held back.

#include "sim/crash_test/trial/consumption.h"
#include "sim/crash_test/trial/membership.h"
#include "sim/crash_test/trial/outage.h"

namespace brokerscope::sim::crash_test {

/// One connection to a broker.
struct BrokerLink {
    Instance* owner = nullptr;  ///< null: its process has ended, or is not the program
    bool is_held = false;
    bool is_dead = false;  ///< what still comes on it is dropped
    std::optional<Seconds> joining_since = std::nullopt;
};

class RequestWatch {
public:
    RequestWatch(TrialContext& trial, Instances& instances, History& history, FaultAim& aim,
                 Outage& outage, Activity& activity, ProcessingWatch& processing,
                 InputWriter& input, Consumption& consumption, Membership& membership)
        : trial_(trial),
          instances_(instances),
          history_(history),
          aim_(aim),
          outage_(outage),
          activity_(activity),
          processing_(processing),
          input_(input),
          consumption_(consumption),
          membership_(membership) {}

    /// Pre: `link` has an owner. Sets `link.is_held` if the request must not reach the broker yet.
    void on_request(BrokerLink& link, const GuestInput& input);
    void hold_heartbeats(bool holds) { holds_heartbeats_ = holds; }

private:
    void note_client(const GuestInput& input);
    bool is_step(Instance& instance, const ClientRequest& request);
    bool is_side_output(const ClientRequest& request) const;

    TrialContext& trial_;
    Instances& instances_;
    History& history_;
    FaultAim& aim_;
    Outage& outage_;
    Activity& activity_;
    ProcessingWatch& processing_;
    InputWriter& input_;
    Consumption& consumption_;
    Membership& membership_;
    bool holds_heartbeats_ = false;
};

}  // namespace brokerscope::sim::crash_test
