#pragma once
// Writes records that cannot be processed to a topic of their own, so that those behind them can go
// on. A record has left its place only when the topic has it: a dead letter that cannot be written
// is sent again until it is.

#include "core/env/env.h"
#include "core/producer/producer.h"
#include "sim/world/app/producers/outbox.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace brokerscope::sim {

struct DeadLetter {
    core::trace::Partition partition;  ///< where the record lies
    core::Offset offset;
    std::optional<core::Bytes> key;
    std::optional<core::Bytes> value;
};

class DeadLetters {
public:
    /// `numbers` gives dead letters their place among the client's business records, of which it
    /// makes no others; it outlives this, as `env` does.
    DeadLetters(core::Env& env, core::ProducerOptions options, const std::string& topic,
                Outbox& numbers);

    void start();
    /// Calls `on_written` when the topic has it.
    void send(DeadLetter letter, std::function<void()> on_written);
    void close(std::function<void()> done);

    core::Producer& producer() { return producer_; }

private:
    struct Open {
        DeadLetter letter;
        std::function<void()> on_written;
    };
    void pump();
    void on_delivery(const core::Delivery& delivery);

    core::Env& env_;
    std::string topic_name_;
    core::Producer producer_;
    core::Producer::Topic topic_;
    Outbox& numbers_;
    std::map<std::int64_t, Open> open_;
    std::deque<std::int64_t> waiting_;  ///< of `open_`, not with the producer
    core::Timer again_;
};

}  // namespace brokerscope::sim
