#pragma once
// A program from outside as a node of the world: a client like any other, to which faults,
// latencies and cuts happen, whose connections are real ones somewhere else. It does what it is
// told, in the order in which it is told, and tells what the cluster answers.

#include "core/env/env.h"
#include "sim/world/guest/guest_link.h"
#include "sim/world/guest/guest_witness.h"

#include <map>
#include <vector>

namespace brokerscope::sim {

class Guest final : public core::Handler {
public:
    /// All outlives it.
    Guest(core::Env& env, GuestMemory& memory, GuestCarrier& carrier);

    // --- What the program does; each in an input of its own.
    void open(GuestLink link, const core::Endpoint& broker);
    /// `frame` is a request. A link that is gone takes nothing.
    void send(GuestLink link, const core::SharedBytes& frame);
    void close(GuestLink link);

    // --- core::Handler.
    void on_start() override {}
    void on_connected(core::ConnectionId connection) override;
    void on_frame(core::ConnectionId connection, core::Frame frame) override;
    void on_closed(core::ConnectionId connection, core::CloseReason reason) override;
    void on_shutdown() override;

private:
    struct Link {
        core::ConnectionId connection;
        core::trace::Name broker;
        bool is_established = false;
        std::vector<core::SharedBytes> waiting;  ///< until it is
        bool is_closing = false;                 ///< behind what waits
    };

    void put(GuestLink number, const Link& link, const core::SharedBytes& frame);
    void forget(GuestLink number);
    /// Ends the process when nobody has been there for a while.
    void leave();

    core::Env& env_;
    GuestCarrier& carrier_;
    GuestWitness witness_;
    std::map<GuestLink, Link> links_;
    std::map<core::ConnectionId, GuestLink> numbers_;
    core::Timer leaving_;
};

}  // namespace brokerscope::sim
