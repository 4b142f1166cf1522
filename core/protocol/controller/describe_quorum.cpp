#include "core/protocol/controller/describe_quorum.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeQuorumRequest>;
template struct ResponseCodec<DescribeQuorumResponse>;

}  // namespace brokerscope::core
