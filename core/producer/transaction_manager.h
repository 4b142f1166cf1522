#pragma once
// A producer's conversation with its coordinators (the transactional half of
// TransactionManager.java). It sends one request at a time and retries without limit, like an
// application that repeats a call after each TimeoutException.
//
//   initializing ─▶ ready ─▶ in_transaction ─▶ committing ─▶ ready
//                                  │ error         │ error
//                                  ▼               ▼
//                            abortable_error ─▶ aborting ─▶ ready; any state ─▶ fatal_error
//
// With transaction version 2, leaders add their partitions and every end bumps the epoch. With the
// old protocol the producer adds them, and bumps its epoch only after a failed send (KIP-360).

#include "core/client/client_profile.h"
#include "core/client/coordinator_client.h"
#include "core/producer/producer_batch.h"
#include "core/producer/transaction.h"
#include "core/protocol/topic_partitions.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace brokerscope::core {

class TransactionManager {
public:
    struct Options {
        std::string transactional_id;
        Duration timeout;
        Duration retry_backoff;
        Duration retry_backoff_max;
        NetworkClientConfig network;
        bool knows_version_2 = true;
        bool sends_generation = true;  ///< KIP-447
        ClientProfile profile = ClientProfile::java;
    };
    struct Hooks {
        /// Sequence numbers start again with this producer ID and epoch.
        std::function<void(ProducerIdAndEpoch)> on_epoch;
        /// `advance` may have something to do.
        std::function<void()> on_change;
    };

    /// `env`, `brokers` and `metadata` outlive it.
    TransactionManager(Env& env, NetworkClient& brokers, ClusterMetadata& metadata, Options options,
                       Hooks hooks);

    // The application's calls. Pre: its previous call has ended.
    void init(OnTransactionStep done);
    TransactionResult begin();
    void send_offsets(TransactionOffsets offsets, OnTransactionStep done);
    void end(bool commit, OnTransactionStep done);

    /// Why send() has to fail now; `none` inside a sound transaction.
    ErrorCode send_error() const;
    /// A batch for `partition` is waiting. True once it may be sent.
    bool include(const TopicPartition& partition);
    /// A record of the transaction has failed.
    void on_send_failed(ErrorCode error);
    /// The sequence numbers of a partition have a gap.
    void on_gap();
    /// A leader rejects the very sequence number that follows those it has acknowledged.
    void on_sequence_lost() { fail(ErrorCode::out_of_order_sequence_number, true); }
    /// What librdkafka did before 1.8.2: get a new epoch, which aborts the transaction so far, and
    /// carry on as if nothing had happened.
    void bump_inside_transaction();

    /// Sends the next request, or ends the application's call.
    void advance(bool has_incomplete_batches);
    /// No batches are sent while this is true.
    bool is_busy() const { return is_in_flight_ || needs_init_; }
    /// Why batches that were never sent have to be dropped; `none` if they do not.
    ErrorCode drop_error() const;
    std::optional<ErrorCode> fatal_error() const;
    bool uses_version_2() const { return uses_version_2_; }

    /// Null if the connection is not to one of its coordinators.
    NetworkClient* network_of(ConnectionId connection) const;
    void close();

private:
    enum class State : std::uint8_t {
        uninitialized,
        initializing,
        ready,
        in_transaction,
        committing,
        aborting,
        abortable_error,
        fatal_error
    };

    std::optional<TransactionError> error() const;
    void fail(ErrorCode error, bool is_fatal);
    void finish(TransactionResult result);
    void finish_transaction();
    void adopt(ProducerIdAndEpoch producer);
    CoordinatorClientConfig coordinator_config(CoordinatorKind kind, std::string key) const;

    bool is_ready(CoordinatorClient& coordinator);
    /// Calls `on_success(response)` if `error_of(response)` finds no error.
    template <class Request>
    void send(CoordinatorClient& coordinator, Request request, std::int16_t version_max,
              auto error_of, const auto& on_success);
    void on_error(CoordinatorClient& coordinator, ApiKey api, ErrorCode error);
    void send_init();
    void send_partitions();
    void send_offsets_partition();
    void send_offsets_commit();
    void send_end();

    Env& env_;
    NetworkClient& brokers_;
    ClusterMetadata& metadata_;
    Options options_;
    Hooks hooks_;
    std::unique_ptr<CoordinatorClient> coordinator_;
    std::unique_ptr<CoordinatorClient> group_coordinator_;
    std::string group_;  ///< that it is for

    State state_ = State::uninitialized;
    ErrorCode error_ = ErrorCode::none;
    ProducerIdAndEpoch producer_;
    OnTransactionStep done_;
    std::int64_t transaction_ = 0;  ///< the number of the latest
    bool is_open_ = false;          ///< from `begin` until its end succeeds
    PartitionSet partitions_;       ///< that the coordinator has, or their leaders will add
    PartitionSet new_partitions_;
    std::optional<TransactionOffsets> offsets_;
    bool has_offsets_partition_ = false;
    bool has_started_ = false;  ///< the coordinator may know of the transaction
    bool needs_init_ = false;
    bool needs_bump_ = false;  ///< after the abort
    bool uses_version_2_ = false;
    bool is_in_flight_ = false;
    Timer retry_;
};

}  // namespace brokerscope::core
