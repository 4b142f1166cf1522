#pragma once
// The form of a coordinator's keys and values. Internal to core/protocol.

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

/// Two bytes that say how to read the rest, and the rest.
template <class Fields>
Bytes encode_prefixed(std::int16_t prefix, std::int16_t version, bool flexible,
                      const Fields& fields) {
    return protocol_detail::encode_exactly([&]<class Sink>(Sink& sink) {
        sink.integer(prefix);
        Encoder<Sink>{sink, version, flexible}.structure(fields);
    });
}

}  // namespace brokerscope::core
