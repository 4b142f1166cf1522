#include "core/protocol/admin/alter_configs.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<AlterConfigsRequest>;
template struct ResponseCodec<AlterConfigsResponse>;

}  // namespace brokerscope::core
