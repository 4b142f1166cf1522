#pragma once
// OffsetDelete: forget a group's offsets of topics that it no longer reads (KIP-496).

#include "core/protocol/message.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct OffsetDeleteRequest {
    static constexpr ApiKey api = ApiKey::offset_delete;
    using Response = struct OffsetDeleteResponse;

    struct OffsetDeleteRequestTopic {
        struct OffsetDeleteRequestPartition {
            std::int32_t partition_index = 0;

            bool operator==(const OffsetDeleteRequestPartition&) const = default;
            static void describe(auto& codec, auto& self) { codec.field(self.partition_index); }
        };

        std::string name;
        std::vector<OffsetDeleteRequestPartition> partitions;

        bool operator==(const OffsetDeleteRequestTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.partitions);
        }
    };

    std::string group_id;
    std::vector<OffsetDeleteRequestTopic> topics;

    bool operator==(const OffsetDeleteRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.topics);
    }
};

struct OffsetDeleteResponse {
    static constexpr ApiKey api = ApiKey::offset_delete;

    struct OffsetDeleteResponseTopic {
        struct OffsetDeleteResponsePartition {
            std::int32_t partition_index = 0;
            ErrorCode error_code = ErrorCode::none;

            bool operator==(const OffsetDeleteResponsePartition&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.partition_index);
                codec.field(self.error_code);
            }
        };

        std::string name;
        std::vector<OffsetDeleteResponsePartition> partitions;

        bool operator==(const OffsetDeleteResponseTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.partitions);
        }
    };

    ErrorCode error_code = ErrorCode::none;
    std::int32_t throttle_time_ms = 0;
    std::vector<OffsetDeleteResponseTopic> topics;

    bool operator==(const OffsetDeleteResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.error_code);
        codec.field(self.throttle_time_ms);
        codec.field(self.topics);
    }
};

}  // namespace brokerscope::core
