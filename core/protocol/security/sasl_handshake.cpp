#include "core/protocol/security/sasl_handshake.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<SaslHandshakeRequest>;
template struct ResponseCodec<SaslHandshakeResponse>;

}  // namespace brokerscope::core
