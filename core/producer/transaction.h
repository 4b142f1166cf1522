#pragma once
// What an application gives a transactional producer, and what it is told in return.

#include "core/base/error_code.h"
#include "core/base/types.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace brokerscope::core {

struct TransactionError {
    ErrorCode code = ErrorCode::none;
    /// The producer can only be closed. Otherwise the application has to abort the transaction.
    bool is_fatal = false;
};
using TransactionResult = std::expected<void, TransactionError>;
/// Called once, in a later input or at once. It may begin the next step.
using OnTransactionStep = std::function<void(TransactionResult)>;

/// The offsets that a consumer is to continue at, and as whom it read the records before them
/// (ConsumerGroupMetadata.java).
struct TransactionOffsets {
    std::string group_id;
    std::int32_t generation = -1;
    std::string member_id = {};
    std::optional<std::string> group_instance_id = std::nullopt;
    std::map<TopicPartition, Offset> offsets = {};
};

}  // namespace brokerscope::core
