#pragma once
// Why an operation on a log did not happen.

#include "core/base/error_code.h"
#include "core/env/storage.h"

#include <cstdint>
#include <expected>
#include <string_view>
#include <type_traits>
#include <utility>

namespace brokerscope::core {

enum class LogError : std::uint8_t {
    corrupt,                 ///< bytes that are no valid batch
    out_of_range,            ///< the offset is not in the log
    out_of_order,            ///< a follower's batch starts below the log's end
    too_large,               ///< a small file is larger than any of ours
    too_large_for_segment,   ///< larger than segment.bytes
    too_large_for_topic,     ///< larger than max.message.bytes, once it is compressed anew
    invalid_producer_epoch,  ///< the producer was replaced by one of a later epoch
    out_of_order_sequence,   ///< records of the producer are missing, or this is a late retry
    full,                    ///< no space; nothing of the append is in the log
    io,                      ///< the device failed; the log takes no more calls
    gone,                    ///< this process is dead
    invalid_txn_state,       ///< the batch does not fit its producer's transaction
    coordinator_fenced,      ///< the marker is from a former transaction coordinator
};
/// A sentence part: "the offset is not in the log".
std::string_view to_string(LogError error);

/// What Kafka reports to the client for it.
ErrorCode to_error_code(LogError error);

/// Does the data directory fail with it? Kafka then uses it no more (LogDirFailureChannel).
constexpr bool is_storage_failure(LogError error) {
    return error == LogError::full || error == LogError::io || error == LogError::gone;
}

LogError from_storage(StorageError error);

/// The same result, the error in the log's terms.
template <class T>
std::expected<T, LogError> from_storage(StorageResult<T> result) {
    if (!result) return std::unexpected(from_storage(result.error()));
    if constexpr (std::is_void_v<T>)
        return {};
    else
        return std::move(*result);
}

}  // namespace brokerscope::core
