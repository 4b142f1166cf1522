#include "core/record/control.h"

#include "core/record/builder.h"

namespace brokerscope::core {

std::optional<ControlType> control_type(std::optional<BytesView> key) {
    if (!key || key->size() < 4) return std::nullopt;
    const auto version = load_big_endian<std::int16_t>(key->data());
    const auto type = load_big_endian<std::int16_t>(key->data() + 2);
    if (version != 0 || type < 0 || type > static_cast<std::int16_t>(ControlType::kraft_voters))
        return std::nullopt;
    return static_cast<ControlType>(type);
}

std::array<std::byte, 4> control_key(ControlType type) {
    std::array<std::byte, 4> key{};
    store_big_endian(key.data() + 2, static_cast<std::int16_t>(type));
    return key;
}

Bytes control_batch(ControlType type, BytesView value, WallTime timestamp) {
    const auto key = control_key(type);
    BatchBuilder builder{{.control = true}};
    builder.append({.timestamp = timestamp, .key = BytesView{key}, .value = value});
    return builder.finish();
}

Bytes marker_batch(const TxnMarker& marker, WallTime timestamp) {
    const auto key = control_key(marker.commit ? ControlType::commit : ControlType::abort);
    std::array<std::byte, 6> value{};
    store_big_endian(value.data() + 2, marker.coordinator_epoch);
    BatchBuilder builder{{.transactional = true, .control = true}};
    builder.set_producer(marker.producer_id, marker.producer_epoch, no_sequence);
    builder.append({.timestamp = timestamp, .key = BytesView{key}, .value = BytesView{value}});
    return builder.finish();
}

std::optional<TxnMarker> read_marker(const BatchView& batch) {
    if (!batch.is_control() || !batch.is_transactional()) return std::nullopt;
    std::optional<TxnMarker> marker;
    Bytes scratch;
    (void)for_each_record(batch, scratch, [&](const RecordView& record) {
        const auto type = control_type(record.key);
        const bool is_marker = type == ControlType::commit || type == ControlType::abort;
        if (!is_marker || !record.value || record.value->size() < 6) return;
        marker = {batch.producer_id(), batch.producer_epoch(), type == ControlType::commit,
                  load_big_endian<std::int32_t>(record.value->data() + 2)};
    });
    return marker;
}

}  // namespace brokerscope::core
