#include "core/protocol/admin/alter_partition_reassignments.h"

#include "core/protocol/message_codec.h"

namespace brokerscope::core {

template struct RequestCodec<AlterPartitionReassignmentsRequest>;
template struct ResponseCodec<AlterPartitionReassignmentsResponse>;

}  // namespace brokerscope::core
