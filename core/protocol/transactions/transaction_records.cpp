#include "core/protocol/transactions/transaction_records.h"

#include "core/protocol/decoder.h"
#include "core/protocol/message_codec.h"

namespace brokerscope::core {

namespace {

struct TransactionLogKey {
    WIRE_FIELDS(TransactionLogKey,
        (std::string, transactional_id)
    )
};

template <class Fields>
Bytes encode_versioned(const Fields& fields, std::int16_t version) {
    return protocol_detail::encode_exactly([&]<class Sink>(Sink& sink) {
        sink.integer(version);
        Encoder<Sink>{sink, version, version > 0}.structure(fields);
    });
}

template <class Fields>
std::optional<Fields> decode_versioned(BytesView view, std::int16_t version_max) {
    if (view.size() < sizeof version_max) return std::nullopt;
    const auto version = load_big_endian<std::int16_t>(view.data());
    if (version < 0 || version > version_max) return std::nullopt;
    const SharedBytes bytes(Bytes(view.begin(), view.end()));
    Decoder decoder{bytes, sizeof version, version, version > 0};
    Fields fields;
    decoder.structure(fields);
    decoder.finish();
    if (decoder.error()) return std::nullopt;
    return fields;
}

}  // namespace

Bytes encode_transaction_key(const std::string& transactional_id) {
    return encode_versioned(TransactionLogKey{transactional_id}, 0);
}

Bytes encode_transaction_value(const TransactionLogValue& value, std::int16_t version) {
    return encode_versioned(value, version);
}

std::optional<std::string> decode_transaction_key(BytesView bytes) {
    const auto key = decode_versioned<TransactionLogKey>(bytes, 0);
    return key ? std::optional(key->transactional_id) : std::nullopt;
}

std::optional<TransactionLogValue> decode_transaction_value(BytesView bytes) {
    return decode_versioned<TransactionLogValue>(bytes, 1);
}

}  // namespace brokerscope::core
