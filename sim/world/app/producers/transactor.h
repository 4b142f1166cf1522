#pragma once
// An application's transaction loop, as KafkaProducer's documentation recommends it: initialize,
// then begin and commit; abort after an abortable error; stop after a fatal one.

#include "core/env/env.h"
#include "core/producer/producer.h"

#include <cstdint>
#include <functional>
#include <optional>

namespace brokerscope::sim {

class Transactor {
public:
    /// None of them is called from inside a call to the transactor or its producer.
    struct Hooks {
        /// A transaction may begin.
        std::function<void()> on_ready;
        /// `error` is `none` after a commit, and after an abort that the application chose.
        std::function<void(bool committed, core::ErrorCode error)> on_ended;
        std::function<void(core::ErrorCode)> on_fatal;
    };

    /// `env` and `producer` outlive it.
    Transactor(core::Env& env, core::Producer& producer, Hooks hooks);

    void start();
    /// Begins a transaction unless one is open. False if no record can be sent now.
    bool open();
    /// Pre: `is_open()`.
    void commit(std::optional<core::TransactionOffsets> offsets = std::nullopt);
    /// `error` is the reason, if there is one. Pre: `is_open()`.
    void abort(core::ErrorCode error = core::ErrorCode::none);

    bool is_ready() const { return state_ == State::ready; }
    bool is_open() const { return state_ == State::open; }
    bool is_ending() const { return state_ == State::ending; }
    /// How many transactions it has begun.
    std::int64_t count() const { return count_; }

private:
    enum class State : std::uint8_t { waiting, ready, open, ending, failed };

    /// The callback for a step. It continues with `next` if the step succeeds.
    core::OnTransactionStep then(std::function<void()> next);
    void later(core::Duration pause, std::function<void()> step);
    void become_ready();
    void end(bool committed, core::ErrorCode error);

    core::Producer& producer_;
    Hooks hooks_;
    State state_ = State::waiting;
    std::int64_t count_ = 0;
    std::function<void()> step_;
    core::Timer timer_;
};

}  // namespace brokerscope::sim
