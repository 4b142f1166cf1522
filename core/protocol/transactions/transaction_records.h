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
    std::int64_t producer_id = 0;
    std::int16_t producer_epoch = 0;
    std::int32_t transaction_timeout_ms = 0;
    std::int8_t transaction_status = 0;
    std::optional<std::vector<NamedPartitions>> transaction_partitions;
    std::int64_t transaction_last_update_timestamp_ms = 0;
    std::int64_t transaction_start_timestamp_ms = 0;
    std::int16_t client_transaction_version = 0;

    bool operator==(const TransactionLogValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.producer_id);
        codec.field(self.producer_epoch);
        codec.field(self.transaction_timeout_ms);
        codec.field(self.transaction_status);
        codec.field(self.transaction_partitions);
        codec.field(self.transaction_last_update_timestamp_ms);
        codec.field(self.transaction_start_timestamp_ms);
        codec.tagged(2, self.client_transaction_version, since(1));
    }
};

Bytes encode_transaction_key(const std::string& transactional_id);
/// Version 1, the flexible one, is written from transaction.version 1 on.
Bytes encode_transaction_value(const TransactionLogValue& value, std::int16_t version);
/// Nothing if the bytes are of another type or a later version, or are malformed.
std::optional<std::string> decode_transaction_key(BytesView bytes);
std::optional<TransactionLogValue> decode_transaction_value(BytesView bytes);

}  // namespace brokerscope::core
