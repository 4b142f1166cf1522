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

    bool include_cluster_authorized_operations = false;
    std::int8_t endpoint_type = 1;
    bool include_fenced_brokers = false;

    bool operator==(const DescribeClusterRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.include_cluster_authorized_operations);
        codec.field(self.endpoint_type, since(1));
        codec.field(self.include_fenced_brokers, since(2));
    }
};

struct DescribeClusterResponse {
    static constexpr ApiKey api = ApiKey::describe_cluster;

    struct DescribeClusterBroker {
        std::int32_t broker_id = 0;
        std::string host;
        std::int32_t port = 0;
        std::optional<std::string> rack;
        bool is_fenced = false;

        bool operator==(const DescribeClusterBroker&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.broker_id);
            codec.field(self.host);
            codec.field(self.port);
            codec.field(self.rack);
            codec.field(self.is_fenced, since(2));
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    std::int8_t endpoint_type = 1;
    std::string cluster_id;
    std::int32_t controller_id = -1;
    std::vector<DescribeClusterBroker> brokers;
    std::int32_t cluster_authorized_operations = INT32_MIN;

    bool operator==(const DescribeClusterResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.endpoint_type, since(1));
        codec.field(self.cluster_id);
        codec.field(self.controller_id);
        codec.field(self.brokers);
        codec.field(self.cluster_authorized_operations);
    }
};

}  // namespace brokerscope::core
