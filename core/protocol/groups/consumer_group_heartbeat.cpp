#include "core/protocol/groups/consumer_group_heartbeat.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<ConsumerGroupHeartbeatRequest>;
template struct ResponseCodec<ConsumerGroupHeartbeatResponse>;

}  // namespace brokerscope::core
