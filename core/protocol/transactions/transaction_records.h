#pragma once
// The records of `__transaction_state`: the key is a transactional ID, and the value is its whole
// state (TransactionLogKey.json, TransactionLogValue.json).

#include "core/protocol/codec.h"
#include "core/protocol/topic_partitions.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct TransactionLogValue {
    WIRE_FIELDS(TransactionLogValue,
        (std::int64_t, producer_id)
        (std::int16_t, producer_epoch)
        (std::int32_t, transaction_timeout_ms)
        (std::int8_t, transaction_status)
        (std::optional<std::vector<NamedPartitions>>, transaction_partitions)
        (std::int64_t, transaction_last_update_timestamp_ms)
        (std::int64_t, transaction_start_timestamp_ms)
        (std::int16_t, client_transaction_version, tagged(2, since(1)))
    )
};

Bytes encode_transaction_key(const std::string& transactional_id);
/// Version 1, the flexible one, is written from transaction.version 1 on.
Bytes encode_transaction_value(const TransactionLogValue& value, std::int16_t version);
/// Nothing if the bytes are of another type or a later version, or are malformed.
std::optional<std::string> decode_transaction_key(BytesView bytes);
std::optional<TransactionLogValue> decode_transaction_value(BytesView bytes);

}  // namespace brokerscope::core
