#pragma once
// An application that sends: it makes business records at their times, hands them to its producer,
// or calls services with them, and does with the outcome what the scenario says (`on.failure`,
// `on.restart`, `wait`).
//
// Each entry of `send` is a thread of its own: a send() that blocks keeps its entry waiting and no
// other. What was made and answered stands in the outbox, which outlives the process.

#include "core/env/env.h"
#include "core/producer/producer.h"
#include "sim/scenario/scenario.h"
#include "sim/world/app/producers/order_table.h"
#include "sim/world/app/producers/outbox.h"
#include "sim/world/app/producers/record_maker.h"
#include "sim/world/app/producers/send_transactions.h"
#include "sim/world/app/service_caller.h"

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope::sim {

class ProducingApplication {
public:
    /// `env`, `spec`, `outbox`, `told` (entries beside those of `spec`) and `rows` (of its own
    /// tables, by topic) outlive it. `first_life`: nothing was sent before.
    ProducingApplication(core::Env& env, core::ProducerOptions options,
                         const scenario::ProducerSpec& spec, Outbox& outbox,
                         std::deque<scenario::Send>& told,
                         std::map<std::string, ReportedRows>& rows, std::uint64_t seed,
                         bool first_life);
    ~ProducingApplication();

    void start();
    /// One more entry; its `start` counts from now.
    void send(scenario::Send entry);
    /// Sends no more, waits for what is on its way, then calls `done`.
    void shut_down(std::function<void()> done);
    /// Everything was made and has its outcome.
    bool is_done() const;

    bool handles(core::ConnectionId connection) const;
    void on_connected(core::ConnectionId connection);
    void on_frame(core::ConnectionId connection, const core::Frame& frame);
    void on_closed(core::ConnectionId connection, core::CloseReason reason);

private:
    class Entry;

    void add_entry(const scenario::Send& entry);
    void on_delivery(const core::Delivery& delivery);
    void on_called(std::int64_t record, core::ErrorCode error);
    void on_refused(std::int64_t record, core::ErrorCode error);
    void on_given_up(std::int64_t first, std::int64_t count, core::ErrorCode error);
    OrderTable* table_of(std::string_view topic) const;
    void pump_all();
    void pump_entries();
    void pump_resends();
    void open_transactions();
    void stop(core::ErrorCode error);

    core::Env& env_;
    const scenario::ProducerSpec& spec_;
    Outbox& outbox_;
    std::deque<scenario::Send>& told_;
    std::uint64_t seed_;
    std::unique_ptr<core::Producer> producer_;        ///< if an entry sends to a topic
    std::unique_ptr<SendTransactions> transactions_;  ///< with a transactional.id
    ServiceCaller caller_;
    std::map<std::string, std::unique_ptr<OrderTable>, std::less<>> tables_;  ///< by topic
    std::vector<std::unique_ptr<Entry>> entries_;
    std::vector<Entry*> at_work_;  ///< of them all that are not done, in their order
    std::deque<std::int64_t> resend_;
    std::int64_t on_their_way_ = 0;  ///< records with the producer, without an outcome
    bool stopped_ = false;
    core::Timer close_timeout_;  ///< for a transaction that does not end
    std::function<void(std::optional<core::Duration>)> close_;
    bool has_failed_ = false;  ///< and ended itself over it (`on.failure: stop`)
};

}  // namespace brokerscope::sim
