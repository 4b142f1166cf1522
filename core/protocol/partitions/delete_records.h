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
        WIRE_FIELDS(DeleteRecordsPartition,
            (std::int32_t, partition_index)
            (std::int64_t, offset)  ///< where the log is to begin; -1: at its high watermark
        )
    };
    struct DeleteRecordsTopic {
        WIRE_FIELDS(DeleteRecordsTopic,
            (std::string, name)
            (std::vector<DeleteRecordsPartition>, partitions)
        )
    };

    WIRE_FIELDS(DeleteRecordsRequest,
        (std::vector<DeleteRecordsTopic>, topics)
        (std::int32_t, timeout_ms)
    )
};

struct DeleteRecordsResponse {
    static constexpr ApiKey api = ApiKey::delete_records;

    struct DeleteRecordsPartitionResult {
        WIRE_FIELDS(DeleteRecordsPartitionResult,
            (std::int32_t, partition_index, FROM_REQUEST(partition_index))
            (std::int64_t, low_watermark)  ///< below it no living replica has anything
            (ErrorCode, error_code)
        )
    };
    struct DeleteRecordsTopicResult {
        WIRE_FIELDS(DeleteRecordsTopicResult,
            (std::string, name, FROM_REQUEST(name))
            (std::vector<DeleteRecordsPartitionResult>, partitions, FROM_REQUEST(partitions))
        )
    };

    WIRE_FIELDS(DeleteRecordsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<DeleteRecordsTopicResult>, topics, FROM_REQUEST(topics))
    )
};

}  // namespace brokerscope::core
