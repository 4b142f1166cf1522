#include "core/protocol/security/create_acls.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<CreateAclsRequest>;
template struct ResponseCodec<CreateAclsResponse>;

}  // namespace brokerscope::core
