#include "core/protocol/admin/create_partitions.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<CreatePartitionsRequest>;
template struct ResponseCodec<CreatePartitionsResponse>;

}  // namespace brokerscope::core
