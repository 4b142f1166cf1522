#pragma once
// The structures that the messages of the controller quorum share (KIP-595, KIP-853).

#include "core/protocol/message.h"

#include <cstdint>
#include <string>
#include <vector>

namespace brokerscope::core {

template <class Partition>
struct QuorumTopic {
    std::string topic_name;
    std::vector<Partition> partitions;

    bool operator==(const QuorumTopic&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.topic_name);
        codec.field(self.partitions);
    }
};

struct QuorumNodeEndpoint {
    std::int32_t node_id = 0;
    std::string host;
    std::uint16_t port = 0;

    bool operator==(const QuorumNodeEndpoint&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.node_id);
        codec.field(self.host);
        codec.field(self.port);
    }
};

struct QuorumListener {
    std::string name;
    std::string host;
    std::uint16_t port = 0;

    bool operator==(const QuorumListener&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.name);
        codec.field(self.host);
        codec.field(self.port);
    }
};

/// The response to BeginQuorumEpoch and to EndQuorumEpoch for one partition.
struct QuorumEpochResult {
    std::int32_t partition_index = 0;
    ErrorCode error_code = ErrorCode::none;
    std::int32_t leader_id = 0;
    std::int32_t leader_epoch = 0;

    bool operator==(const QuorumEpochResult&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.partition_index);
        codec.field(self.error_code);
        codec.field(self.leader_id);
        codec.field(self.leader_epoch);
    }
};

}  // namespace brokerscope::core
