#pragma once
// AllocateProducerIds: a broker asks the controller for a block of producer ids (KIP-730).

#include "core/protocol/message.h"

namespace brokerscope::core {

struct AllocateProducerIdsRequest {
    static constexpr ApiKey api = ApiKey::allocate_producer_ids;
    using Response = struct AllocateProducerIdsResponse;

    WIRE_FIELDS(AllocateProducerIdsRequest,
        (std::int32_t, broker_id)
        (std::int64_t, broker_epoch, every, -1)
    )
};

struct AllocateProducerIdsResponse {
    static constexpr ApiKey api = ApiKey::allocate_producer_ids;

    WIRE_FIELDS(AllocateProducerIdsResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::int64_t, producer_id_start)
        (std::int32_t, producer_id_len)
    )
};

}  // namespace brokerscope::core
