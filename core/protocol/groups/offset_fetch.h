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
        // Not WIRE_FIELDS: programs initialize these members by position, in this order.
        std::string name = {};
        std::vector<std::int32_t> partition_indexes = {};
        Uuid topic_id = {};

        static constexpr bool has_wire_fields = true;
        bool operator==(const OffsetFetchRequestTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, until(9));
            codec.field(self.topic_id, since(10));
            codec.field(self.partition_indexes);
        }
    };

    struct OffsetFetchRequestGroup {
        WIRE_FIELDS(OffsetFetchRequestGroup,
            (std::string, group_id)
            (std::optional<std::string>, member_id, since(9))
            (std::int32_t, member_epoch, since(9), -1)
            (std::optional<std::vector<OffsetFetchRequestTopic>>, topics, every, std::in_place)
        )
    };

    WIRE_FIELDS(OffsetFetchRequest,
        (std::string, group_id, until(7))
        (std::optional<std::vector<OffsetFetchRequestTopic>>, topics,
         until(7).nullable_since(2), std::in_place)
        (std::vector<OffsetFetchRequestGroup>, groups, since(8))
        (bool, require_stable, since(7))  ///< wait for open transactions (KIP-447)
    )
};

struct OffsetFetchResponse {
    static constexpr ApiKey api = ApiKey::offset_fetch;

    struct OffsetFetchResponseTopic {
        struct OffsetFetchResponsePartition {
            WIRE_FIELDS(OffsetFetchResponsePartition,
                (std::int32_t, partition_index, FROM_REQUEST(partition_index))
                (std::int64_t, committed_offset)
                (std::int32_t, committed_leader_epoch, since(5), -1)
                (std::optional<std::string>, metadata)
                (ErrorCode, error_code)
            )
        };

        // Not WIRE_FIELDS: programs initialize these members by position, in this order.
        std::string name = {};
        std::vector<OffsetFetchResponsePartition> partitions = {};
        Uuid topic_id = {};

        static constexpr bool has_wire_fields = true;
        bool operator==(const OffsetFetchResponseTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, until(9) | FROM_REQUEST(name));
            codec.field(self.topic_id, since(10));
            codec.field(self.partitions, FROM_REQUEST(partition_indexes));
        }
    };

    struct OffsetFetchResponseGroup {
        WIRE_FIELDS(OffsetFetchResponseGroup,
            (std::string, group_id, FROM_REQUEST(group_id))
            (std::vector<OffsetFetchResponseTopic>, topics)
            (ErrorCode, error_code)
        )
    };

    WIRE_FIELDS(OffsetFetchResponse,
        (std::int32_t, throttle_time_ms, since(3))
        (std::vector<OffsetFetchResponseTopic>, topics, until(7) | FROM_REQUEST(topics))
        (ErrorCode, error_code, between(2, 7))
        (std::vector<OffsetFetchResponseGroup>, groups, since(8) | FROM_REQUEST(groups))
    )
};

}  // namespace brokerscope::core
