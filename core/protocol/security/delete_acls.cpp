#include "core/protocol/security/delete_acls.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DeleteAclsRequest>;
template struct ResponseCodec<DeleteAclsResponse>;

}  // namespace brokerscope::core
