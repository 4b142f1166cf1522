#pragma once
// Maps a record's key to a partition, as the Java client and librdkafka's partitioners do.

#include "core/base/bytes.h"
#include "core/config/producer_config.h"

#include <cstdint>
#include <optional>

namespace brokerscope::core {

/// The partition for `key`, which is absent for a null key. Nothing if the partitioner does not
/// hash such a key. Pre: partitions > 0.
std::optional<std::int32_t> hashed_partition(KeyPartitioner partitioner,
                                             std::optional<BytesView> key, std::int32_t partitions);

}  // namespace brokerscope::core
