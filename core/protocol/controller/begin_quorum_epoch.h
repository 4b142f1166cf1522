#pragma once
// BeginQuorumEpoch: the leader of the controller quorum announces itself to a voter (KIP-595).

#include "core/protocol/controller/quorum_parts.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct BeginQuorumEpochRequest {
    static constexpr ApiKey api = ApiKey::begin_quorum_epoch;
    using Response = struct BeginQuorumEpochResponse;

    struct PartitionData {
        std::int32_t partition_index = 0;
        Uuid voter_directory_id;
        std::int32_t leader_id = 0;
        std::int32_t leader_epoch = 0;

        bool operator==(const PartitionData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.voter_directory_id, since(1));
            codec.field(self.leader_id);
            codec.field(self.leader_epoch);
        }
    };

    std::optional<std::string> cluster_id;
    std::int32_t voter_id = -1;
    std::vector<QuorumTopic<PartitionData>> topics;
    std::vector<QuorumListener> leader_endpoints;

    bool operator==(const BeginQuorumEpochRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.cluster_id);
        codec.field(self.voter_id, since(1));
        codec.field(self.topics);
        codec.field(self.leader_endpoints, since(1));
    }
};

struct BeginQuorumEpochResponse {
    static constexpr ApiKey api = ApiKey::begin_quorum_epoch;

    ErrorCode error_code = ErrorCode::none;
    std::vector<QuorumTopic<QuorumEpochResult>> topics;
    std::vector<QuorumNodeEndpoint> node_endpoints;

    bool operator==(const BeginQuorumEpochResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.error_code);
        codec.field(self.topics);
        codec.tagged(0, self.node_endpoints, since(1));
    }
};

}  // namespace brokerscope::core
