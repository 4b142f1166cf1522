#include "sim/session/stored_ledger.h"

#include "sim/scenario/fault_end.h"

namespace brokerscope::sim {

StoredLedger::StoredLedger(const scenario::Scenario& scenario) {
    for (const scenario::Fault& fault : scenario.faults) {
        rows_.push_back({.fault = static_cast<std::int32_t>(rows_.size()),
                         .id = fault.id,
                         .action = std::string(scenario::name_of(fault.action))});
        has_own_end_.push_back(scenario::has_own_end(fault));
    }
}

void StoredLedger::on_event(const trace::Event& event) {
    consequences_.on_event(event);
    if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload)) {
        last_message_ = {sent->message, event.id};
    } else if (const auto* delivered = std::get_if<trace::MessageDelivered>(&event.payload)) {
        last_message_ = {delivered->message, event.id};
    } else if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload)) {
        if (static_cast<std::size_t>(fired->fault) >= rows_.size()) return;
        ++rows_[static_cast<std::size_t>(fired->fault)].fired;
        consequences_.seed(fired->fault, event.id);
    } else if (const auto* touched = std::get_if<trace::FaultTouched>(&event.payload)) {
        if (static_cast<std::size_t>(touched->fault) >= rows_.size()) return;
        FaultRow& row = rows_[static_cast<std::size_t>(touched->fault)];
        switch (touched->what) {
            case trace::Touched::message:
                ++row.messages;
                row.bytes += touched->amount;
                if (touched->message == last_message_.first)
                    consequences_.seed(touched->fault, last_message_.second);
                break;
            case trace::Touched::bytes: row.bytes += touched->amount; break;
            case trace::Touched::process: row.processes += touched->amount; break;
            case trace::Touched::connection: row.connections += touched->amount; break;
        }
    }
}

std::vector<FaultRow> StoredLedger::rows() const {
    std::vector<FaultRow> rows = rows_;
    for (FaultRow& row : rows) {
        row.first_effect = consequences_.first(row.fault);
        row.is_cut_short = consequences_.was_lifted(row.fault) &&
                           has_own_end_[static_cast<std::size_t>(row.fault)];
        // An election touches nothing that an event names: what came of it shows that it did.
        if (row.vacuous() && row.fired > 0 && row.first_effect) row.processes = 1;
    }
    return rows;
}

}  // namespace brokerscope::sim
