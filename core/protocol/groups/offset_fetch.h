#pragma once
// OffsetFetch: the offsets that groups have committed; -1 where there is none.
//
// Up to version 7 for one group, from 8 on for several: each form has fields of its own. Null for
// topics means all that the group has committed.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::core {

struct OffsetFetchRequest {
    static constexpr ApiKey api = ApiKey::offset_fetch;
    using Response = struct OffsetFetchResponse;

    struct OffsetFetchRequestTopic {
        std::string name;
        std::vector<std::int32_t> partition_indexes;
        Uuid topic_id = {};

        bool operator==(const OffsetFetchRequestTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, until(9));
            codec.field(self.topic_id, since(10));
            codec.field(self.partition_indexes);
        }
    };

    struct OffsetFetchRequestGroup {
        std::string group_id;
        std::optional<std::string> member_id;
        std::int32_t member_epoch = -1;
        std::optional<std::vector<OffsetFetchRequestTopic>> topics{std::in_place};

        bool operator==(const OffsetFetchRequestGroup&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.group_id);
            codec.field(self.member_id, since(9));
            codec.field(self.member_epoch, since(9));
            codec.field(self.topics);
        }
    };

    std::string group_id;
    std::optional<std::vector<OffsetFetchRequestTopic>> topics{std::in_place};
    std::vector<OffsetFetchRequestGroup> groups;
    bool require_stable = false;  ///< wait for open transactions (KIP-447)

    bool operator==(const OffsetFetchRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id, until(7));
        codec.field(self.topics, until(7).nullable_since(2));
        codec.field(self.groups, since(8));
        codec.field(self.require_stable, since(7));
    }
};

struct OffsetFetchResponse {
    static constexpr ApiKey api = ApiKey::offset_fetch;

    struct OffsetFetchResponseTopic {
        struct OffsetFetchResponsePartition {
            std::int32_t partition_index = 0;
            std::int64_t committed_offset = 0;
            std::int32_t committed_leader_epoch = -1;
            std::optional<std::string> metadata;
            ErrorCode error_code = ErrorCode::none;

            bool operator==(const OffsetFetchResponsePartition&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.partition_index);
                codec.field(self.committed_offset);
                codec.field(self.committed_leader_epoch, since(5));
                codec.field(self.metadata);
                codec.field(self.error_code);
            }
        };

        std::string name;
        std::vector<OffsetFetchResponsePartition> partitions;
        Uuid topic_id = {};

        bool operator==(const OffsetFetchResponseTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, until(9));
            codec.field(self.topic_id, since(10));
            codec.field(self.partitions);
        }
    };

    struct OffsetFetchResponseGroup {
        std::string group_id;
        std::vector<OffsetFetchResponseTopic> topics;
        ErrorCode error_code = ErrorCode::none;

        bool operator==(const OffsetFetchResponseGroup&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.group_id);
            codec.field(self.topics);
            codec.field(self.error_code);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<OffsetFetchResponseTopic> topics;
    ErrorCode error_code = ErrorCode::none;
    std::vector<OffsetFetchResponseGroup> groups;

    bool operator==(const OffsetFetchResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms, since(3));
        codec.field(self.topics, until(7));
        codec.field(self.error_code, between(2, 7));
        codec.field(self.groups, since(8));
    }
};

}  // namespace brokerscope::core
