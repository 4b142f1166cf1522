#include "core/protocol/admin/list_partition_reassignments.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<ListPartitionReassignmentsRequest>;
template struct ResponseCodec<ListPartitionReassignmentsResponse>;

}  // namespace brokerscope::core
