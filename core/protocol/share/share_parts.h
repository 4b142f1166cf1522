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
    Uuid topic_id = {};
    std::vector<Part> partitions = {};

    bool operator==(const ShareTopic&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.topic_id);
        codec.field(self.partitions);
    }
};

/// Appends `part`, and starts a new topic unless the last one is `topic_id`.
template <class Part>
Part& add_partition(std::vector<ShareTopic<Part>>& topics, const Uuid& topic_id, Part part) {
    if (topics.empty() || topics.back().topic_id != topic_id) topics.push_back({topic_id});
    return topics.back().partitions.emplace_back(std::move(part));
}

using ShareAssignment = std::vector<ShareTopic<std::int32_t>>;

struct NamedShareTopic {
    Uuid topic_id = {};
    std::string topic_name = {};
    std::vector<std::int32_t> partitions = {};

    bool operator==(const NamedShareTopic&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.topic_id);
        codec.field(self.topic_name);
        codec.field(self.partitions);
    }
};

/// The stored state of a range of offsets. An acquisition is never stored.
struct StateBatch {
    std::int64_t first_offset = 0;
    std::int64_t last_offset = 0;
    std::int8_t delivery_state = 0;
    std::int16_t delivery_count = 0;

    bool operator==(const StateBatch&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.first_offset);
        codec.field(self.last_offset);
        codec.field(self.delivery_state);
        codec.field(self.delivery_count);
    }
};

struct SharePartitionResult {
    std::int32_t partition = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message = {};

    bool operator==(const SharePartitionResult&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.partition);
        codec.field(self.error_code);
        codec.field(self.error_message);
    }
};

/// The message for an error that needs no more than its name.
inline std::optional<std::string> message_for(ErrorCode error) {
    if (error == ErrorCode::none) return std::nullopt;
    return std::string(to_string(error));
}

}  // namespace brokerscope::core
