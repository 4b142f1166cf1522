#include "core/protocol/groups/leave_group.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<LeaveGroupRequest>;
template struct ResponseCodec<LeaveGroupResponse>;

}  // namespace brokerscope::core
