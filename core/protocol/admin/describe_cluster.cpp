#include "core/protocol/admin/describe_cluster.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeClusterRequest>;
template struct ResponseCodec<DescribeClusterResponse>;

}  // namespace brokerscope::core
