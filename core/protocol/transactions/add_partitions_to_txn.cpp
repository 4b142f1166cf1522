#include "core/protocol/transactions/add_partitions_to_txn.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<AddPartitionsToTxnRequest>;
template struct ResponseCodec<AddPartitionsToTxnResponse>;

}  // namespace brokerscope::core
