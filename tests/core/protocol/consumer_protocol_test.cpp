#include "core/protocol/groups/consumer_protocol.h"

#include "fill.h"
#include "tests/core/protocol/bytes_of.h"

#include <gtest/gtest.h>

namespace brokerscope::core {
namespace {

template <class Fields>
Fields filled_fields(std::uint64_t seed, std::int16_t version) {
    RandomSource source{seed};
    Filler filler{source, version, false};
    Fields fields;
    filler.structure(fields);
    return fields;
}

TEST(ConsumerProtocol, comes_back_equal_in_every_version) {
    for (std::uint64_t seed = 0; seed < 200; ++seed)
        for (std::int16_t version = 0; version <= 3; ++version) {
            const auto subscription = filled_fields<ConsumerProtocolSubscription>(seed, version);
            EXPECT_EQ(decode_subscription(SharedBytes{encode_subscription(subscription, version)}),
                      subscription);
            const auto assignment = filled_fields<ConsumerProtocolAssignment>(seed, version);
            EXPECT_EQ(decode_assignment(SharedBytes{encode_assignment(assignment, version)}),
                      assignment);
        }
}

TEST(ConsumerProtocol, of_a_later_version_is_read_as_far_as_it_is_known) {
    const ConsumerProtocolSubscription told{.topics = {"orders"}, .rack_id = "a"};
    Bytes bytes = encode_subscription(told);
    store_big_endian(bytes.data(), std::int16_t{9});
    bytes.push_back(std::byte{42});
    EXPECT_EQ(decode_subscription(SharedBytes{bytes}), told);
}

TEST(ConsumerProtocol, that_is_none_says_where) {
    EXPECT_EQ(decode_subscription(SharedBytes{}).error(), (DecodeError{DecodeFault::truncated, 0}));
    EXPECT_EQ(decode_subscription(SharedBytes{bytes_of({255, 255})}).error(),
              (DecodeError{DecodeFault::unsupported_version, 0}));
    EXPECT_EQ(decode_assignment(SharedBytes{bytes_of({0, 0, 0, 0, 0, 1})}).error(),
              (DecodeError{DecodeFault::truncated, 6}));
}

TEST(ConsumerProtocol, no_bytes_assign_nothing) {
    EXPECT_EQ(decode_assignment(SharedBytes{}), ConsumerProtocolAssignment{});
}

TEST(TopicPartitions, of_equal_sets_are_equal) {
    const std::vector<TopicPartitions> expected{{"a", {0, 2}}, {"b", {1}}};
    EXPECT_EQ(by_topic({{"b", 1}, {"a", 2}, {"a", 0}}), expected);
    EXPECT_EQ(by_topic({{"a", 0}, {"a", 2}, {"b", 1}}), expected);
    EXPECT_EQ(one_by_one(expected), (std::vector<TopicPartition>{{"a", 0}, {"a", 2}, {"b", 1}}));
}

}  // namespace
}  // namespace brokerscope::core
