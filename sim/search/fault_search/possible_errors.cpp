#include "sim/search/fault_search/possible_errors.h"

#include "sim/scenario/transactions.h"

namespace brokerscope::sim {

namespace {

bool waits_for_all_replicas(const scenario::Client& client) {
    const scenario::Settings* settings = scenario::producer_settings_of(client);
    if (settings == nullptr) return true;
    const auto acks = settings->find("acks");
    return acks == settings->end() || acks->second == "all" || acks->second == "-1";
}

bool gets_no_response(const scenario::Client& client) {
    const scenario::Settings* settings = scenario::producer_settings_of(client);
    return settings != nullptr && settings->contains("acks") && settings->at("acks") == "0";
}

std::vector<core::ErrorCode> produce_errors(bool is_request, const scenario::Client& client,
                                            bool is_fatal) {
    using enum core::ErrorCode;
    if (gets_no_response(client)) return {};
    // ReplicaManager.appendToLocalLog maps any unexpected exception to UNKNOWN_SERVER_ERROR.
    if (is_fatal)
        return is_request ? std::vector{unknown_server_error} : std::vector<core::ErrorCode>{};
    if (!waits_for_all_replicas(client))
        return is_request ? std::vector{not_leader_or_follower} : std::vector<core::ErrorCode>{};
    if (is_request) return {not_leader_or_follower, not_enough_replicas};
    // DelayedProduce, and Partition.checkEnoughReplicasReachOffset.
    return {request_timed_out, not_leader_or_follower, not_enough_replicas_after_append};
}

}  // namespace

std::vector<core::ErrorCode> possible_errors(const StepFilter& message,
                                             const scenario::Client* client, bool is_fatal) {
    using enum core::ErrorCode;
    if (client == nullptr) return {};
    const bool is_request = message.direction == core::trace::Kind::request;
    if (message.api == core::ApiKey::produce) return produce_errors(is_request, *client, is_fatal);
    if (is_fatal) return {};
    switch (message.api) {
        // A coordinator's write that times out may still be committed
        // (CoordinatorOperationExceptionHelper, TransactionStateManager.appendTransactionToLog).
        case core::ApiKey::offset_commit:
        case core::ApiKey::txn_offset_commit:
        case core::ApiKey::add_offsets_to_txn:
        case core::ApiKey::add_partitions_to_txn:
        case core::ApiKey::end_txn:
            if (!is_request) return {coordinator_not_available};
            [[fallthrough]];
        case core::ApiKey::init_producer_id:
        case core::ApiKey::join_group:
        case core::ApiKey::offset_fetch:
        case core::ApiKey::consumer_group_heartbeat:
            if (is_request) return {coordinator_not_available, coordinator_load_in_progress};
            break;
        case core::ApiKey::sync_group:
        case core::ApiKey::find_coordinator:
            if (is_request) return {coordinator_not_available};
            break;
        case core::ApiKey::list_offsets:
            if (is_request) return {not_leader_or_follower};
            break;
        default: break;
    }
    return {};
}

}  // namespace brokerscope::sim
