#include "core/protocol/groups/offset_commit.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<OffsetCommitRequest>;
template struct ResponseCodec<OffsetCommitResponse>;

}  // namespace brokerscope::core
