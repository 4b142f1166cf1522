#include "core/record/record.h"

#include "core/base/varint.h"
#include "core/record/compression.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

/// Reads varints and counted bytes; after anything that does not fit, `ok` stays false. Most
/// numbers of a record take one byte or two.
class Cursor {
public:
    explicit Cursor(BytesView bytes) : at_(bytes.data()), end_(at_ + bytes.size()) {}

    bool ok() const { return ok_; }
    BytesView rest() const { return {at_, end_}; }

    std::int32_t varint() {
        if (end_ - at_ >= 2) {
            const auto first = std::to_integer<std::uint32_t>(at_[0]);
            const auto second = std::to_integer<std::uint32_t>(at_[1]);
            if (first < 0x80) {
                ++at_;
                return unzigzag(first);
            }
            if (second < 0x80) {
                at_ += 2;
                return unzigzag((first & 0x7f) | second << 7);
            }
        }
        return take_number(load_varint(rest()));
    }
    std::int64_t varlong() { return take_number(load_varlong(rest())); }
    BytesView bytes(std::int32_t count) {
        if (count < 0 || count > end_ - at_) {
            ok_ = false;
            return {};
        }
        const BytesView taken{at_, static_cast<std::size_t>(count)};
        at_ += count;
        return taken;
    }
    /// A length and so many bytes; -1 is null.
    std::optional<BytesView> nullable_bytes() {
        const std::int32_t length = varint();
        if (length == -1) return std::nullopt;
        return bytes(length);
    }

private:
    template <class Int>
    Int take_number(Varint<Int> number) {
        if (!number) {
            ok_ = false;
            return 0;
        }
        at_ += number.size;
        return number.value;
    }

    const std::byte* at_;
    const std::byte* end_;
    bool ok_ = true;
};

/// A number of one byte or two; false: it is longer. Pre: two bytes can be read.
inline bool take_short(const std::byte*& at, std::int32_t& number) {
    const auto first = std::to_integer<std::uint32_t>(at[0]);
    if (first < 0x80) {
        ++at;
        number = unzigzag(first);
        return true;
    }
    const auto second = std::to_integer<std::uint32_t>(at[1]);
    at += 2;
    number = unzigzag((first & 0x7f) | second << 7);
    return second < 0x80;
}

/// Passes over a length and so many bytes, or null; false: they reach beyond `end`, or the length
/// is no short number. Returns in `is_null` which of them it was.
inline bool pass_bytes(const std::byte*& at, const std::byte* end, bool& is_null) {
    std::int32_t length = 0;
    if (!take_short(at, length) || length < -1 || length > end - at) return false;
    is_null = length < 0;
    if (!is_null) at += length;
    return true;
}

}  // namespace

RecordHeader RecordHeaders::take_header(BytesView& rest) {
    Cursor cursor{rest};
    const std::int32_t key_length = cursor.varint();
    const BytesView key = cursor.bytes(key_length);
    const auto value = cursor.nullable_bytes();
    ASSERT(cursor.ok(), "headers were checked when their record was read");
    rest = cursor.rest();
    return {as_text(key), value};
}

std::expected<RecordReader, BatchError> RecordReader::open(const BatchView& batch, Bytes& scratch) {
    const BytesView stored = batch.stored_records();
    if (batch.codec() == Codec::none) return RecordReader{batch, stored};
    const auto done = decompress(batch.codec(), stored, decompressed_size_max, scratch);
    if (done) return RecordReader{batch, scratch};
    const bool large = done.error() == CompressionFault::too_large;
    return std::unexpected(
        BatchError{large ? BatchFault::too_large : BatchFault::bad_compression, batch_header_size});
}

BatchError RecordReader::error(BatchFault reason) const {
    return {reason, batch_header_size + (is_compressed_ ? 0 : position_)};
}

RecordReader::RecordReader(const BatchView& batch, BytesView records)
    : records_(records),
      base_offset_(batch.base_offset()),
      last_delta_(batch.last_offset_delta()),
      left_(batch.record_count()),
      is_compressed_(batch.codec() != Codec::none),
      time_origin_(batch.base_timestamp().value) {
    if (batch.timestamp_type() == TimestampType::log_append_time)
        append_time_ = batch.max_timestamp();
}

std::expected<bool, BatchError> RecordReader::next(RecordView& record) {
    if (left_ == 0) {
        if (position_ != records_.size())
            return std::unexpected(error(BatchFault::bad_record_count));
        return false;
    }
    if (position_ == records_.size()) return std::unexpected(error(BatchFault::bad_record_count));

    Cursor outer{records_.subspan(position_)};
    const std::int32_t length = outer.varint();
    Cursor body{outer.bytes(length)};
    if (!outer.ok()) return std::unexpected(error(BatchFault::bad_record));

    body.bytes(1);  // the record's own attributes: none are defined
    const std::int64_t timestamp_delta = body.varlong();
    record.offset_delta = body.varint();
    record.key = body.nullable_bytes();
    record.value = body.nullable_bytes();
    const std::int32_t header_count = body.varint();
    record.headers = RecordHeaders{body.rest(), header_count};
    // Each header takes up at least two bytes: the count cannot make us loop for long.
    for (std::int32_t i = 0; i < header_count && body.ok(); ++i) {
        body.bytes(body.varint());
        body.nullable_bytes();
    }
    const bool offset_fits = record.offset_delta >= 0 && record.offset_delta <= last_delta_;
    if (!body.ok() || header_count < 0 || !body.rest().empty() || !offset_fits)
        return std::unexpected(error(BatchFault::bad_record));

    record.offset = base_offset_ + record.offset_delta;
    // Unsigned, because a hostile delta may wrap, as it does in Java.
    record.timestamp = append_time_.value_or(WallTime{static_cast<std::int64_t>(
        static_cast<std::uint64_t>(time_origin_) + static_cast<std::uint64_t>(timestamp_delta))});
    position_ = records_.size() - outer.rest().size();
    --left_;
    return true;
}

PassedRecords RecordReader::pass_ordinary(const OrdinaryRecords& ordinary) {
    ASSERT(position_ == 0);
    const WallTime origin{time_origin_};
    if (append_time_ || origin < ordinary.earliest || origin > ordinary.latest) return {};
    const std::int64_t earliest = ordinary.earliest.value - time_origin_;
    const std::int64_t latest = ordinary.latest.value - time_origin_;
    constexpr std::int32_t shortest = 7;  // what is read of a record before its key
    const std::byte* const begin = records_.data();
    const std::byte* const end = begin + records_.size();
    const std::byte* passed = begin;
    std::int32_t count = 0;
    std::int32_t latest_passed = INT32_MIN;
    for (; count < left_ && end - passed >= 2; ++count) {
        const std::byte* at = passed;
        std::int32_t length = 0, time = 0, offset = 0;
        // Of the last one nothing behind its end could be read: it is left to `next`.
        if (!take_short(at, length) || length < shortest || length > end - at - 2) break;
        const std::byte* const next = at + length;
        ++at;  // its attributes
        if (!take_short(at, time) || !take_short(at, offset)) break;
        if (offset != count || time < earliest || time > latest) break;
        bool has_no_key = false, has_no_value = false;
        if (!pass_bytes(at, next, has_no_key) || !pass_bytes(at, next, has_no_value)) break;
        if (has_no_key ? ordinary.have_keys : ordinary.have_no_keys) break;
        if (at + 1 != next || *at != std::byte{0}) break;
        passed = next;
        latest_passed = std::max(latest_passed, time);
    }
    position_ = static_cast<std::size_t>(passed - begin);
    left_ -= count;
    if (count == 0) return {};
    return {.count = count, .latest = WallTime{time_origin_ + latest_passed}};
}

std::expected<std::optional<RecordView>, BatchError> RecordReader::next() {
    RecordView record;
    const auto found = next(record);
    if (!found) return std::unexpected(found.error());
    if (!*found) return std::nullopt;
    return record;
}

}  // namespace brokerscope::core
