#include "core/protocol/transactions/describe_producers.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeProducersRequest>;
template struct ResponseCodec<DescribeProducersResponse>;

}  // namespace brokerscope::core
