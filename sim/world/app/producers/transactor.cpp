#include "sim/world/app/producers/transactor.h"

#include <utility>

namespace brokerscope::sim {

namespace {
constexpr core::Duration pause_after_error = core::milliseconds(100);
}

Transactor::Transactor(core::Env& env, core::Producer& producer, Hooks hooks)
    : producer_(producer),
      hooks_(std::move(hooks)),
      timer_(env.clock(), [this] { std::exchange(step_, nullptr)(); }) {}

void Transactor::later(core::Duration pause, std::function<void()> step) {
    step_ = std::move(step);
    timer_.arm(pause);
}

core::OnTransactionStep Transactor::then(std::function<void()> next) {
    return [this, next = std::move(next)](core::TransactionResult result) {
        if (result) return later(core::Duration{0}, next);
        later(core::Duration{0}, [this, error = result.error()] {
            if (!error.is_fatal && state_ == State::ending) return abort(error.code);
            state_ = State::failed;
            hooks_.on_fatal(error.code);
        });
    };
}

void Transactor::start() {
    producer_.init_transactions(then([this] { become_ready(); }));
}

void Transactor::become_ready() {
    state_ = State::ready;
    hooks_.on_ready();
}

bool Transactor::open() {
    if (state_ != State::ready) return state_ == State::open;
    const core::TransactionResult begun = producer_.begin_transaction();
    state_ = begun ? State::open : State::waiting;
    if (begun)
        ++count_;
    else
        then(nullptr)(begun);
    return begun.has_value();
}

void Transactor::commit(std::optional<core::TransactionOffsets> offsets) {
    state_ = State::ending;
    const auto finish = [this] {
        producer_.commit_transaction(then([this] { end(true, core::ErrorCode::none); }));
    };
    if (!offsets) return finish();
    producer_.send_offsets_to_transaction(std::move(*offsets), then(finish));
}

void Transactor::abort(core::ErrorCode error) {
    state_ = State::ending;
    const auto finish = [this, error] {
        producer_.abort_transaction(then([this, error] { end(false, error); }));
    };
    if (error != core::ErrorCode::none) return later(core::Duration{0}, finish);
    // An abort drops what is still buffered, and a scripted one is there to leave records behind.
    producer_.flush([this, finish] { later(core::Duration{0}, finish); });
}

void Transactor::end(bool committed, core::ErrorCode error) {
    state_ = State::waiting;
    later(error == core::ErrorCode::none ? core::Duration{0} : pause_after_error,
          [this] { become_ready(); });
    hooks_.on_ended(committed, error);
}

}  // namespace brokerscope::sim
