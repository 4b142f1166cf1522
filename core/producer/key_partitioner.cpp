#include "core/producer/key_partitioner.h"

#include "core/producer/partition_chooser.h"

#include <array>

namespace brokerscope::core {

namespace {

constexpr auto zlib_crc_table = [] {
    std::array<std::uint32_t, 256> table{};
    for (std::uint32_t byte = 0; byte < table.size(); ++byte) {
        std::uint32_t crc = byte;
        for (int bit = 0; bit < 8; ++bit) crc = (crc >> 1U) ^ ((crc & 1U) != 0 ? 0xedb88320U : 0U);
        table[byte] = crc;
    }
    return table;
}();

/// The CRC-32 of zlib, not the CRC-32C of record batches.
std::uint32_t zlib_crc(BytesView key) {
    std::uint32_t crc = UINT32_MAX;
    for (const std::byte byte : key)
        crc = zlib_crc_table[(crc ^ std::to_integer<std::uint32_t>(byte)) & 0xffU] ^ (crc >> 8U);
    return ~crc;
}

/// librdkafka takes the absolute value of the signed hash, as Sarama does.
std::uint32_t absolute_fnv1a(BytesView key) {
    std::uint32_t hash = 0x811c9dc5;
    for (const std::byte byte : key)
        hash = (hash ^ std::to_integer<std::uint32_t>(byte)) * 0x01000193U;
    return hash > INT32_MAX ? 0U - hash : hash;
}

}  // namespace

std::optional<std::int32_t> hashed_partition(KeyPartitioner partitioner,
                                             std::optional<BytesView> key,
                                             std::int32_t partitions) {
    ASSERT(partitions > 0);
    const BytesView bytes = key.value_or(BytesView{});
    const auto modulo = [&](std::uint32_t hash) {
        return static_cast<std::int32_t>(hash % static_cast<std::uint32_t>(partitions));
    };
    switch (partitioner) {
        case KeyPartitioner::java:
        case KeyPartitioner::murmur2_random:
            if (!key) return std::nullopt;
            [[fallthrough]];
        case KeyPartitioner::murmur2: return partition_of_key(bytes, partitions);
        case KeyPartitioner::consistent_random:
            if (bytes.empty()) return std::nullopt;
            [[fallthrough]];
        case KeyPartitioner::consistent: return modulo(zlib_crc(bytes));
        case KeyPartitioner::fnv1a_random:
            if (!key) return std::nullopt;
            [[fallthrough]];
        case KeyPartitioner::fnv1a: return modulo(absolute_fnv1a(bytes));
        case KeyPartitioner::random: return std::nullopt;
    }
    UNREACHABLE("an unknown partitioner");
}

}  // namespace brokerscope::core
