#include "core/protocol/admin/describe_log_dirs.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeLogDirsRequest>;
template struct ResponseCodec<DescribeLogDirsResponse>;

}  // namespace brokerscope::core
