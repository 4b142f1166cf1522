#include "core/protocol/share/share_offsets.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DescribeShareGroupOffsetsRequest>;
template struct ResponseCodec<DescribeShareGroupOffsetsResponse>;
template struct RequestCodec<AlterShareGroupOffsetsRequest>;
template struct ResponseCodec<AlterShareGroupOffsetsResponse>;
template struct RequestCodec<DeleteShareGroupOffsetsRequest>;
template struct ResponseCodec<DeleteShareGroupOffsetsResponse>;

}  // namespace brokerscope::core
