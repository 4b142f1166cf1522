#pragma once
// AddOffsetsToTxn: adds a group's partition of `__consumer_offsets` to a transaction. Transaction
// version 2 does without it.

#include "core/protocol/message.h"

#include <string>

namespace brokerscope::core {

struct AddOffsetsToTxnRequest {
    static constexpr ApiKey api = ApiKey::add_offsets_to_txn;
    using Response = struct AddOffsetsToTxnResponse;

    WIRE_FIELDS(AddOffsetsToTxnRequest,
        (std::string, transactional_id)
        (std::int64_t, producer_id)
        (std::int16_t, producer_epoch)
        (std::string, group_id)
    )
};

struct AddOffsetsToTxnResponse {
    static constexpr ApiKey api = ApiKey::add_offsets_to_txn;

    WIRE_FIELDS(AddOffsetsToTxnResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
    )
};

}  // namespace brokerscope::core
