#pragma once
// The requests that describe, alter and delete the start offsets of a share group.

#include "core/protocol/message.h"
#include "core/protocol/share/share_parts.h"
#include "core/protocol/topic_partitions.h"

namespace brokerscope::core {

struct DescribeShareGroupOffsetsRequest {
    static constexpr ApiKey api = ApiKey::describe_share_group_offsets;
    using Response = struct DescribeShareGroupOffsetsResponse;

    /// Null `topics` asks for all.
    struct Group {
        WIRE_FIELDS(Group,
            (std::string, group_id)
            (std::optional<std::vector<NamedPartitions>>, topics)
        )
    };

    WIRE_FIELDS(DescribeShareGroupOffsetsRequest,
        (std::vector<Group>, groups)
    )
};

struct DescribeShareGroupOffsetsResponse {
    static constexpr ApiKey api = ApiKey::describe_share_group_offsets;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition_index)
            (std::int64_t, start_offset)
            (std::int32_t, leader_epoch)
            (std::int64_t, lag, since(1), -1)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
        )
    };

    struct Topic {
        WIRE_FIELDS(Topic,
            (std::string, name)
            (Uuid, topic_id)
            (std::vector<Partition>, partitions)
        )
    };

    struct Group {
        WIRE_FIELDS(Group,
            (std::string, group_id, FROM_REQUEST(group_id))
            (std::vector<Topic>, topics)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
        )
    };

    WIRE_FIELDS(DescribeShareGroupOffsetsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<Group>, groups, FROM_REQUEST(groups))
    )
};

struct AlterShareGroupOffsetsRequest {
    static constexpr ApiKey api = ApiKey::alter_share_group_offsets;
    using Response = struct AlterShareGroupOffsetsResponse;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition_index)
            (std::int64_t, start_offset)
        )
    };

    struct Topic {
        WIRE_FIELDS(Topic,
            (std::string, name)
            (std::vector<Partition>, partitions)
        )
    };

    WIRE_FIELDS(AlterShareGroupOffsetsRequest,
        (std::string, group_id)
        (std::vector<Topic>, topics)
    )
};

struct AlterShareGroupOffsetsResponse {
    static constexpr ApiKey api = ApiKey::alter_share_group_offsets;

    struct Topic {
        WIRE_FIELDS(Topic,
            (std::string, name)
            (Uuid, topic_id)
            (std::vector<SharePartitionResult>, partitions)
        )
    };

    WIRE_FIELDS(AlterShareGroupOffsetsResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::vector<Topic>, responses)
    )
};

struct DeleteShareGroupOffsetsRequest {
    static constexpr ApiKey api = ApiKey::delete_share_group_offsets;
    using Response = struct DeleteShareGroupOffsetsResponse;

    struct Topic {
        WIRE_FIELDS(Topic,
            (std::string, name)
        )
    };

    WIRE_FIELDS(DeleteShareGroupOffsetsRequest,
        (std::string, group_id)
        (std::vector<Topic>, topics)
    )
};

struct DeleteShareGroupOffsetsResponse {
    static constexpr ApiKey api = ApiKey::delete_share_group_offsets;

    struct Topic {
        WIRE_FIELDS(Topic,
            (std::string, name)
            (Uuid, topic_id)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
        )
    };

    WIRE_FIELDS(DeleteShareGroupOffsetsResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::vector<Topic>, responses)
    )
};

}  // namespace brokerscope::core
