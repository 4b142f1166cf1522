#include "core/protocol/partitions/delete_records.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<DeleteRecordsRequest>;
template struct ResponseCodec<DeleteRecordsResponse>;

}  // namespace brokerscope::core
