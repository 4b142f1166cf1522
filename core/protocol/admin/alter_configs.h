#pragma once
// AlterConfigs: all settings of a resource at once. What is not named loses its value; clients use
// IncrementalAlterConfigs instead since KIP-339.

#include "core/protocol/admin/altered_resource.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct AlterConfigsRequest {
    static constexpr ApiKey api = ApiKey::alter_configs;
    using Response = struct AlterConfigsResponse;

    struct AlterConfigsResource {
        struct AlterableConfig {
            WIRE_FIELDS(AlterableConfig,
                (std::string, name)
                (std::optional<std::string>, value)
            )
        };

        WIRE_FIELDS(AlterConfigsResource,
            (std::int8_t, resource_type)
            (std::string, resource_name)
            (std::vector<AlterableConfig>, configs)
        )
    };

    WIRE_FIELDS(AlterConfigsRequest,
        (std::vector<AlterConfigsResource>, resources)
        (bool, validate_only)
    )
};

struct AlterConfigsResponse {
    static constexpr ApiKey api = ApiKey::alter_configs;

    WIRE_FIELDS(AlterConfigsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<AlterConfigsResourceResponse>, responses, FROM_REQUEST(resources))
    )
};

}  // namespace brokerscope::core
