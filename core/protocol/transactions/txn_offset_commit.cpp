#include "core/protocol/transactions/txn_offset_commit.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<TxnOffsetCommitRequest>;
template struct ResponseCodec<TxnOffsetCommitResponse>;

}  // namespace brokerscope::core
