#include "core/protocol/share/share_fetch.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<ShareFetchRequest>;
template struct ResponseCodec<ShareFetchResponse>;
template struct RequestCodec<ShareAcknowledgeRequest>;
template struct ResponseCodec<ShareAcknowledgeResponse>;

}  // namespace brokerscope::core
