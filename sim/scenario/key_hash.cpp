#include "sim/scenario/key_hash.h"

#include "core/config/producer_config.h"

namespace brokerscope::sim::scenario {

std::string_view name_of(KeyHash hash) {
    constexpr std::string_view names[] = {"none", "murmur2", "CRC32", "FNV-1a"};
    return names[static_cast<std::size_t>(hash)];
}

KeyHash key_hash_of(const Settings& producer) {
    core::ProducerConfig config;
    for (const auto& [name, value] : producer) (void)config.apply(name, value);
    if (config.partitioner == core::Partitioner::round_robin || config.partitioner_ignore_keys)
        return KeyHash::none;
    using core::KeyPartitioner;
    switch (config.key_partitioner) {
        case KeyPartitioner::java:
        case KeyPartitioner::murmur2:
        case KeyPartitioner::murmur2_random: return KeyHash::murmur2;
        case KeyPartitioner::consistent:
        case KeyPartitioner::consistent_random: return KeyHash::crc32;
        case KeyPartitioner::fnv1a:
        case KeyPartitioner::fnv1a_random: return KeyHash::fnv1a;
        case KeyPartitioner::random: return KeyHash::none;
    }
    UNREACHABLE("an unknown partitioner");
}

KeyHash key_hash_of(const Client& client) {
    if (client.is_real()) return KeyHash::none;
    if (client.producer) return key_hash_of(client.producer->config);
    return client.consumer ? key_hash_of(client.consumer->output) : KeyHash::none;
}

}  // namespace brokerscope::sim::scenario
