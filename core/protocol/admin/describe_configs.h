#pragma once
// DescribeConfigs: the settings of topics and brokers, with where each comes from.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeConfigsRequest {
    static constexpr ApiKey api = ApiKey::describe_configs;
    using Response = struct DescribeConfigsResponse;

    struct DescribeConfigsResource {
        WIRE_FIELDS(DescribeConfigsResource,
            (std::int8_t, resource_type)
            (std::string, resource_name)
            (std::optional<std::vector<std::string>>, configuration_keys)
        )
    };

    WIRE_FIELDS(DescribeConfigsRequest,
        (std::vector<DescribeConfigsResource>, resources)
        (bool, include_synonyms)
        (bool, include_documentation, since(3))
    )
};

struct DescribeConfigsResponse {
    static constexpr ApiKey api = ApiKey::describe_configs;

    struct DescribeConfigsResult {
        struct DescribeConfigsResourceResult {
            struct DescribeConfigsSynonym {
                WIRE_FIELDS(DescribeConfigsSynonym,
                    (std::string, name)
                    (std::optional<std::string>, value)
                    (std::int8_t, source)
                )
            };

            WIRE_FIELDS(DescribeConfigsResourceResult,
                (std::string, name)
                (std::optional<std::string>, value)
                (bool, read_only)
                (std::int8_t, config_source, every, -1)
                (bool, is_sensitive)
                (std::vector<DescribeConfigsSynonym>, synonyms)
                (std::int8_t, config_type, since(3))
                (std::optional<std::string>, documentation, since(3))
            )
        };

        WIRE_FIELDS(DescribeConfigsResult,
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (std::int8_t, resource_type, FROM_REQUEST(resource_type))
            (std::string, resource_name, FROM_REQUEST(resource_name))
            (std::vector<DescribeConfigsResourceResult>, configs)
        )
    };

    WIRE_FIELDS(DescribeConfigsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<DescribeConfigsResult>, results, FROM_REQUEST(resources))
    )
};

}  // namespace brokerscope::core
