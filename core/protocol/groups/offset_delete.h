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
            WIRE_FIELDS(OffsetDeleteRequestPartition,
                (std::int32_t, partition_index)
            )
        };

        WIRE_FIELDS(OffsetDeleteRequestTopic,
            (std::string, name)
            (std::vector<OffsetDeleteRequestPartition>, partitions)
        )
    };

    WIRE_FIELDS(OffsetDeleteRequest,
        (std::string, group_id)
        (std::vector<OffsetDeleteRequestTopic>, topics)
    )
};

struct OffsetDeleteResponse {
    static constexpr ApiKey api = ApiKey::offset_delete;

    struct OffsetDeleteResponseTopic {
        struct OffsetDeleteResponsePartition {
            WIRE_FIELDS(OffsetDeleteResponsePartition,
                (std::int32_t, partition_index)
                (ErrorCode, error_code)
            )
        };

        WIRE_FIELDS(OffsetDeleteResponseTopic,
            (std::string, name)
            (std::vector<OffsetDeleteResponsePartition>, partitions)
        )
    };

    WIRE_FIELDS(OffsetDeleteResponse,
        (ErrorCode, error_code)
        (std::int32_t, throttle_time_ms)
        (std::vector<OffsetDeleteResponseTopic>, topics)
    )
};

}  // namespace brokerscope::core
