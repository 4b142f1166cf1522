// The transactional calls of a producer, and what its transaction does to its batches.

#include "core/producer/producer.h"
#include "core/producer/transaction_manager.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

void Producer::open_transactions() {
    NetworkClientConfig network = network_of(options_);
    network.notices_timeouts_late = false;
    const ProducerConfig& config = options_.config;
    idempotence_.set_transactional();
    transactions_ = std::make_unique<TransactionManager>(
        env_, network_, metadata_,
        TransactionManager::Options{.transactional_id = config.transactional_id,
                                    .timeout = config.transaction_timeout,
                                    .retry_backoff = config.client.retry_backoff,
                                    .retry_backoff_max = config.client.retry_backoff_max,
                                    .network = std::move(network),
                                    .knows_version_2 = options_.knows_transaction_version_2,
                                    .sends_generation = options_.fixes.has(Fix::kip_447),
                                    .profile = options_.profile},
        TransactionManager::Hooks{.on_epoch =
                                      [this](ProducerIdAndEpoch producer) {
                                          idempotence_.restart(producer, accumulator_.sequences());
                                      },
                                  .on_change = [this] { run(); }});
}

void Producer::init_transactions(OnTransactionStep done) {
    transactions_->init(std::move(done));
    run();
}

TransactionResult Producer::begin_transaction() { return transactions_->begin(); }

void Producer::send_offsets_to_transaction(TransactionOffsets offsets, OnTransactionStep done) {
    transactions_->send_offsets(std::move(offsets), std::move(done));
    run();
}

void Producer::commit_transaction(OnTransactionStep done) {
    accumulator_.flush();
    transactions_->end(true, std::move(done));
    run();
}

void Producer::abort_transaction(OnTransactionStep done) {
    transactions_->end(false, std::move(done));
    run();
}

/// Sender.maybeSendAndPollTransactionalRequest
void Producer::run_transaction() {
    for (PartitionSequence* sequence : accumulator_.sequences()) idempotence_.resolve(*sequence);
    if (idempotence_.take_gap()) transactions_->on_gap();
    if (const auto fatal = transactions_->fatal_error(); fatal && fatal_ == ErrorCode::none)
        fail_all(*fatal);
    // By index: an application that is told may send, and so make another queue known.
    for (std::size_t i = 0; i < accumulator_.queues().size(); ++i) {
        PartitionQueue& queue = *accumulator_.queues()[i];
        if (const ErrorCode error = transactions_->drop_error(); error != ErrorCode::none)
            drop_unsent(queue, error);
        if (!queue.waiting.empty()) transactions_->include({queue.topic->name, queue.index});
    }
    transactions_->advance(incomplete() > 0);
}

/// A batch with a sequence number may be in the log, so it is retried even while aborting.
void Producer::drop_unsent(PartitionQueue& queue, ErrorCode error) {
    while (true) {
        const auto unsent = std::ranges::find_if(
            queue.waiting, [](const auto& batch) { return !batch->has_sequence(); });
        if (unsent == queue.waiting.end()) return;
        const std::unique_ptr<ProducerBatch> batch = std::move(*unsent);
        queue.waiting.erase(unsent);
        give_up(queue, *batch, error, false);
    }
}

NetworkClient& Producer::network_for(ConnectionId connection) {
    NetworkClient* const coordinator =
        transactions_ ? transactions_->network_of(connection) : nullptr;
    return coordinator != nullptr ? *coordinator : network_;
}

bool Producer::handles(ConnectionId connection) const {
    return network_.handles(connection) ||
           (transactions_ && transactions_->network_of(connection) != nullptr);
}

}  // namespace brokerscope::core
