#include "core/protocol/controller/fetch_snapshot.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<FetchSnapshotRequest>;
template struct ResponseCodec<FetchSnapshotResponse>;

}  // namespace brokerscope::core
