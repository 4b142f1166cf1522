#include "core/log/append_validation.h"

#include "core/base/assert.h"
#include "core/record/record.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// At most 292 years: no overflow, and further than any clock of ours goes.
std::int64_t in_ms(Duration span) { return span.ns / 1'000'000; }

std::unexpected<Refusal> refuse(ErrorCode error, std::string_view reason) {
    return std::unexpected(Refusal{error, reason});
}

Refusal refusal_of(const BatchError& error) {
    const std::string_view reason = to_string(error.reason);
    switch (error.reason) {
        case BatchFault::truncated:
        case BatchFault::bad_magic:
        case BatchFault::bad_record:
        case BatchFault::bad_record_count:
        case BatchFault::bad_header: return {ErrorCode::invalid_record, reason};
        case BatchFault::too_large: return {ErrorCode::message_too_large, reason};
        // Kafka's codecs throw exceptions that have no error code.
        case BatchFault::unknown_codec:
        case BatchFault::bad_compression: return {ErrorCode::unknown_server_error, reason};
        case BatchFault::bad_length:
        case BatchFault::bad_crc: break;
    }
    return {ErrorCode::corrupt_message, reason};
}

/// ProduceRequest.validateRecords. Like ByteBufferLogInputStream, it ignores an incomplete batch at
/// the end.
std::expected<BatchView, Refusal> only_batch(BytesView records, std::int16_t version) {
    const auto malformed = [](ErrorCode error, std::string_view reason) {
        return std::unexpected(Refusal{.error = error, .reason = reason, .is_malformed = true});
    };
    constexpr std::size_t magic_at = 16;
    const auto batch = BatchView::parse(records);
    if (!batch) {
        const bool is_unknown_magic =
            batch.error().reason == BatchFault::bad_magic && records[magic_at] > std::byte{2};
        return malformed(
            is_unknown_magic ? ErrorCode::corrupt_message : refusal_of(batch.error()).error,
            to_string(batch.error().reason));
    }
    if (batch->codec() == Codec::zstd && version < 7)
        return malformed(ErrorCode::unsupported_compression_type,
                         "zstd needs version 7 of Produce or later");
    if (BatchView::parse(records.subspan(batch->size())))
        return malformed(ErrorCode::invalid_record,
                         "a partition of a Produce needs exactly one batch");
    return *batch;
}

/// Header fields that a client must set in one way only.
std::expected<void, Refusal> check_header(const BatchView& batch, const AppendRules& rules) {
    if (batch.base_offset() != Offset{0})
        return refuse(ErrorCode::invalid_record, "the base offset of a sent batch must be 0");
    if (std::cmp_greater(batch.size(), rules.topic.max_message_bytes))
        return refuse(ErrorCode::message_too_large, "the batch is larger than max.message.bytes");
    if (const auto sound = batch.check(); !sound) return std::unexpected(refusal_of(sound.error()));
    if (batch.record_count() <= 0)
        return refuse(ErrorCode::invalid_record, "the batch holds no record");
    if (batch.last_offset_delta() != batch.record_count() - 1)
        return refuse(ErrorCode::invalid_record, "the offsets do not match the record count");
    if (batch.is_control())
        return refuse(ErrorCode::invalid_record, "clients may not write control batches");
    if (batch.is_idempotent() &&
        (batch.base_sequence() < Sequence{0} || batch.producer_epoch() < ProducerEpoch{0}))
        return refuse(ErrorCode::invalid_record, "a producer id without a sequence or an epoch");
    return {};
}

}  // namespace

std::expected<ValidatedBatch, Refusal> validate_client_append(BytesView records,
                                                              const AppendRules& rules,
                                                              Bytes& scratch) {
    const auto parsed = only_batch(records, rules.produce_version);
    if (!parsed) return std::unexpected(parsed.error());
    ASSERT(rules.now.value >= 0, "wall clocks count from 1970");
    if (const auto sound = check_header(*parsed, rules); !sound)
        return std::unexpected(sound.error());

    auto reader = RecordReader::open(*parsed, scratch);
    if (!reader) return std::unexpected(refusal_of(reader.error()));
    const WallTime earliest{rules.now.value - in_ms(rules.topic.message_timestamp_before_max)};
    const WallTime latest{rules.now.value + in_ms(rules.topic.message_timestamp_after_max)};
    RecordView record;
    const PassedRecords passed = reader->pass_ordinary(
        {.earliest = earliest, .latest = latest, .have_keys = rules.topic.compacted});
    WallTime latest_sent = passed.latest;
    // LogValidator reports every invalid record, and an invalid timestamp decides the error code.
    const bool checks_time = rules.topic.message_timestamp_type == TimestampType::create_time;
    Refusal invalid{ErrorCode::invalid_record, "one or more records are invalid"};
    for (std::int32_t expected_delta = passed.count;; ++expected_delta) {
        const auto found = reader->next(record);
        if (!found) return std::unexpected(refusal_of(found.error()));
        if (!*found) break;
        if (record.offset_delta != expected_delta)
            return refuse(ErrorCode::invalid_record, "the records' offsets are not consecutive");
        if (rules.topic.compacted && !record.key) {
            invalid.records.push_back({expected_delta, "a compacted topic needs keys"});
        } else if (checks_time && record.timestamp != WallTime{-1} &&
                   (record.timestamp < earliest || record.timestamp > latest)) {
            invalid.error = ErrorCode::invalid_timestamp;
            invalid.records.push_back({expected_delta, "the timestamp is out of bounds"});
        }
        latest_sent = std::max(latest_sent, record.timestamp);
    }
    if (!invalid.records.empty()) return std::unexpected(std::move(invalid));
    return ValidatedBatch{*parsed, reader->records(), latest_sent};
}

}  // namespace brokerscope::core
