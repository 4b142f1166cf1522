#pragma once
// DeleteRecords: a partition's log is to begin later; what lies before is gone for all (KIP-107).

#include "core/protocol/message.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct DeleteRecordsRequest {
    static constexpr ApiKey api = ApiKey::delete_records;
    using Response = struct DeleteRecordsResponse;

    struct DeleteRecordsPartition {
        std::int32_t partition_index = 0;
        std::int64_t offset = 0;  ///< where the log is to begin; -1: at its high watermark

        bool operator==(const DeleteRecordsPartition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.offset);
        }
    };
    struct DeleteRecordsTopic {
        std::string name;
        std::vector<DeleteRecordsPartition> partitions;

        bool operator==(const DeleteRecordsTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.partitions);
        }
    };

    std::vector<DeleteRecordsTopic> topics;
    std::int32_t timeout_ms = 0;

    bool operator==(const DeleteRecordsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.topics);
        codec.field(self.timeout_ms);
    }
};

struct DeleteRecordsResponse {
    static constexpr ApiKey api = ApiKey::delete_records;

    struct DeleteRecordsPartitionResult {
        std::int32_t partition_index = 0;
        std::int64_t low_watermark = 0;  ///< below it no living replica has anything
        ErrorCode error_code = ErrorCode::none;

        bool operator==(const DeleteRecordsPartitionResult&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.low_watermark);
            codec.field(self.error_code);
        }
    };
    struct DeleteRecordsTopicResult {
        std::string name;
        std::vector<DeleteRecordsPartitionResult> partitions;

        bool operator==(const DeleteRecordsTopicResult&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.partitions);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<DeleteRecordsTopicResult> topics;

    bool operator==(const DeleteRecordsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.topics);
    }
};

}  // namespace brokerscope::core
