#pragma once
// What several messages and records of share groups (KIP-932) have in common.

#include "core/base/error_code.h"
#include "core/base/types.h"
#include "core/protocol/codec.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

/// AcknowledgeType.java. A consumer sends `gap` for an offset that has no record.
enum class AcknowledgeType : std::int8_t { gap, accept, release, reject, renew };
/// RecordState.java
enum class DeliveryState : std::int8_t {
    available = 0,
    acquired = 1,
    acknowledged = 2,
    archived = 4
};

/// The first and the last epoch of a share session, and of a member.
inline constexpr std::int32_t share_opening_epoch = 0;
inline constexpr std::int32_t share_closing_epoch = -1;

template <class Part>
struct ShareTopic {
    WIRE_FIELDS(ShareTopic,
        (Uuid, topic_id)
        (std::vector<Part>, partitions)
    )
};

/// Appends `part`, and starts a new topic unless the last one is `topic_id`.
template <class Part>
Part& add_partition(std::vector<ShareTopic<Part>>& topics, const Uuid& topic_id, Part part) {
    if (topics.empty() || topics.back().topic_id != topic_id) topics.push_back({topic_id});
    return topics.back().partitions.emplace_back(std::move(part));
}

using ShareAssignment = std::vector<ShareTopic<std::int32_t>>;

struct NamedShareTopic {
    WIRE_FIELDS(NamedShareTopic,
        (Uuid, topic_id)
        (std::string, topic_name)
        (std::vector<std::int32_t>, partitions)
    )
};

/// The stored state of a range of offsets. An acquisition is never stored.
struct StateBatch {
    WIRE_FIELDS(StateBatch,
        (std::int64_t, first_offset)
        (std::int64_t, last_offset)
        (std::int8_t, delivery_state)
        (std::int16_t, delivery_count)
    )
};

struct SharePartitionResult {
    WIRE_FIELDS(SharePartitionResult,
        (std::int32_t, partition)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
    )
};

/// The message for an error that needs no more than its name.
inline std::optional<std::string> message_for(ErrorCode error) {
    if (error == ErrorCode::none) return std::nullopt;
    return std::string(to_string(error));
}

}  // namespace brokerscope::core
