#pragma once
// What each fault did, as far as the events of a trace tell it.

#include "sim/scenario/scenario.h"
#include "sim/tell/report/report_text.h"
#include "sim/world/fault/consequences.h"

#include <utility>
#include <vector>

namespace brokerscope::sim {

class StoredLedger {
public:
    explicit StoredLedger(const scenario::Scenario& scenario);

    void on_event(const trace::Event& event);
    /// A row a fault, in file order.
    std::vector<FaultRow> rows() const;

private:
    std::vector<FaultRow> rows_;
    std::vector<bool> has_own_end_;
    Consequences consequences_;
    /// What a fault touches is a message that was sent or has arrived just now.
    std::pair<trace::MessageId, trace::EventId> last_message_{{}, trace::no_event};
};

}  // namespace brokerscope::sim
