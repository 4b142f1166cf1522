#include "core/protocol/security/sasl_authenticate.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<SaslAuthenticateRequest>;
template struct ResponseCodec<SaslAuthenticateResponse>;

}  // namespace brokerscope::core
