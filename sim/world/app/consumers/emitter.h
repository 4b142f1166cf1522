#pragma once
// Writes a processor's output records, and reports each one when it and all earlier ones are
// acknowledged. Like Kafka Streams with at-least-once processing, it does not resend a record that
// its producer has given up on: the application fails.
//
// With a transactional.id, it reports the records when their transaction has committed.

#include "core/env/env.h"
#include "core/producer/producer.h"
#include "sim/world/app/producers/outbox.h"
#include "sim/world/app/producers/transactor.h"

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {

struct OutputRecord {
    core::trace::Partition partition;  ///< of the input record
    core::Offset offset;
    std::optional<core::Bytes> key;
    std::optional<core::Bytes> value;
    std::optional<core::WallTime> timestamp;  ///< nothing: the producer's clock
};

class Emitter {
public:
    /// `numbers` numbers the client's records across restarts. It outlives this, as `env` does.
    Emitter(core::Env& env, core::ProducerOptions options, Outbox& numbers,
            std::function<void(core::ErrorCode)> on_failed);

    /// What a transactional emitter tells its application.
    struct TransactionHooks {
        /// Records can be emitted: the previous producer is fenced, or a transaction has ended.
        std::function<void()> on_ready;
        /// Called for an aborted transaction, before the `on_written` of each of its records.
        std::function<void()> on_aborted;
    };
    /// Pre: a transactional.id, and not started.
    void use_transactions(TransactionHooks hooks);
    void start();
    bool is_transactional() const { return transactor_.has_value(); }
    /// Nothing may be emitted now.
    bool is_between_transactions() const;
    /// Commits what was emitted with `offsets`, unless the transaction's number is in `aborts`.
    void end_transaction(std::optional<core::TransactionOffsets> offsets,
                         const std::vector<std::int64_t>& aborts);
    /// Are the records that are being reported those of an aborted transaction?
    bool is_aborted() const { return is_aborted_; }

    /// `on_written` is never called during this call.
    void emit(const std::string& topic, OutputRecord record, std::function<void()> on_written);
    /// The same for a record that could not be processed.
    void send_dead_letter(const std::string& topic, OutputRecord record,
                          std::function<void()> on_written);
    /// Sends the records so far without waiting for linger.ms.
    void flush();
    /// Writes and reports the remaining records first.
    void close(std::function<void()> done);

    /// Records that have not been reported yet.
    std::int64_t pending() const { return std::ssize(pending_); }
    core::Producer& producer() { return producer_; }

private:
    struct Pending {
        std::int64_t number = 0;
        core::Producer::Topic topic;
        OutputRecord record;
        std::function<void()> on_written;
        bool is_acknowledged = false;
    };
    void add(std::int64_t number, const std::string& topic, OutputRecord record,
             std::function<void()> on_written);
    void pump();
    void on_delivery(const core::Delivery& delivery);
    void fail(core::ErrorCode error);
    void on_send_failed(core::ErrorCode error);
    void report();
    void on_transaction_ended(bool committed, const std::function<void()>& on_aborted);

    core::Env& env_;
    core::Producer producer_;
    Outbox& numbers_;
    std::function<void(core::ErrorCode)> on_failed_;
    std::deque<Pending> pending_;  ///< with consecutive numbers
    std::size_t sent_ = 0;         ///< the first ones of `pending_` are with the producer
    std::function<void()> on_closed_;
    core::Timer report_;
    bool is_pumping_ = false;
    bool is_flushing_ = false;
    bool has_failed_ = false;
    std::optional<Transactor> transactor_;
    core::ErrorCode send_error_ = core::ErrorCode::none;  ///< the first in this transaction
    std::function<void()> end_;  ///< runs when the producer has taken all records
    bool is_aborted_ = false;
};

}  // namespace brokerscope::sim
