#pragma once
// Divides the records of an application's send entries into transactions, one at a time. An entry
// keeps the producer until its transaction ends, or hands it to the entry that continues it.

#include "sim/scenario/send_spec.h"
#include "sim/world/app/producers/transactor.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace brokerscope::sim {

class SendTransactions {
public:
    struct Hooks {
        std::function<void()> on_ready;
        /// For each run of records in a transaction that has ended. `error` is `none` unless the
        /// transaction failed.
        std::function<void(std::int64_t first, std::int64_t count, core::ErrorCode error)>
            on_outcome;
        std::function<void(core::ErrorCode)> on_fatal;
    };

    /// `env` and `producer` outlive it.
    SendTransactions(core::Env& env, core::Producer& producer, Hooks hooks);

    void start() { transactor_.start(); }
    /// May this entry make new records now?
    bool is_turn_of(std::uint32_t entry) const;
    /// Call it before each send. False if no record can be sent now.
    bool open(std::uint32_t entry);
    void on_sent(std::int64_t first, std::int64_t count);
    void on_failed(core::ErrorCode error);
    /// The entry has sent all the `made` records that it has made. Ends the transaction if it is
    /// complete.
    void on_caught_up(std::uint32_t entry, const scenario::Transactions& rule, std::int64_t made,
                      bool is_last);
    /// Aborts an open transaction, and then calls `done`.
    void close(std::function<void()> done);

    /// No transaction is open, and the next one may begin.
    bool is_ready() const { return transactor_.is_ready(); }
    /// How many records the open transaction has.
    std::int64_t size() const;
    /// The application will do nothing more about any transaction.
    bool is_done() const {
        return is_abandoned_ || (!transactor_.is_open() && !transactor_.is_ending());
    }
    /// A transaction was left open on purpose, so no other can follow.
    bool is_abandoned() const { return is_abandoned_; }

private:
    void on_ended(core::ErrorCode error);

    Hooks hooks_;
    Transactor transactor_;
    std::optional<std::uint32_t> owner_;
    std::vector<std::pair<std::int64_t, std::int64_t>> records_;  ///< first and count
    bool is_abandoned_ = false;
    core::ErrorCode send_error_ = core::ErrorCode::none;
    std::function<void()> on_closed_;
};

}  // namespace brokerscope::sim
