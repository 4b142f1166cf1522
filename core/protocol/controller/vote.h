#pragma once
// Vote: a controller asks for a vote (KIP-595), or whether it would get one (KIP-996).

#include "core/protocol/controller/quorum_parts.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct VoteRequest {
    static constexpr ApiKey api = ApiKey::vote;
    using Response = struct VoteResponse;

    struct PartitionData {
        std::int32_t partition_index = 0;
        std::int32_t replica_epoch = 0;
        std::int32_t replica_id = 0;
        Uuid replica_directory_id;
        Uuid voter_directory_id;
        std::int32_t last_offset_epoch = 0;
        std::int64_t last_offset = 0;  ///< the log end offset
        bool pre_vote = false;

        bool operator==(const PartitionData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.replica_epoch);
            codec.field(self.replica_id);
            codec.field(self.replica_directory_id, since(1));
            codec.field(self.voter_directory_id, since(1));
            codec.field(self.last_offset_epoch);
            codec.field(self.last_offset);
            codec.field(self.pre_vote, since(2));
        }
    };

    std::optional<std::string> cluster_id;
    std::int32_t voter_id = -1;
    std::vector<QuorumTopic<PartitionData>> topics;

    bool operator==(const VoteRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.cluster_id);
        codec.field(self.voter_id, since(1));
        codec.field(self.topics);
    }
};

struct VoteResponse {
    static constexpr ApiKey api = ApiKey::vote;

    struct PartitionData {
        std::int32_t partition_index = 0;
        ErrorCode error_code = ErrorCode::none;
        std::int32_t leader_id = 0;
        std::int32_t leader_epoch = 0;
        bool vote_granted = false;

        bool operator==(const PartitionData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.error_code);
            codec.field(self.leader_id);
            codec.field(self.leader_epoch);
            codec.field(self.vote_granted);
        }
    };

    ErrorCode error_code = ErrorCode::none;
    std::vector<QuorumTopic<PartitionData>> topics;
    std::vector<QuorumNodeEndpoint> node_endpoints;

    bool operator==(const VoteResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.error_code);
        codec.field(self.topics);
        codec.tagged(0, self.node_endpoints, since(1));
    }
};

}  // namespace brokerscope::core
