#pragma once
// Partitions grouped by topic, as the messages about transactions list them.

#include "core/base/error_code.h"
#include "core/base/types.h"
#include "core/protocol/codec.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::core {

struct NamedPartitions {
    WIRE_FIELDS(NamedPartitions,
        (std::string, name)
        (std::vector<std::int32_t>, partitions)
    )
};

struct PartitionError {
    WIRE_FIELDS(PartitionError,
        (std::int32_t, partition_index, FROM_REQUEST(partition_index))
        (ErrorCode, error_code)
    )
};

struct TopicErrors {
    WIRE_FIELDS(TopicErrors,
        (std::string, name, FROM_REQUEST(name))
        (std::vector<PartitionError>, partitions, FROM_REQUEST(partitions))
    )
};

using PartitionSet = std::set<TopicPartition>;
using PartitionErrors = std::map<TopicPartition, ErrorCode>;

std::vector<NamedPartitions> group_by_topic(const PartitionSet& partitions);
std::vector<TopicErrors> group_by_topic(const PartitionErrors& errors);
PartitionSet by_partition(const std::vector<NamedPartitions>& topics);
PartitionErrors by_partition(const std::vector<TopicErrors>& topics);

}  // namespace brokerscope::core
