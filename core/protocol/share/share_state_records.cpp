#include "core/protocol/share/share_state_records.h"

#include "core/protocol/prefixed_fields.h"

namespace brokerscope::core {

namespace {

constexpr std::int16_t share_snapshot_type = 0;
constexpr std::int16_t share_update_type = 1;

/// Returns the type of a key or the version of a value, or -1 if the bytes are damaged.
std::int16_t decode_share_fields(BytesView view, std::int16_t version, bool flexible,
                                 auto& fields) {
    const SharedBytes bytes{Bytes{view.begin(), view.end()}};
    Decoder decoder{bytes, 0, version, flexible};
    const auto prefix = decoder.integer<std::int16_t>();
    decoder.structure(fields);
    decoder.finish();
    return decoder.error() ? std::int16_t{-1} : prefix;
}

}  // namespace

std::string coordinator_key(const ShareKey& key) {
    return key.group_id + ':' + to_string(key.topic_id) + ':' + std::to_string(key.partition);
}

Bytes encode_share_key(const ShareStateRecord& record) {
    const bool is_update = record.value && !record.value->is_snapshot;
    return encode_prefixed(is_update ? share_update_type : share_snapshot_type, 0, false,
                           record.key);
}

Bytes encode_share_value(const ShareStateValue& value) {
    return encode_prefixed(0, value.version(), true, value);
}

std::optional<ShareStateRecord> decode_share_record(BytesView key, std::optional<BytesView> value) {
    ShareStateRecord record;
    const std::int16_t type = decode_share_fields(key, 0, false, record.key);
    if (type != share_snapshot_type && type != share_update_type) return std::nullopt;
    if (!value) return record;
    ShareStateValue& fields = record.value.emplace();
    fields.is_snapshot = type == share_snapshot_type;
    if (decode_share_fields(*value, fields.version(), true, fields) != 0) return std::nullopt;
    return record;
}

}  // namespace brokerscope::core
