#include "sim/world/app/producers/send_transactions.h"

#include <algorithm>

namespace brokerscope::sim {

SendTransactions::SendTransactions(core::Env& env, core::Producer& producer, Hooks hooks)
    : hooks_(std::move(hooks)),
      transactor_(env, producer,
                  {.on_ready = hooks_.on_ready,
                   .on_ended = [this](bool, core::ErrorCode error) { on_ended(error); },
                   .on_fatal = hooks_.on_fatal}) {}

bool SendTransactions::is_turn_of(std::uint32_t entry) const {
    return !is_abandoned_ && (transactor_.is_ready() || transactor_.is_open()) &&
           owner_.value_or(entry) == entry;
}

bool SendTransactions::open(std::uint32_t entry) {
    if (is_abandoned_ || !transactor_.open()) return false;
    owner_ = std::max(owner_.value_or(entry), entry);
    return true;
}

void SendTransactions::on_sent(std::int64_t first, std::int64_t count) {
    if (!records_.empty() && records_.back().first + records_.back().second == first)
        records_.back().second += count;
    else if (count > 0)
        records_.emplace_back(first, count);
}

std::int64_t SendTransactions::size() const {
    std::int64_t records = 0;
    for (const auto& [first, count] : records_) records += count;
    return records;
}

void SendTransactions::on_failed(core::ErrorCode error) {
    send_error_ = error;
    if (transactor_.is_open() && !is_abandoned_) transactor_.abort(error);
}

void SendTransactions::on_caught_up(std::uint32_t entry, const scenario::Transactions& rule,
                                    std::int64_t made, bool is_last) {
    using End = scenario::Transactions::End;
    const bool is_full = rule.records > 0 && made > 0 && made % rule.records == 0;
    if (owner_ != entry || !transactor_.is_open() || is_abandoned_ || (!is_last && !is_full))
        return;
    const std::int64_t number = rule.records > 0 ? (made - 1) / rule.records + 1 : 1;
    const End end = std::ranges::find(rule.abort, number) != rule.abort.end() ? End::abort
                    : is_last                                                 ? rule.end
                                                                              : End::commit;
    switch (end) {
        case End::commit: return transactor_.commit();
        case End::abort: return transactor_.abort();
        case End::never: is_abandoned_ = true; return;
        case End::next: owner_ = entry + 1; return;
    }
}

void SendTransactions::on_ended(core::ErrorCode error) {
    owner_.reset();
    // A send can also fail while the application flushes before an abort that it chose.
    if (const core::ErrorCode failed = std::exchange(send_error_, core::ErrorCode::none);
        error == core::ErrorCode::none)
        error = failed;
    for (const auto& [first, count] : std::exchange(records_, {}))
        hooks_.on_outcome(first, count, error);
    if (on_closed_) std::exchange(on_closed_, nullptr)();
}

void SendTransactions::close(std::function<void()> done) {
    if (!transactor_.is_open() && !transactor_.is_ending()) return done();
    on_closed_ = std::move(done);
    if (transactor_.is_open()) transactor_.abort(core::ErrorCode::transaction_abortable);
}

}  // namespace brokerscope::sim
