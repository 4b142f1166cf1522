#pragma once
// Holds back the response to a Produce with acks=1 until the ISR has its records.
//
// Killing the server crashes all brokers together, and any member of the ISR may lead afterward.
// While a simulated fault stops replication, the response leaves anyway, with Kafka's guarantee.

#include "core/trace/events.h"
#include "sim/world/guest/guest_link.h"

#include <deque>
#include <map>
#include <optional>

namespace brokerscope::sim {

class ResponseGate final : public GuestCarrier {
public:
    /// `next` outlives it.
    explicit ResponseGate(GuestCarrier& next) : next_(next) {}

    void on_event(const core::trace::Event& event);
    void on_answer(GuestLink link, const core::SharedBytes& frame) override;
    void on_gone(GuestLink link) override;
    /// Passes on what need not wait any longer.
    void release(core::Instant now);

private:
    struct Held {
        std::optional<core::SharedBytes> frame;  ///< nothing: the connection ends
        std::map<core::trace::Partition, core::Offset> awaited;
        core::Instant deadline;
    };

    GuestCarrier& next_;
    std::map<core::trace::Partition, core::Offset> high_watermarks_;
    Held coming_;
    std::map<GuestLink, std::deque<Held>> held_;
};

}  // namespace brokerscope::sim
