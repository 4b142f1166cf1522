#include "core/protocol/controller/end_quorum_epoch.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<EndQuorumEpochRequest>;
template struct ResponseCodec<EndQuorumEpochResponse>;

}  // namespace brokerscope::core
