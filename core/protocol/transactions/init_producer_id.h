#pragma once
// InitProducerId: an identity for an idempotent or transactional producer, or a new epoch for the
// one that it has (KIP-360).

#include "core/protocol/message.h"

#include <optional>
#include <string>

namespace brokerscope::core {

struct InitProducerIdRequest {
    static constexpr ApiKey api = ApiKey::init_producer_id;
    using Response = struct InitProducerIdResponse;

    WIRE_FIELDS(InitProducerIdRequest,
        (std::optional<std::string>, transactional_id)
        (std::int32_t, transaction_timeout_ms)
        (std::int64_t, producer_id, since(3), -1)
        (std::int16_t, producer_epoch, since(3), -1)
    )
};

struct InitProducerIdResponse {
    static constexpr ApiKey api = ApiKey::init_producer_id;

    WIRE_FIELDS(InitProducerIdResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::int64_t, producer_id, every, -1)
        (std::int16_t, producer_epoch)
    )
};

}  // namespace brokerscope::core
