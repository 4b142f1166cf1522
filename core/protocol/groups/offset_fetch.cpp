#include "core/protocol/groups/offset_fetch.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<OffsetFetchRequest>;
template struct ResponseCodec<OffsetFetchResponse>;

}  // namespace brokerscope::core
