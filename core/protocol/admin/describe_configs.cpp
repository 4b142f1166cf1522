#include "core/protocol/admin/describe_configs.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeConfigsRequest>;
template struct ResponseCodec<DescribeConfigsResponse>;

}  // namespace brokerscope::core
