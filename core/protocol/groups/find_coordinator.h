#pragma once
// FindCoordinator: which broker answers for a group or a transactional id: the leader of the
// partition that keeps its records (coordinator_partition.h).
//
// Up to version 3 one key and one answer, from 4 on several: each form has fields of its own.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct FindCoordinatorRequest {
    static constexpr ApiKey api = ApiKey::find_coordinator;
    using Response = struct FindCoordinatorResponse;

    WIRE_FIELDS(FindCoordinatorRequest,
        (std::string, key, until(3))  ///< until version 3
        (std::int8_t, key_type, since(1))  ///< 0 a group, 1 a transactional id
        (std::vector<std::string>, coordinator_keys, since(4))  ///< from version 4 on
    )
};

struct FindCoordinatorResponse {
    static constexpr ApiKey api = ApiKey::find_coordinator;

    struct Coordinator {
        WIRE_FIELDS(Coordinator,
            (std::string, key, FROM_REQUEST(key))
            (std::int32_t, node_id)
            (std::string, host)
            (std::int32_t, port)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
        )
    };

    WIRE_FIELDS(FindCoordinatorResponse,
        (std::int32_t, throttle_time_ms, since(1))
        (ErrorCode, error_code, until(3))
        (std::optional<std::string>, error_message, between(1, 3))
        (std::int32_t, node_id, until(3))
        (std::string, host, until(3))
        (std::int32_t, port, until(3))
        (std::vector<Coordinator>, coordinators, since(4) | FROM_REQUEST(coordinator_keys))
    )
};

}  // namespace brokerscope::core
