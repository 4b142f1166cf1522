#include "core/protocol/share/share_group.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<ShareGroupHeartbeatRequest>;
template struct ResponseCodec<ShareGroupHeartbeatResponse>;
template struct RequestCodec<ShareGroupDescribeRequest>;
template struct ResponseCodec<ShareGroupDescribeResponse>;

}  // namespace brokerscope::core
