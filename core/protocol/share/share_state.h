#pragma once
// The requests that brokers send to a share coordinator.

#include "core/protocol/message.h"
#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

struct InitializeShareGroupStateRequest {
    static constexpr ApiKey api = ApiKey::initialize_share_group_state;
    using Response = struct InitializeShareGroupStateResponse;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition)
            (std::int32_t, state_epoch)
            (std::int64_t, start_offset)
        )
    };

    WIRE_FIELDS(InitializeShareGroupStateRequest,
        (std::string, group_id)
        (std::vector<ShareTopic<Partition>>, topics)
    )
};

struct InitializeShareGroupStateResponse {
    static constexpr ApiKey api = ApiKey::initialize_share_group_state;

    using Partition = SharePartitionResult;

    WIRE_FIELDS(InitializeShareGroupStateResponse,
        (std::vector<ShareTopic<Partition>>, results)
    )
};

struct ReadShareGroupStateRequest {
    static constexpr ApiKey api = ApiKey::read_share_group_state;
    using Response = struct ReadShareGroupStateResponse;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition)
            (std::int32_t, leader_epoch)
        )
    };

    WIRE_FIELDS(ReadShareGroupStateRequest,
        (std::string, group_id)
        (std::vector<ShareTopic<Partition>>, topics)
    )
};

struct ReadShareGroupStateResponse {
    static constexpr ApiKey api = ApiKey::read_share_group_state;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (std::int32_t, state_epoch)
            (std::int64_t, start_offset)
            (std::vector<StateBatch>, state_batches)
        )
    };

    WIRE_FIELDS(ReadShareGroupStateResponse,
        (std::vector<ShareTopic<Partition>>, results)
    )
};

struct WriteShareGroupStateRequest {
    static constexpr ApiKey api = ApiKey::write_share_group_state;
    using Response = struct WriteShareGroupStateResponse;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition)
            (std::int32_t, state_epoch)
            (std::int32_t, leader_epoch)
            (std::int64_t, start_offset)
            (std::int32_t, delivery_complete_count, since(1), -1)
            (std::vector<StateBatch>, state_batches)
        )
    };

    WIRE_FIELDS(WriteShareGroupStateRequest,
        (std::string, group_id)
        (std::vector<ShareTopic<Partition>>, topics)
    )
};

struct WriteShareGroupStateResponse {
    static constexpr ApiKey api = ApiKey::write_share_group_state;

    using Partition = SharePartitionResult;

    WIRE_FIELDS(WriteShareGroupStateResponse,
        (std::vector<ShareTopic<Partition>>, results)
    )
};

struct DeleteShareGroupStateRequest {
    static constexpr ApiKey api = ApiKey::delete_share_group_state;
    using Response = struct DeleteShareGroupStateResponse;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition)
        )
    };

    WIRE_FIELDS(DeleteShareGroupStateRequest,
        (std::string, group_id)
        (std::vector<ShareTopic<Partition>>, topics)
    )
};

struct DeleteShareGroupStateResponse {
    static constexpr ApiKey api = ApiKey::delete_share_group_state;

    using Partition = SharePartitionResult;

    WIRE_FIELDS(DeleteShareGroupStateResponse,
        (std::vector<ShareTopic<Partition>>, results)
    )
};

struct ReadShareGroupStateSummaryRequest {
    static constexpr ApiKey api = ApiKey::read_share_group_state_summary;
    using Response = struct ReadShareGroupStateSummaryResponse;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition)
            (std::int32_t, leader_epoch)
        )
    };

    WIRE_FIELDS(ReadShareGroupStateSummaryRequest,
        (std::string, group_id)
        (std::vector<ShareTopic<Partition>>, topics)
    )
};

struct ReadShareGroupStateSummaryResponse {
    static constexpr ApiKey api = ApiKey::read_share_group_state_summary;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (std::int32_t, state_epoch)
            (std::int32_t, leader_epoch)
            (std::int64_t, start_offset)
            (std::int32_t, delivery_complete_count, since(1), -1)
        )
    };

    WIRE_FIELDS(ReadShareGroupStateSummaryResponse,
        (std::vector<ShareTopic<Partition>>, results)
    )
};

}  // namespace brokerscope::core
