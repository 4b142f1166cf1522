#include "core/protocol/groups/heartbeat.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<HeartbeatRequest>;
template struct ResponseCodec<HeartbeatResponse>;

}  // namespace brokerscope::core
