#pragma once
// DescribeCluster: who belongs to the cluster (KIP-700).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeClusterRequest {
    static constexpr ApiKey api = ApiKey::describe_cluster;
    using Response = struct DescribeClusterResponse;

    WIRE_FIELDS(DescribeClusterRequest,
        (bool, include_cluster_authorized_operations)
        (std::int8_t, endpoint_type, since(1), 1)
        (bool, include_fenced_brokers, since(2))
    )
};

struct DescribeClusterResponse {
    static constexpr ApiKey api = ApiKey::describe_cluster;

    struct DescribeClusterBroker {
        WIRE_FIELDS(DescribeClusterBroker,
            (std::int32_t, broker_id)
            (std::string, host)
            (std::int32_t, port)
            (std::optional<std::string>, rack)
            (bool, is_fenced, since(2))
        )
    };

    WIRE_FIELDS(DescribeClusterResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::int8_t, endpoint_type, since(1), 1)
        (std::string, cluster_id)
        (std::int32_t, controller_id, every, -1)
        (std::vector<DescribeClusterBroker>, brokers)
        (std::int32_t, cluster_authorized_operations, every, INT32_MIN)
    )
};

}  // namespace brokerscope::core
