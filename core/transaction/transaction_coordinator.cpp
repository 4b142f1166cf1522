#include "core/transaction/transaction_coordinator.h"

#include <re2/re2.h>

#include <algorithm>
#include <string>

namespace brokerscope::core {

namespace {

bool is_state_name(std::string_view name) {
    for (std::uint8_t state = 0; state <= std::to_underlying(TxnState::dead); ++state)
        if (name == name_of(TxnState{state})) return true;
    return name == "PrepareEpochFence";
}

template <class T>
bool passes(const std::vector<T>& filter, const auto& value) {
    return filter.empty() || std::ranges::find(filter, value) != filter.end();
}

}  // namespace

std::expected<TransactionShard*, ErrorCode> TransactionCoordinator::shard_of(
    std::string_view transactional_id) const {
    if (transactional_id.empty()) return std::unexpected(ErrorCode::invalid_request);
    return shards_.find(transactional_id);
}

bool TransactionCoordinator::is_valid_timeout(std::int32_t timeout_ms) const {
    return timeout_ms > 0 && milliseconds(timeout_ms) <= context_.config.max_timeout;
}

ListTransactionsResponse TransactionCoordinator::list(
    const ListTransactionsRequest& request) const {
    for (const auto& [partition, shard] : shards_)
        if (shard->is_loading()) return {.error_code = ErrorCode::coordinator_load_in_progress};
    const std::string text = request.transactional_id_pattern.value_or("");
    const RE2 pattern(text, RE2::Quiet);
    if (!pattern.ok()) return {.error_code = ErrorCode::invalid_regular_expression};
    ListTransactionsResponse response;
    for (const std::string& state : request.state_filters)
        if (!is_state_name(state) && std::ranges::count(response.unknown_state_filters, state) == 0)
            response.unknown_state_filters.push_back(state);
    const WallTime now = context_.env.clock().wall();
    const auto add = [&](const std::string& id, const TransactionMetadata& metadata) {
        const bool is_old_enough = request.duration_filter < 0 ||
                                   now.value - metadata.started.value > request.duration_filter;
        if (is_old_enough && passes(request.producer_id_filters, metadata.producer.id.value) &&
            passes(request.state_filters, name_of(metadata.state)) &&
            (text.empty() || RE2::FullMatch(id, pattern)))
            response.transaction_states.push_back(
                {id, metadata.producer.id.value, std::string(name_of(metadata.state))});
    };
    for (const auto& [partition, shard] : shards_) shard->for_each(add);
    return response;
}

}  // namespace brokerscope::core
