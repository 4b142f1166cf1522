#include "core/protocol/transactions/add_offsets_to_txn.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<AddOffsetsToTxnRequest>;
template struct ResponseCodec<AddOffsetsToTxnResponse>;

}  // namespace brokerscope::core
