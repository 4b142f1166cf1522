#pragma once
// A producer's configuration, typed, with Kafka 4.1's defaults. Only what is modelled has a member;
// config_table.h lists the rest.

#include "core/config/client_config.h"
#include "core/config/config_table.h"
#include "core/record/compression.h"

namespace brokerscope::core {

enum class Partitioner : std::uint8_t { built_in, round_robin };

/// librdkafka's `partitioner` setting; `java` is the Java client's default partitioner.
enum class KeyPartitioner : std::uint8_t {
    java,
    consistent,
    consistent_random,
    fnv1a,
    fnv1a_random,
    murmur2,
    murmur2_random,
    random,
};

/// Of so many batches in a row a leader remembers what it has.
inline constexpr std::int32_t idempotent_in_flight_max = 5;

struct ProducerConfig {
    ClientConfig client;
    std::int16_t acks = -1;  ///< 0, 1, or -1 for all
    std::int64_t batch_size = 16'384;
    std::int64_t buffer_memory = 33'554'432;
    CompressionLevels compression_levels;
    Codec compression_type = Codec::none;
    Duration delivery_timeout = milliseconds(120'000);
    bool enable_idempotence = true;
    Duration linger = milliseconds(5);
    Duration max_block = milliseconds(60'000);
    std::int32_t max_in_flight_requests_per_connection = 5;
    std::int64_t max_request_size = 1'048'576;
    bool partitioner_adaptive_partitioning_enable = true;
    Duration partitioner_availability_timeout;  ///< 0: a partition is never avoided for it
    Partitioner partitioner = Partitioner::built_in;
    bool partitioner_ignore_keys = false;
    std::int32_t retries = INT32_MAX;

    /// Which of these a person set: `resolve` may change the others.
    WasSet idempotence_was_set;
    WasSet delivery_timeout_was_set;

    KeyPartitioner key_partitioner = KeyPartitioner::java;  ///< applies with `built_in`

    std::string transactional_id = {};  ///< empty: no transactions
    Duration transaction_timeout = milliseconds(60'000);

    /// Sets one name. Errors: unknown, not modelled, not a value of its type, out of its range.
    ConfigResult apply(std::string_view name, std::string_view text);

    /// Call it once, after all names are applied. Idempotence needs acks=all and retries: if nobody
    /// asked for it, it is switched off without them, otherwise they are missing. With more than
    /// five requests in flight it must be switched off by hand (KAFKA-17927;
    /// ProducerConfig.postProcessAndValidateIdempotenceConfigs). The delivery time-out covers
    /// linger and one request (KafkaProducer.configureDeliveryTimeout).
    ConfigResult resolve();

    bool operator==(const ProducerConfig&) const = default;
};

}  // namespace brokerscope::core
