#include "core/protocol/groups/sync_group.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<SyncGroupRequest>;
template struct ResponseCodec<SyncGroupResponse>;

}  // namespace brokerscope::core
