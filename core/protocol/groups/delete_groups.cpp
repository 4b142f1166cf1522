#include "core/protocol/groups/delete_groups.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DeleteGroupsRequest>;
template struct ResponseCodec<DeleteGroupsResponse>;

}  // namespace brokerscope::core
