#include "core/broker/transactions/transaction_verifier.h"

#include "core/broker/handlers/metadata_queries.h"
#include "core/protocol/coordinator_partition.h"

namespace brokerscope::core {

TransactionVerifier::TransactionVerifier(Env& env, NetworkClient& client,
                                         const BrokerOptions& options, const MetadataImage& image)
    : env_(env),
      client_(client),
      options_(options),
      image_(image),
      retry_timer_(env.clock(), [this] { retry(); }) {}

void TransactionVerifier::verify(Verification verification) {
    const bool is_required = options_.config.transaction.partition_verification_enable &&
                             options_.fixes.has(Fix::kip_890);
    for (Append& append : verification.appends) append.proof.is_required = is_required;
    if (!is_required && verification.protocol != Protocol::add)
        return verification.on_done(verification.appends);
    attempt(std::make_shared<Running>(Running{std::move(verification), env_.clock().now()}));
}

void TransactionVerifier::attempt(const std::shared_ptr<Running>& running) {
    Verification& verification = running->verification;
    const bool adds = verification.protocol == Protocol::add;
    PartitionSet unverified;
    for (Append& append : verification.appends) {
        const auto guard = append.partition->start_verification(
            verification.producer_id, verification.producer_epoch, append.sequence, adds);
        append.error = guard ? ErrorCode::none : guard.error();
        append.proof.guard = guard.value_or(0);
        if (append.proof.guard != 0) unverified.insert(append.partition->name());
    }
    if (unverified.empty()) return verification.on_done(verification.appends);
    const Endpoint* coordinator = coordinator_of(verification.transactional_id);
    if (coordinator == nullptr) return conclude(running, {}, ErrorCode::coordinator_not_available);
    AddPartitionsToTxnRequest request;
    request.transactions.push_back({verification.transactional_id, verification.producer_id.value,
                                    verification.producer_epoch.value, !adds,
                                    group_by_topic(unverified)});
    client_.send<AddPartitionsToTxnRequest>(
        *coordinator, std::move(request),
        [this, running](const Answer<AddPartitionsToTxnResponse>& response) {
            if (!response || response->results_by_transaction.empty())
                return conclude(running, {}, ErrorCode::network_exception);
            conclude(running, by_partition(response->results_by_transaction.front().topic_results),
                     ErrorCode::network_exception);
        });
}

const Endpoint* TransactionVerifier::coordinator_of(const std::string& transactional_id) const {
    const TopicImage* topic = image_.find_topic(transaction_state_topic);
    if (topic == nullptr) return nullptr;
    const std::int32_t index = coordinator_partition(
        transactional_id, static_cast<std::int32_t>(topic->partitions.size()));
    return live_endpoint(image_, topic->partitions[static_cast<std::size_t>(index)].leader);
}

void TransactionVerifier::conclude(const std::shared_ptr<Running>& running,
                                   const PartitionErrors& errors, ErrorCode otherwise) {
    Verification& verification = running->verification;
    bool is_concurrent = false;
    for (Append& append : verification.appends) {
        if (append.proof.guard == 0) continue;
        const auto found = errors.find(append.partition->name());
        append.error = found == errors.end() ? otherwise : found->second;
        if (append.error == ErrorCode::producer_fenced)
            append.error = ErrorCode::invalid_producer_epoch;
        if (append.error == ErrorCode::transaction_abortable &&
            verification.protocol == Protocol::verify)
            append.error = ErrorCode::invalid_txn_state;
        is_concurrent |= append.error == ErrorCode::concurrent_transactions;
    }
    const TransactionConfig& config = options_.config.transaction;
    const Instant now = env_.clock().now();
    if (!is_concurrent || !verification.retries ||
        now - running->started >= config.add_partitions_retry_backoff_max)
        return verification.on_done(verification.appends);
    retries_.emplace_back(now + config.add_partitions_retry_backoff, running);
    if (!retry_timer_.armed()) retry_timer_.arm_at(retries_.front().first);
}

void TransactionVerifier::retry() {
    const std::shared_ptr<Running> running = std::move(retries_.front().second);
    retries_.pop_front();
    if (!retries_.empty()) retry_timer_.arm_at(retries_.front().first);
    attempt(running);
}

}  // namespace brokerscope::core
