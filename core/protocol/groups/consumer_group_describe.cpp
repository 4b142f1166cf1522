#include "core/protocol/groups/consumer_group_describe.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<ConsumerGroupDescribeRequest>;
template struct ResponseCodec<ConsumerGroupDescribeResponse>;

}  // namespace brokerscope::core
