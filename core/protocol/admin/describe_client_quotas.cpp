#include "core/protocol/admin/describe_client_quotas.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeClientQuotasRequest>;
template struct ResponseCodec<DescribeClientQuotasResponse>;

}  // namespace brokerscope::core
