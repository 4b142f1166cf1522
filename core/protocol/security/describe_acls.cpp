#include "core/protocol/security/describe_acls.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeAclsRequest>;
template struct ResponseCodec<DescribeAclsResponse>;

}  // namespace brokerscope::core
