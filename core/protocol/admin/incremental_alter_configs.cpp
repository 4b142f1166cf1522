#include "core/protocol/admin/incremental_alter_configs.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<IncrementalAlterConfigsRequest>;
template struct ResponseCodec<IncrementalAlterConfigsResponse>;

}  // namespace brokerscope::core
