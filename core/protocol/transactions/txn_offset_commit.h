#pragma once
// TxnOffsetCommit: offsets that count only if the producer's transaction commits. From version 3
// on, it names the consumer's generation, so that the group can fence it (KIP-447).

#include "core/protocol/message.h"
#include "core/protocol/topic_partitions.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct TxnOffsetCommitRequest {
    static constexpr ApiKey api = ApiKey::txn_offset_commit;
    using Response = struct TxnOffsetCommitResponse;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition_index)
            (std::int64_t, committed_offset)
            (std::int32_t, committed_leader_epoch, since(2), -1)
            (std::optional<std::string>, committed_metadata)
        )
    };

    struct Topic {
        WIRE_FIELDS(Topic,
            (std::string, name, until(5))
            (Uuid, topic_id, since(6))
            (std::vector<Partition>, partitions)
        )
    };

    WIRE_FIELDS(TxnOffsetCommitRequest,
        (std::string, transactional_id)
        (std::string, group_id)
        (std::int64_t, producer_id)
        (std::int16_t, producer_epoch)
        (std::int32_t, generation_id, since(3), -1)
        (std::string, member_id, since(3))
        (std::optional<std::string>, group_instance_id, since(3))
        (std::vector<Topic>, topics)
    )
};

struct TxnOffsetCommitResponse {
    static constexpr ApiKey api = ApiKey::txn_offset_commit;

    struct Topic {
        WIRE_FIELDS(Topic,
            (std::string, name, until(5) | FROM_REQUEST(name))
            (Uuid, topic_id, since(6) | FROM_REQUEST(topic_id))
            (std::vector<PartitionError>, partitions, FROM_REQUEST(partitions))
        )
    };

    WIRE_FIELDS(TxnOffsetCommitResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<Topic>, topics, FROM_REQUEST(topics))
    )
};

}  // namespace brokerscope::core
