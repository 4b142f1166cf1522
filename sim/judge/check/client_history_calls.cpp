// What applications do outside Kafka: direct calls and database rows.

#include "sim/events/service_calls.h"
#include "sim/judge/check/client_history.h"

namespace brokerscope::sim {

void ClientHistory::on(const trace::Event& event, const trace::CallMade& fact) {
    RecordState& state = record(client(event.node), fact.record.value);
    Counts& own = counts_of_[event.node];
    const bool begins = !state.called || state.call_failed;
    if (begins) {
        state.called = true;
        state.call_failed = false;
        if (state.sent == trace::no_event) state.sent = event.id;
        ++state.sends;
        ++counts_.sent;
        ++own.sent;
    } else if (state.acked != trace::no_event) {  // a chain goes on: it was not the last answer
        state.acked = trace::no_event;
        --counts_.acked;
        --own.acked;
    }
    ++state.calls_open;
}

void ClientHistory::on(const trace::Event& event, const trace::CallAnswered& fact) {
    RecordState& state = record(client(event.node), fact.record.value);
    Counts& own = counts_of_[event.node];
    --state.calls_open;
    if (fact.error != core::ErrorCode::none) {
        note_failure({{client(event.node), fact.record.value}, 1, fact.error, event.id});
        if (std::exchange(state.call_failed, true)) return;
        const bool certain = is_certain(fact.error);
        (certain ? state.failed : state.unknown) = true;
        ++(certain ? counts_.failed : counts_.unknown);
        ++(certain ? own.failed : own.unknown);
    } else if (state.calls_open == 0 && !state.call_failed) {
        state.acked = event.id;
        ++counts_.acked;
        ++own.acked;
    }
}

void ClientHistory::on(const trace::Event& event, const trace::ServiceEffect& fact) {
    const RecordSlot record{client(fact.client), fact.record.value};
    called_effects_.push_back({record, event.node, fact.effect, event.id});
    ++counts_.processed;
    ++counts_of_[event.node].processed;
}

// What others write for a client's records are effects; those are told by themselves.
void ClientHistory::on(const trace::Event& event, const trace::RowWritten& fact) {
    if (event.node == fact.client)
        own_rows_[{fact.client, fact.table, fact.record.value}].written = event.id;
    const RecordSlot record = record_of(fact.client, fact.record.value);
    last_row_ = record ? std::pair(event.node, origin(record)) : decltype(last_row_){};
}

void ClientHistory::on(const trace::Event& event, const trace::RowUndone& fact) {
    if (event.node == fact.client)
        own_rows_[{fact.client, fact.table, fact.record.value}].undone = event.id;
}

RecordSlot ClientHistory::record_of(trace::Name client, std::int64_t number) const {
    const auto known = client_of_.find(client);
    if (known == client_of_.end()) return {};
    const bool is_sent = number <= std::ssize(clients_[known->second].records);
    return is_sent ? RecordSlot{known->second, number} : RecordSlot{};
}

}  // namespace brokerscope::sim
