#include "core/protocol/controller/assign_replicas_to_dirs.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<AssignReplicasToDirsRequest>;
template struct ResponseCodec<AssignReplicasToDirsResponse>;

}  // namespace brokerscope::core
