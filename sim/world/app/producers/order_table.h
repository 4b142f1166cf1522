#pragma once
// The row that an application writes in its own database for every record that it sends to a topic.
// Database and queue are two systems; which is written first is what a scenario chooses:
//
//   database-first   row ─▶ send                     dies between: an order that nobody hears of
//   queue-first      send ─▶ answer ─▶ row           dies between: a message without an order
//   outbox           row and message together        a relay sends what is not marked as sent, and
//                      ─▶ send ─▶ answer ─▶ mark     marks it; dies between: it is sent again
//
// Records that the scenario names under `rollback` have their row undone, whatever came before it.

#include "core/env/env.h"
#include "core/producer/producer.h"
#include "sim/scenario/scenario.h"
#include "sim/world/database/application_database.h"

#include <map>
#include <memory>

namespace brokerscope::sim {

class OrderTable {
public:
    /// What it refers to outlives it. `spec.topic` is the name of topic and table.
    OrderTable(core::Env& env, const scenario::DatabaseSpec& spec, core::Producer& producer,
               ReportedRows& reported);

    void start();
    /// A record was made. True: it is to be sent now.
    bool on_made(const core::ProducerRecord& record);
    /// A batch of this topic has its outcome.
    void on_delivery(const core::Delivery& delivery);
    /// It alone sends to its topic: entries do not.
    bool is_outbox() const { return spec_.write == scenario::DatabaseSpec::Write::outbox; }
    /// No message waits to be sent or marked.
    bool is_done() const { return !may_have_unsent_ && in_flight_.empty(); }
    void stop() { relay_.disarm(); }

private:
    /// Messages that a look at the outbox takes.
    static constexpr std::int64_t relay_messages = 100;

    ApplicationDatabase* database();
    /// One transaction. False: it was undone.
    bool write(const core::ProducerRecord& record);
    void report();
    void relay();
    /// False: the producer has no room now.
    bool send(const OutboxMessage& message);
    void mark_sent(const core::Delivery& delivery);

    core::Env& env_;
    const scenario::DatabaseSpec& spec_;
    core::Producer& producer_;
    ReportedRows& reported_;
    std::unique_ptr<ApplicationDatabase> database_;
    core::trace::Name table_;
    core::Producer::Topic topic_;
    core::Timer relay_;
    std::int64_t looked_up_to_ = 0;                   ///< place in the outbox
    std::map<std::int64_t, std::int64_t> in_flight_;  ///< number of the record -> place
    bool may_have_unsent_ = false;
};

}  // namespace brokerscope::sim
