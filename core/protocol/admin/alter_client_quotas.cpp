#include "core/protocol/admin/alter_client_quotas.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<AlterClientQuotasRequest>;
template struct ResponseCodec<AlterClientQuotasResponse>;

}  // namespace brokerscope::core
