#include "core/protocol/transactions/end_txn.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<EndTxnRequest>;
template struct ResponseCodec<EndTxnResponse>;

}  // namespace brokerscope::core
