#include "core/producer/key_partitioner.h"

#include <gtest/gtest.h>

#include <string_view>

namespace brokerscope::core {
namespace {

TEST(HashedPartition, agrees_with_librdkafka) {
    using enum KeyPartitioner;
    // From rd_kafka_msg_partitioner_consistent, _murmur2 and _fnv1a of librdkafka 2.0.2.
    constexpr std::int32_t partitions = 1'000'003;
    struct Vector {
        std::string_view key;
        std::int32_t crc32, murmur2, fnv1a;
    };
    for (const Vector& one :
         {Vector{"a", 344195, 100772, 963672}, Vector{"account-1", 418826, 524115, 990545},
          Vector{"account-2", 575105, 99342, 212974}, Vector{"customer-17", 570518, 1888, 408746},
          Vector{"123456789", 769999, 245591, 797296}, Vector{"订单", 442026, 284354, 339797},
          Vector{"the quick brown fox jumps over the lazy dog", 903316, 413197, 314190}}) {
        const BytesView key = as_bytes(one.key);
        for (const KeyPartitioner partitioner : {consistent, consistent_random})
            EXPECT_EQ(hashed_partition(partitioner, key, partitions), one.crc32) << one.key;
        for (const KeyPartitioner partitioner : {java, KeyPartitioner::murmur2, murmur2_random})
            EXPECT_EQ(hashed_partition(partitioner, key, partitions), one.murmur2) << one.key;
        for (const KeyPartitioner partitioner : {fnv1a, fnv1a_random})
            EXPECT_EQ(hashed_partition(partitioner, key, partitions), one.fnv1a) << one.key;
        EXPECT_FALSE(hashed_partition(KeyPartitioner::random, key, partitions));
    }
}

TEST(HashedPartition, null_and_empty_keys_are_hashed_as_in_librdkafka) {
    using enum KeyPartitioner;
    EXPECT_EQ(hashed_partition(consistent, std::nullopt, 10), 0);
    EXPECT_EQ(hashed_partition(KeyPartitioner::murmur2, std::nullopt, 10), 1);
    EXPECT_EQ(hashed_partition(fnv1a, std::nullopt, 10), 5);
    for (const KeyPartitioner partitioner : {java, consistent_random, murmur2_random, fnv1a_random})
        EXPECT_FALSE(hashed_partition(partitioner, std::nullopt, 10));
    EXPECT_FALSE(hashed_partition(consistent_random, BytesView{}, 10));
    EXPECT_EQ(hashed_partition(murmur2_random, BytesView{}, 10), 1);
    EXPECT_EQ(hashed_partition(fnv1a_random, BytesView{}, 10), 5);
}

}  // namespace
}  // namespace brokerscope::core
