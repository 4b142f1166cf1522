#pragma once
// BrokerRegistration: a started broker tells the controller who it is; it is fenced until its
// heartbeats say that it has caught up (KIP-631).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct BrokerRegistrationRequest {
    static constexpr ApiKey api = ApiKey::broker_registration;
    using Response = struct BrokerRegistrationResponse;

    struct Listener {
        WIRE_FIELDS(Listener,
            (std::string, name)
            (std::string, host)
            (std::uint16_t, port)
            (std::int16_t, security_protocol)
        )
    };

    struct Feature {
        WIRE_FIELDS(Feature,
            (std::string, name)
            (std::int16_t, min_supported_version)
            (std::int16_t, max_supported_version)
        )
    };

    WIRE_FIELDS(BrokerRegistrationRequest,
        (std::int32_t, broker_id)
        (std::string, cluster_id)
        (Uuid, incarnation_id)  ///< of this life of the process
        (std::vector<Listener>, listeners)
        (std::vector<Feature>, features)
        (std::optional<std::string>, rack)
        (bool, is_migrating_zk_broker, since(1))
        (std::vector<Uuid>, log_dirs, since(2))
        /// before a clean shutdown; -1: the last one was unclean
        (std::int64_t, previous_broker_epoch, since(3), -1)
    )
};

struct BrokerRegistrationResponse {
    static constexpr ApiKey api = ApiKey::broker_registration;

    WIRE_FIELDS(BrokerRegistrationResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::int64_t, broker_epoch, every, -1)
    )
};

}  // namespace brokerscope::core
