#include "core/protocol/controller/begin_quorum_epoch.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<BeginQuorumEpochRequest>;
template struct ResponseCodec<BeginQuorumEpochResponse>;

}  // namespace brokerscope::core
