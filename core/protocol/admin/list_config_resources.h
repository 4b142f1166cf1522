#pragma once
// ListConfigResources: lists the resources that have a configuration (KIP-1142). Version 0 lists
// only client metrics subscriptions.

#include "core/protocol/message.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct ListConfigResourcesRequest {
    static constexpr ApiKey api = ApiKey::list_config_resources;
    using Response = struct ListConfigResourcesResponse;

    WIRE_FIELDS(ListConfigResourcesRequest,
        (std::vector<std::int8_t>, resource_types, since(1))  ///< empty: all
    )
};

struct ListConfigResourcesResponse {
    static constexpr ApiKey api = ApiKey::list_config_resources;

    struct Resource {
        WIRE_FIELDS(Resource,
            (std::string, resource_name)
            (std::int8_t, resource_type, since(1), 16)
        )
    };

    WIRE_FIELDS(ListConfigResourcesResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::vector<Resource>, config_resources)
    )
};

}  // namespace brokerscope::core
