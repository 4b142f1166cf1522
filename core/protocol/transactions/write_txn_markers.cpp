#include "core/protocol/transactions/write_txn_markers.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<WriteTxnMarkersRequest>;
template struct ResponseCodec<WriteTxnMarkersResponse>;

}  // namespace brokerscope::core
