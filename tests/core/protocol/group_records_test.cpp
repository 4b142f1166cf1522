#include "core/protocol/groups/group_records.h"

#include "fill.h"
#include "tests/core/protocol/bytes_of.h"

#include <gtest/gtest.h>

#include <utility>

namespace brokerscope::core {
namespace {

TEST(GroupRecords, of_an_offset_are_written_as_kafka_writes_them) {
    EXPECT_EQ(encode_group_key(OffsetCommitKey{"g", "t", 3}),
              bytes_of({0, 1, /**/ 0, 1, 'g', /**/ 0, 1, 't', /**/ 0, 0, 0, 3}));
    const OffsetCommitValue value{.offset = 7, .leader_epoch = 2, .commit_timestamp = 9};
    EXPECT_EQ(encode_group_value(value),
              bytes_of({0,      3, /**/ 0, 0, 0, 0, 0, 0, 0, 7, /**/ 0, 0, 0, 2, /**/ 0, 0,
                        /**/ 0, 0, 0,      0, 0, 0, 0, 9}));
}

TEST(GroupRecords, of_an_offset_that_expires_by_itself_say_when) {
    const OffsetCommitValue value{.offset = 7, .commit_timestamp = 9, .expire_timestamp = 10};
    const Bytes bytes = encode_group_value(value);
    EXPECT_EQ(load_big_endian<std::int16_t>(bytes.data()), 1);
    EXPECT_EQ(decode_group_value(OffsetCommitKey{}, bytes), GroupRecordValue{value});
}

template <class T>
T filled_record(std::uint64_t seed, std::int16_t version) {
    RandomSource source{seed};
    Filler filler{source, version, false};
    T fields;
    filler.structure(fields);
    return fields;
}

template <std::size_t index>
void record_round_trip(std::uint64_t seed) {
    using Key = std::variant_alternative_t<index, GroupRecordKey>;
    using Value = std::variant_alternative_t<index, GroupRecordValue>;
    const GroupRecordKey key = filled_record<Key>(seed, 0);
    EXPECT_EQ(decode_group_key(encode_group_key(key)), key);
    constexpr std::int16_t written = Value::version_max == 4 ? 3 : 0;
    auto fields = filled_record<Value>(seed, written);
    const GroupRecordValue value = fields;
    EXPECT_EQ(decode_group_value(key, encode_group_value(value)), value) << name_of(key);
}

TEST(GroupRecords, come_back_equal) {
    for (std::uint64_t seed = 0; seed < 100; ++seed)
        [seed]<std::size_t... index>(std::index_sequence<index...>) {
            (record_round_trip<index>(seed), ...);
        }(std::make_index_sequence<std::variant_size_v<GroupRecordKey>>{});
}

TEST(GroupRecords, of_unknown_types_and_versions_are_refused) {
    EXPECT_EQ(decode_group_key({}).error(), (DecodeError{DecodeFault::truncated, 0}));
    EXPECT_EQ(decode_group_key(bytes_of({0, 99, 0, 0})).error(),
              (DecodeError{DecodeFault::unknown_api, 0}));
    EXPECT_EQ(decode_group_key(bytes_of({0, 2, 0, 0, 0})).error(),
              (DecodeError{DecodeFault::trailing_bytes, 4}));
    EXPECT_EQ(decode_group_value(OffsetCommitKey{}, bytes_of({0, 5})).error(),
              (DecodeError{DecodeFault::unsupported_version, 0}));
}

}  // namespace
}  // namespace brokerscope::core
