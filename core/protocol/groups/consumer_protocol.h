#pragma once
// What consumers tell each other through their group's coordinator, which does not look inside: a
// member's subscription (the metadata of JoinGroup) and what the leader gives it (the assignment of
// SyncGroup).
//
//     int16 version, then the fields of that version; never compact, no tagged fields
//
// Members of one group may be of different ages: who reads a version above its own takes the fields
// that it knows and leaves the rest (ConsumerProtocol.java).

#include "core/base/types.h"
#include "core/protocol/codec.h"

#include <expected>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace brokerscope::core {

/// Partitions of one topic.
struct TopicPartitions {
    WIRE_FIELDS(TopicPartitions,
        (std::string, topic)
        (std::vector<std::int32_t>, partitions)
    )
};

/// Sorted, a topic once. Java writes what a member owns like this, so that equal sets are equal
/// bytes and the coordinator sees no change where there is none.
std::vector<TopicPartitions> by_topic(std::vector<TopicPartition> partitions);
/// In the order in which they stand.
std::vector<TopicPartition> one_by_one(std::span<const TopicPartitions> topics);

struct ConsumerProtocolSubscription {
    static constexpr std::int16_t version_max = 3;

    WIRE_FIELDS(ConsumerProtocolSubscription,
        (std::vector<std::string>, topics)
        (std::optional<SharedBytes>, user_data)  ///< the assignor's own
        (std::vector<TopicPartitions>, owned_partitions, since(1))
        (std::int32_t, generation_id, since(2), -1)  ///< in which `owned_partitions` were given
        (std::optional<std::string>, rack_id, since(3))
    )
};

struct ConsumerProtocolAssignment {
    static constexpr std::int16_t version_max = 3;

    WIRE_FIELDS(ConsumerProtocolAssignment,
        (std::vector<TopicPartitions>, assigned_partitions)
        (std::optional<SharedBytes>, user_data)
    )
};

/// With the version before it. Pre: 0 <= version <= version_max. Java sorts the topics first.
Bytes encode_subscription(const ConsumerProtocolSubscription& subscription,
                          std::int16_t version = ConsumerProtocolSubscription::version_max);
Bytes encode_assignment(const ConsumerProtocolAssignment& assignment,
                        std::int16_t version = ConsumerProtocolAssignment::version_max);

/// User data are slices of `bytes`. Errors: all but unknown_api and trailing_bytes;
/// unsupported_version for a negative one.
std::expected<ConsumerProtocolSubscription, DecodeError> decode_subscription(
    const SharedBytes& bytes);
/// As above. No bytes at all are an empty assignment: a coordinator gives them to a member whom the
/// leader has forgotten.
std::expected<ConsumerProtocolAssignment, DecodeError> decode_assignment(const SharedBytes& bytes);

}  // namespace brokerscope::core
