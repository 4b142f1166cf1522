#pragma once
// Connects the gateway's connections to their nodes in the run, and the server's own requests too.
// The run receives and records only what comes out of here, so a replay needs no switchboard.

#include "sim/platform/system.h"
#include "sim/run/run.h"
#include "sim/serve/client_names.h"
#include "sim/serve/gateway.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {

class Switchboard final : public GuestCarrier {
public:
    /// `gateway` outlives it.
    explicit Switchboard(Gateway& gateway);
    /// Pre for all below: this was called, with the run whose carrier this is.
    void connect(Run& run) { run_ = &run; }

    /// Names the node of a new connection, or changes it for the request in `input`. `deliver` does
    /// so itself; call this first to aim a fault at that node.
    void route(const GuestInput& input);
    /// Passes an input of the gateway to the run. A transaction's request that needs another node
    /// is held back until the connection's earlier requests have their responses. The client cannot
    /// tell, because a broker also handles one request of a connection at a time.
    void deliver(const GuestInput& input);
    /// Passes on the held requests that need not wait any longer.
    void release();

    /// Has the run yet to respond to the connection's latest request?
    bool awaits_response(GuestLink link) const;
    /// Pre: the connection is open.
    std::size_t broker_of(GuestLink link) const { return links_.at(link).broker; }
    /// The process that has opened the connection; 0 if that cannot be found out.
    platform::ProcessId process_of(GuestLink link);

    /// Sends a request of the server itself, on a new connection. End it with `close_own`.
    GuestLink send_own(std::size_t broker, core::Bytes request);
    /// Returns the response, if there is one.
    std::optional<core::SharedBytes> close_own(GuestLink link);

    void on_answer(GuestLink link, const core::SharedBytes& frame) override;
    void on_gone(GuestLink link) override;

private:
    struct Link {
        std::size_t broker = 0;
        std::size_t listener = 0;
        std::optional<std::int32_t> awaited = std::nullopt;  ///< a correlation ID
        std::optional<core::SharedBytes> own_response = std::nullopt;
        bool awaits_produce = false;  ///< which has no response with acks=0
        std::optional<core::SharedBytes> identity = std::nullopt;
        bool awaits_identity = false;  ///< its response is not for the client
    };
    bool must_wait(const GuestInput& input) const;
    void pass(const GuestInput& input);
    void identify(GuestLink link, const core::SharedBytes& identity);

    /// Far from the gateway's numbers.
    static constexpr std::int64_t first_own_link = std::int64_t{1} << 40;

    Gateway& gateway_;
    Run* run_ = nullptr;
    ClientNames names_;
    std::map<GuestLink, Link> links_;
    std::map<GuestLink, std::deque<GuestInput>> held_;  ///< in order; never an empty list
    std::map<GuestLink, platform::ProcessId> processes_;
    std::int64_t next_own_link_ = first_own_link;
};

}  // namespace brokerscope::sim
