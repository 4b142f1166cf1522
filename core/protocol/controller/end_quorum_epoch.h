#pragma once
// EndQuorumEpoch: the leader of the controller quorum resigns and names its successors (KIP-595).

#include "core/protocol/controller/quorum_parts.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct EndQuorumEpochRequest {
    static constexpr ApiKey api = ApiKey::end_quorum_epoch;
    using Response = struct EndQuorumEpochResponse;

    struct ReplicaInfo {
        std::int32_t candidate_id = 0;
        Uuid candidate_directory_id;

        bool operator==(const ReplicaInfo&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.candidate_id);
            codec.field(self.candidate_directory_id);
        }
    };

    struct PartitionData {
        std::int32_t partition_index = 0;
        std::int32_t leader_id = 0;
        std::int32_t leader_epoch = 0;
        std::vector<std::int32_t> preferred_successors;
        std::vector<ReplicaInfo> preferred_candidates;

        bool operator==(const PartitionData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.leader_id);
            codec.field(self.leader_epoch);
            codec.field(self.preferred_successors, until(0));
            codec.field(self.preferred_candidates, since(1));
        }
    };

    std::optional<std::string> cluster_id;
    std::vector<QuorumTopic<PartitionData>> topics;
    std::vector<QuorumListener> leader_endpoints;

    bool operator==(const EndQuorumEpochRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.cluster_id);
        codec.field(self.topics);
        codec.field(self.leader_endpoints, since(1));
    }
};

struct EndQuorumEpochResponse {
    static constexpr ApiKey api = ApiKey::end_quorum_epoch;

    ErrorCode error_code = ErrorCode::none;
    std::vector<QuorumTopic<QuorumEpochResult>> topics;
    std::vector<QuorumNodeEndpoint> node_endpoints;

    bool operator==(const EndQuorumEpochResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.error_code);
        codec.field(self.topics);
        codec.tagged(0, self.node_endpoints, since(1));
    }
};

}  // namespace brokerscope::core
