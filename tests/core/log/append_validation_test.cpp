#include "core/log/append_validation.h"

#include "core/base/crc32c.h"
#include "core/base/random.h"
#include "core/record/builder.h"

#include <gtest/gtest.h>

#include <functional>

namespace brokerscope::core {
namespace {

constexpr WallTime now{1'767'225'600'000};

Bytes batch_of(const std::function<void(BatchBuilder&)>& fill, BatchOptions options = {}) {
    BatchBuilder builder(options);
    fill(builder);
    return builder.finish();
}

Bytes two_records(BatchOptions options = {}) {
    return batch_of(
        [](BatchBuilder& builder) {
            builder.append({.timestamp = now, .key = as_bytes("k"), .value = as_bytes("a")});
            builder.append({.timestamp = now, .key = as_bytes("k"), .value = as_bytes("b")});
        },
        options);
}

/// Writes `value` into the header and makes the checksum right again.
template <class Int>
Bytes forged(Bytes batch, std::size_t at, Int value) {
    store_big_endian(batch.data() + at, value);
    const std::uint32_t crc = crc32c(BytesView(batch).subspan(21));
    store_big_endian(batch.data() + 17, crc);
    return batch;
}

ErrorCode verdict(BytesView records, const TopicConfig& topic = {},
                  std::int16_t produce_version = 9) {
    Bytes scratch;
    const auto batch = validate_client_append(
        records, {.produce_version = produce_version, .topic = topic, .now = now}, scratch);
    return batch ? ErrorCode::none : batch.error().error;
}

TEST(AppendValidation, a_sound_batch_is_taken) {
    EXPECT_EQ(ErrorCode::none, verdict(two_records()));
    EXPECT_EQ(ErrorCode::none, verdict(two_records({.codec = Codec::zstd})));
    EXPECT_EQ(ErrorCode::none, verdict(two_records({.codec = Codec::gzip})));
}

TEST(AppendValidation, exactly_one_whole_batch_is_needed) {
    EXPECT_EQ(ErrorCode::invalid_record, verdict({}));
    Bytes twice = two_records();
    const Bytes second = two_records();
    twice.insert(twice.end(), second.begin(), second.end());
    EXPECT_EQ(ErrorCode::invalid_record, verdict(twice));
    Bytes cut = two_records();
    cut.pop_back();
    EXPECT_EQ(ErrorCode::invalid_record, verdict(cut));
}

TEST(AppendValidation, a_damaged_byte_is_a_corrupt_message) {
    Bytes batch = two_records();
    batch.back() ^= std::byte{1};
    EXPECT_EQ(ErrorCode::corrupt_message, verdict(batch));
}

TEST(AppendValidation, another_format_version_is_refused) {
    EXPECT_EQ(ErrorCode::invalid_record, verdict(forged<std::int8_t>(two_records(), 16, 1)));
}

TEST(AppendValidation, offsets_must_be_those_of_the_records) {
    EXPECT_EQ(ErrorCode::invalid_record, verdict(forged<std::int64_t>(two_records(), 0, 5)));
    EXPECT_EQ(ErrorCode::invalid_record, verdict(forged<std::int32_t>(two_records(), 23, 4)));
    EXPECT_EQ(ErrorCode::invalid_record, verdict(forged<std::int32_t>(two_records(), 57, 3)));
}

TEST(AppendValidation, a_large_batch_is_too_large) {
    EXPECT_EQ(ErrorCode::message_too_large, verdict(two_records(), {.max_message_bytes = 70}));
}

TEST(AppendValidation, zstd_needs_version_7_of_produce) {
    const Bytes batch = two_records({.codec = Codec::zstd});
    EXPECT_EQ(ErrorCode::unsupported_compression_type, verdict(batch, {}, 6));
    EXPECT_EQ(ErrorCode::none, verdict(batch, {}, 7));
}

TEST(AppendValidation, control_batches_are_not_for_clients) {
    EXPECT_EQ(ErrorCode::invalid_record, verdict(two_records({.control = true})));
}

TEST(AppendValidation, a_producer_id_needs_a_sequence) {
    const Bytes batch = batch_of([](BatchBuilder& builder) {
        builder.set_producer(ProducerId{7}, ProducerEpoch{0}, no_sequence);
        builder.append({.timestamp = now, .value = as_bytes("a")});
    });
    EXPECT_EQ(ErrorCode::invalid_record, verdict(batch));
}

TEST(AppendValidation, a_compacted_topic_needs_keys) {
    const Bytes batch = batch_of(
        [](BatchBuilder& builder) { builder.append({.timestamp = now, .value = as_bytes("a")}); });
    EXPECT_EQ(ErrorCode::invalid_record, verdict(batch, {.compacted = true}));
}

TEST(AppendValidation, a_timestamp_from_the_far_future_is_invalid) {
    const auto at = [](std::int64_t after_ms) {
        return batch_of([&](BatchBuilder& builder) {
            builder.append({.timestamp = WallTime{now.value + after_ms}, .value = as_bytes("a")});
        });
    };
    EXPECT_EQ(ErrorCode::none, verdict(at(3'600'000)));
    EXPECT_EQ(ErrorCode::invalid_timestamp, verdict(at(3'600'001)));
    EXPECT_EQ(ErrorCode::none, verdict(at(-1'000'000'000)));
    EXPECT_EQ(ErrorCode::invalid_timestamp,
              verdict(at(-1001), {.message_timestamp_before_max = milliseconds(1000)}));
}

/// Reads every record on its own; nothing where one cannot be read.
std::optional<bool> are_ordinary(const BatchView& batch) {
    Bytes scratch;
    std::int32_t next = 0;
    bool ordinary = true;
    const auto read = for_each_record(batch, scratch, [&](const RecordView& record) {
        ordinary &= record.offset_delta == next++ && record.timestamp.value >= now.value - 10 &&
                    record.timestamp.value <= now.value + 10;
    });
    return read ? std::optional{ordinary} : std::nullopt;
}

TEST(AppendValidation, records_are_judged_alike_in_haste_and_one_by_one) {
    TopicConfig topic;
    topic.message_timestamp_before_max = topic.message_timestamp_after_max = milliseconds(10);
    RandomStream random = RandomStream::named(1, "records");
    int taken = 0;
    for (int round = 0; round < 20'000; ++round) {
        Bytes batch = batch_of([&](BatchBuilder& builder) {
            for (std::uint64_t i = random.below(6) + 1; i > 0; --i) {
                const Bytes text(random.below(200), std::byte{7});
                const RecordHeader header{"h", BytesView(text)};
                builder.append(
                    {.timestamp = WallTime{now.value + static_cast<std::int64_t>(random.below(3))},
                     .key = random.below(2) == 0 ? std::nullopt : std::optional<BytesView>(text),
                     .value = random.below(9) == 0 ? std::nullopt : std::optional<BytesView>(text),
                     .headers = random.below(5) == 0 ? std::span(&header, 1)
                                                     : std::span<const RecordHeader>{}});
            }
        });
        if (random.below(4) != 0)
            batch =
                forged(batch, batch_header_size + random.below(batch.size() - batch_header_size),
                       static_cast<std::uint8_t>(random.below(256)));
        const auto ordinary = are_ordinary(*BatchView::parse(batch));
        const ErrorCode found = verdict(batch, topic);
        ASSERT_EQ(found == ErrorCode::none, ordinary.value_or(false)) << round;
        taken += found == ErrorCode::none ? 1 : 0;
    }
    EXPECT_GT(taken, 5'000);
}

}  // namespace
}  // namespace brokerscope::core
