#pragma once
// DescribeProducers: the producer state of partitions, including open transactions (KIP-664).

#include "core/protocol/message.h"
#include "core/protocol/topic_partitions.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeProducersRequest {
    static constexpr ApiKey api = ApiKey::describe_producers;
    using Response = struct DescribeProducersResponse;

    WIRE_FIELDS(DescribeProducersRequest,
        (std::vector<NamedPartitions>, topics)
    )
};

struct DescribeProducersResponse {
    static constexpr ApiKey api = ApiKey::describe_producers;

    struct Producer {
        WIRE_FIELDS(Producer,
            (std::int64_t, producer_id)
            (std::int32_t, producer_epoch)
            (std::int32_t, last_sequence, every, -1)
            (std::int64_t, last_timestamp, every, -1)
            (std::int32_t, coordinator_epoch)
            (std::int64_t, current_txn_start_offset, every, -1)
        )
    };

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition_index, FROM_REQUEST(partition_index))
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (std::vector<Producer>, active_producers)
        )
    };

    struct Topic {
        WIRE_FIELDS(Topic,
            (std::string, name, FROM_REQUEST(name))
            (std::vector<Partition>, partitions, FROM_REQUEST(partitions))
        )
    };

    WIRE_FIELDS(DescribeProducersResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<Topic>, topics, FROM_REQUEST(topics))
    )
};

}  // namespace brokerscope::core
