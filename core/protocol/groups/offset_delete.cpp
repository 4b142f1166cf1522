#include "core/protocol/groups/offset_delete.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<OffsetDeleteRequest>;
template struct ResponseCodec<OffsetDeleteResponse>;

}  // namespace brokerscope::core
