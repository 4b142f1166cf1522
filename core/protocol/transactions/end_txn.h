#pragma once
// EndTxn: commits or aborts a transaction. Version 5 also bumps the producer epoch (KIP-890).

#include "core/protocol/message.h"

#include <string>

namespace brokerscope::core {

struct EndTxnRequest {
    static constexpr ApiKey api = ApiKey::end_txn;
    using Response = struct EndTxnResponse;

    WIRE_FIELDS(EndTxnRequest,
        (std::string, transactional_id)
        (std::int64_t, producer_id)
        (std::int16_t, producer_epoch)
        (bool, committed)
    )
};

struct EndTxnResponse {
    static constexpr ApiKey api = ApiKey::end_txn;

    WIRE_FIELDS(EndTxnResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::int64_t, producer_id, since(5), -1)
        (std::int16_t, producer_epoch, since(5), -1)
    )
};

}  // namespace brokerscope::core
