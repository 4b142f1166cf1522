#include "core/protocol/transactions/list_transactions.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<ListTransactionsRequest>;
template struct ResponseCodec<ListTransactionsResponse>;

}  // namespace brokerscope::core
