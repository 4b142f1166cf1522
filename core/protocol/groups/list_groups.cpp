#include "core/protocol/groups/list_groups.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<ListGroupsRequest>;
template struct ResponseCodec<ListGroupsResponse>;

}  // namespace brokerscope::core
