#include "core/protocol/topic_partitions.h"

namespace brokerscope::core {

std::vector<NamedPartitions> group_by_topic(const PartitionSet& partitions) {
    std::vector<NamedPartitions> topics;
    for (const TopicPartition& partition : partitions) {
        if (topics.empty() || topics.back().name != partition.topic)
            topics.push_back({partition.topic, {}});
        topics.back().partitions.push_back(partition.partition);
    }
    return topics;
}

std::vector<TopicErrors> group_by_topic(const PartitionErrors& errors) {
    std::vector<TopicErrors> topics;
    for (const auto& [partition, error] : errors) {
        if (topics.empty() || topics.back().name != partition.topic)
            topics.push_back({partition.topic, {}});
        topics.back().partitions.push_back({partition.partition, error});
    }
    return topics;
}

PartitionSet by_partition(const std::vector<NamedPartitions>& topics) {
    PartitionSet partitions;
    for (const NamedPartitions& topic : topics)
        for (const std::int32_t index : topic.partitions) partitions.insert({topic.name, index});
    return partitions;
}

PartitionErrors by_partition(const std::vector<TopicErrors>& topics) {
    PartitionErrors errors;
    for (const TopicErrors& topic : topics)
        for (const PartitionError& partition : topic.partitions)
            errors[{topic.name, partition.partition_index}] = partition.error_code;
    return errors;
}

}  // namespace brokerscope::core
