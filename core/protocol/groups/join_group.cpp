#include "core/protocol/groups/join_group.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<JoinGroupRequest>;
template struct ResponseCodec<JoinGroupResponse>;

}  // namespace brokerscope::core
