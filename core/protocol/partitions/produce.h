#pragma once
// Produce: batches for partitions that the asked broker leads, and the offsets that they got.
//
// Topics go by name up to version 12 and by id from 13 on. With acks 0 there is no response at all.

#include "core/protocol/current_leader.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct ProduceRequest {
    static constexpr ApiKey api = ApiKey::produce;
    using Response = struct ProduceResponse;

    struct PartitionProduceData {
        WIRE_FIELDS(PartitionProduceData,
            (std::int32_t, index)
            /// exactly one batch, a slice of the request's frame
            (std::optional<SharedBytes>, records)
        )
    };

    struct TopicProduceData {
        WIRE_FIELDS(TopicProduceData,
            (std::string, name, until(12))
            (Uuid, topic_id, since(13))
            (std::vector<PartitionProduceData>, partition_data)
        )
    };

    WIRE_FIELDS(ProduceRequest,
        (std::optional<std::string>, transactional_id)
        (std::int16_t, acks)  ///< 0 nobody, 1 the leader, -1 every in-sync replica
        (std::int32_t, timeout_ms)
        (std::vector<TopicProduceData>, topic_data)
    )
};

struct ProduceResponse {
    static constexpr ApiKey api = ApiKey::produce;

    struct BatchIndexAndErrorMessage {
        WIRE_FIELDS(BatchIndexAndErrorMessage,
            (std::int32_t, batch_index)  ///< which record of the batch was refused
            (std::optional<std::string>, batch_index_error_message)
        )
    };

    struct PartitionProduceResponse {
        WIRE_FIELDS(PartitionProduceResponse,
            (std::int32_t, index, FROM_REQUEST(index))
            (ErrorCode, error_code)
            (std::int64_t, base_offset)
            /// -1 unless the topic has LogAppendTime
            (std::int64_t, log_append_time_ms, every, -1)
            (std::int64_t, log_start_offset, since(5), -1)
            (std::vector<BatchIndexAndErrorMessage>, record_errors, since(8))
            (std::optional<std::string>, error_message, since(8))
            /// who leads, if the asked broker does not
            (LeaderIdAndEpoch, current_leader, tagged(0, since(10)))
        )
    };

    struct TopicProduceResponse {
        WIRE_FIELDS(TopicProduceResponse,
            (std::string, name, until(12) | FROM_REQUEST(name))
            (Uuid, topic_id, since(13) | FROM_REQUEST(topic_id))
            (std::vector<PartitionProduceResponse>, partition_responses,
             FROM_REQUEST(partition_data))
        )
    };

    WIRE_FIELDS(ProduceResponse,
        (std::vector<TopicProduceResponse>, responses, FROM_REQUEST(topic_data))
        (std::int32_t, throttle_time_ms)
        (std::vector<NodeEndpoint>, node_endpoints, tagged(0, since(10)))
    )
};

}  // namespace brokerscope::core
