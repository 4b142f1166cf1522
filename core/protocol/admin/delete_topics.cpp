#include "core/protocol/admin/delete_topics.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DeleteTopicsRequest>;
template struct ResponseCodec<DeleteTopicsResponse>;

}  // namespace brokerscope::core
