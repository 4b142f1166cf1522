#include "core/protocol/groups/describe_groups.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeGroupsRequest>;
template struct ResponseCodec<DescribeGroupsResponse>;

}  // namespace brokerscope::core
