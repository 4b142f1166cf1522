#include "sim/session/action_time.h"

namespace brokerscope::sim {

core::Instant before_arrival(const Recording& base, core::Instant moment,
                             const scenario::Action& action) {
    const auto message = scenario::message_number(action);
    const Flight* flight = message ? base.flights().find(*message) : nullptr;
    const bool arrives_now =
        flight != nullptr && flight->end != FlightEnd::none && flight->ended == moment;
    return arrives_now && flight->sent < moment ? moment - core::nanoseconds(1) : moment;
}

}  // namespace brokerscope::sim
