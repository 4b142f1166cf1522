#include "core/protocol/groups/group_records.h"

#include "core/protocol/decoder.h"
#include "core/protocol/message_codec.h"
#include "core/protocol/prefixed_fields.h"

#include <array>
#include <utility>

namespace brokerscope::core {

namespace {

static_assert(std::variant_size_v<GroupRecordKey> == std::variant_size_v<GroupRecordValue>);

constexpr std::array<std::string_view, std::variant_size_v<GroupRecordKey>> key_names{
    "OffsetCommit",
    "GroupMetadata",
    "ConsumerGroupMetadata",
    "ConsumerGroupPartitionMetadata",
    "ConsumerGroupMemberMetadata",
    "ConsumerGroupTargetAssignmentMetadata",
    "ConsumerGroupTargetAssignmentMember",
    "ConsumerGroupCurrentMemberAssignment",
    "ConsumerGroupRegularExpression",
    "ShareGroupMemberMetadata",
    "ShareGroupMetadata",
    "ShareGroupTargetAssignmentMetadata",
    "ShareGroupTargetAssignmentMember",
    "ShareGroupCurrentMemberAssignment",
    "ShareGroupStatePartitionMetadata"};

std::int16_t version_written(const OffsetCommitValue& value) {
    return value.expire_timestamp == -1 ? 3 : 1;
}
std::int16_t version_written(const GroupMetadataValue&) { return 3; }
template <class Value>
std::int16_t version_written(const Value&) {
    return Value::version_max;
}

/// Calls `visit(std::integral_constant)` for the alternative that `is_wanted`, or not at all.
template <class Variant, std::size_t index = 0>
void visit_type(std::int16_t record_type, const auto& visit) {
    if constexpr (index < std::variant_size_v<Variant>) {
        if (std::variant_alternative_t<index, Variant>::record_type == record_type)
            visit(std::integral_constant<std::size_t, index>{});
        else
            visit_type<Variant, index + 1>(record_type, visit);
    }
}

template <class Value>
std::expected<GroupRecordValue, DecodeError> decode_value_as(const SharedBytes& bytes) {
    Decoder head{bytes, 0, 0, false};
    const auto version = head.integer<std::int16_t>();
    if (head.error()) return std::unexpected(*head.error());
    if (version < 0 || version > Value::version_max)
        return std::unexpected(DecodeError{DecodeFault::unsupported_version, 0});
    Decoder decoder{bytes, head.position(), version, version >= Value::first_flexible};
    Value value;
    decoder.structure(value);
    decoder.finish();
    if (decoder.error()) return std::unexpected(*decoder.error());
    return value;
}

}  // namespace

std::string_view name_of(const GroupRecordKey& key) { return key_names[key.index()]; }

Bytes encode_group_key(const GroupRecordKey& key) {
    return std::visit(
        []<class Key>(const Key& fields) {
            return encode_prefixed(Key::record_type, 0, false, fields);
        },
        key);
}

Bytes encode_group_value(const GroupRecordValue& value) {
    return std::visit(
        []<class Value>(const Value& fields) {
            const std::int16_t version = version_written(fields);
            return encode_prefixed(version, version, version >= Value::first_flexible, fields);
        },
        value);
}

std::expected<GroupRecordKey, DecodeError> decode_group_key(BytesView key) {
    const SharedBytes bytes{Bytes{key.begin(), key.end()}};
    Decoder decoder{bytes, 0, 0, false};
    const auto record_type = decoder.integer<std::int16_t>();
    if (decoder.error()) return std::unexpected(*decoder.error());
    std::optional<GroupRecordKey> read;
    visit_type<GroupRecordKey>(record_type,
                               [&]<std::size_t index>(std::integral_constant<std::size_t, index>) {
                                   std::variant_alternative_t<index, GroupRecordKey> fields;
                                   decoder.structure(fields);
                                   read = std::move(fields);
                               });
    if (!read) return std::unexpected(DecodeError{DecodeFault::unknown_api, 0});
    decoder.finish();
    if (decoder.error()) return std::unexpected(*decoder.error());
    return std::move(*read);
}

std::expected<GroupRecordValue, DecodeError> decode_group_value(const GroupRecordKey& key,
                                                                BytesView value) {
    // What a value keeps as bytes are slices of this copy.
    const SharedBytes bytes{Bytes{value.begin(), value.end()}};
    std::expected<GroupRecordValue, DecodeError> read;
    const auto record_type = std::visit([](const auto& fields) { return fields.record_type; }, key);
    visit_type<GroupRecordKey>(
        record_type, [&]<std::size_t index>(std::integral_constant<std::size_t, index>) {
            read = decode_value_as<std::variant_alternative_t<index, GroupRecordValue>>(bytes);
        });
    return read;
}

}  // namespace brokerscope::core
