#include "core/protocol/partitions/describe_topic_partitions.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeTopicPartitionsRequest>;
template struct ResponseCodec<DescribeTopicPartitionsResponse>;

}  // namespace brokerscope::core
