#pragma once
// Partitions grouped by topic, as the messages about transactions list them.

#include "core/base/error_code.h"
#include "core/base/types.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::core {

struct NamedPartitions {
    std::string name;
    std::vector<std::int32_t> partitions;

    bool operator==(const NamedPartitions&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.name);
        codec.field(self.partitions);
    }
};

struct PartitionError {
    std::int32_t partition_index = 0;
    ErrorCode error_code = ErrorCode::none;

    bool operator==(const PartitionError&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.partition_index);
        codec.field(self.error_code);
    }
};

struct TopicErrors {
    std::string name;
    std::vector<PartitionError> partitions;

    bool operator==(const TopicErrors&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.name);
        codec.field(self.partitions);
    }
};

using PartitionSet = std::set<TopicPartition>;
using PartitionErrors = std::map<TopicPartition, ErrorCode>;

std::vector<NamedPartitions> group_by_topic(const PartitionSet& partitions);
std::vector<TopicErrors> group_by_topic(const PartitionErrors& errors);
PartitionSet by_partition(const std::vector<NamedPartitions>& topics);
PartitionErrors by_partition(const std::vector<TopicErrors>& topics);

}  // namespace brokerscope::core
