#pragma once
// How a client maps keys to partitions. Two producers put a key into the same partition only if
// they use the same hash.

#include "sim/scenario/scenario.h"

#include <cstdint>
#include <string_view>

namespace brokerscope::sim::scenario {

enum class KeyHash : std::uint8_t {
    none,     ///< the key does not decide the partition
    murmur2,  ///< the Java client
    crc32,    ///< librdkafka's default
    fnv1a,
};
std::string_view name_of(KeyHash hash);

/// For a producer with these settings, which include those of its profile.
KeyHash key_hash_of(const Settings& producer);
/// For the client's producer, or else for its dead letters. `none` for a real application, whose
/// partitioner is not visible.
KeyHash key_hash_of(const Client& client);

}  // namespace brokerscope::sim::scenario
