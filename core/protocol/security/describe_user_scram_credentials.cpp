#include "core/protocol/security/describe_user_scram_credentials.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeUserScramCredentialsRequest>;
template struct ResponseCodec<DescribeUserScramCredentialsResponse>;

}  // namespace brokerscope::core
