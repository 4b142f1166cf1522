#include "core/protocol/transactions/describe_transactions.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeTransactionsRequest>;
template struct ResponseCodec<DescribeTransactionsResponse>;

}  // namespace brokerscope::core
