#include "core/protocol/admin/list_config_resources.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<ListConfigResourcesRequest>;
template struct ResponseCodec<ListConfigResourcesResponse>;

}  // namespace brokerscope::core
