#pragma once
// DescribeQuorum: the leader of the controller quorum, and how far each replica has fetched.

#include "core/protocol/controller/quorum_parts.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeQuorumRequest {
    static constexpr ApiKey api = ApiKey::describe_quorum;
    using Response = struct DescribeQuorumResponse;

    struct PartitionData {
        std::int32_t partition_index = 0;

        bool operator==(const PartitionData&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.partition_index); }
    };

    std::vector<QuorumTopic<PartitionData>> topics;

    bool operator==(const DescribeQuorumRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.topics); }
};

struct DescribeQuorumResponse {
    static constexpr ApiKey api = ApiKey::describe_quorum;

    struct ReplicaState {
        std::int32_t replica_id = 0;
        Uuid replica_directory_id;
        std::int64_t log_end_offset = 0;
        std::int64_t last_fetch_timestamp = -1;
        std::int64_t last_caught_up_timestamp = -1;

        bool operator==(const ReplicaState&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.replica_id);
            codec.field(self.replica_directory_id, since(2));
            codec.field(self.log_end_offset);
            codec.field(self.last_fetch_timestamp, since(1));
            codec.field(self.last_caught_up_timestamp, since(1));
        }
    };

    struct PartitionData {
        std::int32_t partition_index = 0;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;
        std::int32_t leader_id = 0;
        std::int32_t leader_epoch = 0;
        std::int64_t high_watermark = 0;
        std::vector<ReplicaState> current_voters;
        std::vector<ReplicaState> observers;

        bool operator==(const PartitionData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.error_code);
            codec.field(self.error_message, since(2));
            codec.field(self.leader_id);
            codec.field(self.leader_epoch);
            codec.field(self.high_watermark);
            codec.field(self.current_voters);
            codec.field(self.observers);
        }
    };

    struct Node {
        std::int32_t node_id = 0;
        std::vector<QuorumListener> listeners;

        bool operator==(const Node&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.node_id);
            codec.field(self.listeners);
        }
    };

    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    std::vector<QuorumTopic<PartitionData>> topics;
    std::vector<Node> nodes;

    bool operator==(const DescribeQuorumResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.error_code);
        codec.field(self.error_message, since(2));
        codec.field(self.topics);
        codec.field(self.nodes, since(2));
    }
};

}  // namespace brokerscope::core
