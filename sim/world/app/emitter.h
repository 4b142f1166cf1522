#pragma once
// Writes a processor's output records, and reports each one when it and all earlier ones are
// acknowledged. Like Kafka Streams with at-least-once processing, it does not resend a record that
// its producer has given up on: the application fails.

#include "core/env/env.h"
#include "core/producer/producer.h"
#include "sim/world/app/outbox.h"

#include <deque>
#include <functional>
#include <optional>
#include <string>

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

    void start() { producer_.start(); }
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
    void report();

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
};

}  // namespace brokerscope::sim
