#include "core/protocol/share/share_state.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<InitializeShareGroupStateRequest>;
template struct ResponseCodec<InitializeShareGroupStateResponse>;
template struct RequestCodec<ReadShareGroupStateRequest>;
template struct ResponseCodec<ReadShareGroupStateResponse>;
template struct RequestCodec<WriteShareGroupStateRequest>;
template struct ResponseCodec<WriteShareGroupStateResponse>;
template struct RequestCodec<DeleteShareGroupStateRequest>;
template struct ResponseCodec<DeleteShareGroupStateResponse>;
template struct RequestCodec<ReadShareGroupStateSummaryRequest>;
template struct ResponseCodec<ReadShareGroupStateSummaryResponse>;

}  // namespace brokerscope::core
