#include "sim/scenario/key_hash.h"

#include "sim/scenario/load.h"

#include <gtest/gtest.h>

#include <string>

namespace brokerscope::sim::scenario {
namespace {

std::string hash_name_with(const std::string& keys) {
    const auto loaded = load(
        "scenario: s\ntitle: Keys\ncluster: {topics: {t: {}}}\nexpect: {}\n"
        "clients: {shop: {send: {topic: t, count: 1}, " +
            keys + "}}\n",
        "f");
    return std::string(loaded ? name_of(key_hash_of(loaded->clients.front())) : "invalid");
}

TEST(KeyHashOfClient, follows_the_profile_and_the_settings) {
    EXPECT_EQ(hash_name_with("profile: java-4.1"), "murmur2");
    EXPECT_EQ(hash_name_with("profile: librdkafka-2.0"), "CRC32");
    EXPECT_EQ(hash_name_with("profile: librdkafka-2.0, producer: {partitioner: murmur2}"),
              "murmur2");
    EXPECT_EQ(hash_name_with("profile: librdkafka-1.8, producer: {partitioner: fnv1a_random}"),
              "FNV-1a");
    EXPECT_EQ(hash_name_with("profile: librdkafka-2.0, producer: {partitioner: random}"), "none");
    EXPECT_EQ(hash_name_with("producer: {partitioner.class: RoundRobinPartitioner}"), "none");
    EXPECT_EQ(hash_name_with("producer: {partitioner.ignore.keys: true}"), "none");
    EXPECT_EQ(hash_name_with("profile: librdkafka-2.0, producer: {partitioner: crc}"), "invalid");
}

}  // namespace
}  // namespace brokerscope::sim::scenario
