#pragma once
// A send() is an event only once the producer has accepted the record. How long it waited for
// metadata or for a transaction shows in how far the application fell behind its schedule.

#include "core/trace/events.h"
#include "sim/scenario/scenario.h"

#include <map>
#include <optional>

namespace brokerscope::sim::cause {

class BlockedSends {
public:
    void on_event(const core::trace::Event& event);

    /// Since when the application had been waiting to send `record`, unless it was on time. Ask
    /// before `on_event` gets the `record.sent`.
    std::optional<core::Instant> waiting_since(core::trace::Name node,
                                               const scenario::ProducerSpec& producer,
                                               core::trace::RecordNumber record,
                                               core::Instant now) const;

private:
    struct Sender {
        core::Instant started;
        core::Instant active;  ///< when it last made a call, got a result or resumed
        core::Instant unblocked = core::Instant::never();
        bool has_sent = false;
    };

    std::map<core::trace::Name, Sender> senders_;
};

}  // namespace brokerscope::sim::cause
