#pragma once
// DescribeLogDirs: what lies in the log directories of a broker, and how much of it (KIP-113).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeLogDirsRequest {
    static constexpr ApiKey api = ApiKey::describe_log_dirs;
    using Response = struct DescribeLogDirsResponse;

    struct DescribableLogDirTopic {
        WIRE_FIELDS(DescribableLogDirTopic,
            (std::string, topic)
            (std::vector<std::int32_t>, partitions)
        )
    };

    WIRE_FIELDS(DescribeLogDirsRequest,
        (std::optional<std::vector<DescribableLogDirTopic>>, topics)
    )
};

struct DescribeLogDirsResponse {
    static constexpr ApiKey api = ApiKey::describe_log_dirs;

    struct DescribeLogDirsResult {
        struct DescribeLogDirsTopic {
            struct DescribeLogDirsPartition {
                WIRE_FIELDS(DescribeLogDirsPartition,
                    (std::int32_t, partition_index)
                    (std::int64_t, partition_size)
                    (std::int64_t, offset_lag)
                    (bool, is_future_key)
                )
            };

            WIRE_FIELDS(DescribeLogDirsTopic,
                (std::string, name)
                (std::vector<DescribeLogDirsPartition>, partitions)
            )
        };

        WIRE_FIELDS(DescribeLogDirsResult,
            (ErrorCode, error_code)
            (std::string, log_dir)
            (std::vector<DescribeLogDirsTopic>, topics)
            (std::int64_t, total_bytes, since(4), -1)
            (std::int64_t, usable_bytes, since(4), -1)
            (bool, is_cordoned, since(5))
        )
    };

    WIRE_FIELDS(DescribeLogDirsResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code, since(3))
        (std::vector<DescribeLogDirsResult>, results)
    )
};

}  // namespace brokerscope::core
