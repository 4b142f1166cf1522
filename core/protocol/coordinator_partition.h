#pragma once
// Who coordinates a group or a transaction: the leader of one partition of `__consumer_offsets` or
// `__transaction_state`, found from the group's or transaction's id alone.

#include <cstdint>
#include <string_view>

namespace brokerscope::core {

inline constexpr std::string_view offsets_topic = "__consumer_offsets";
inline constexpr std::string_view transaction_state_topic = "__transaction_state";
inline constexpr std::string_view share_state_topic = "__share_group_state";

/// The hash of Java's String, which goes over UTF-16 units. What is no UTF-8 counts as U+FFFD, as
/// it does when Java reads it.
std::int32_t java_string_hash(std::string_view utf8);

/// The partition that keeps the records of `id` (Utils.abs in Kafka: the one hash without a
/// positive counterpart becomes 0). Pre: `partitions` > 0.
std::int32_t coordinator_partition(std::string_view id, std::int32_t partitions);

}  // namespace brokerscope::core
