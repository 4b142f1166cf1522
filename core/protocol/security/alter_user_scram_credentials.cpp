#include "core/protocol/security/alter_user_scram_credentials.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<AlterUserScramCredentialsRequest>;
template struct ResponseCodec<AlterUserScramCredentialsResponse>;

}  // namespace brokerscope::core
