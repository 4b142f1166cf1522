#pragma once
// IncrementalAlterConfigs: some settings of topics and brokers (KIP-339).

#include "core/protocol/admin/altered_resource.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct IncrementalAlterConfigsRequest {
    static constexpr ApiKey api = ApiKey::incremental_alter_configs;
    using Response = struct IncrementalAlterConfigsResponse;

    struct AlterConfigsResource {
        struct AlterableConfig {
            WIRE_FIELDS(AlterableConfig,
                (std::string, name)
                (std::int8_t, config_operation)
                (std::optional<std::string>, value)
            )
        };

        WIRE_FIELDS(AlterConfigsResource,
            (std::int8_t, resource_type)
            (std::string, resource_name)
            (std::vector<AlterableConfig>, configs)
        )
    };

    WIRE_FIELDS(IncrementalAlterConfigsRequest,
        (std::vector<AlterConfigsResource>, resources)
        (bool, validate_only)
    )
};

struct IncrementalAlterConfigsResponse {
    static constexpr ApiKey api = ApiKey::incremental_alter_configs;

    WIRE_FIELDS(IncrementalAlterConfigsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<AlterConfigsResourceResponse>, responses, FROM_REQUEST(resources))
    )
};

}  // namespace brokerscope::core
