#include "core/protocol/controller/vote.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<VoteRequest>;
template struct ResponseCodec<VoteResponse>;

}  // namespace brokerscope::core
