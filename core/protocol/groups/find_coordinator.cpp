#include "core/protocol/groups/find_coordinator.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<FindCoordinatorRequest>;
template struct ResponseCodec<FindCoordinatorResponse>;

}  // namespace brokerscope::core
