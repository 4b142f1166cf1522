// Log directories as the controller sees them: which replicas lie where, and what becomes of them
// when a directory fails (KIP-858, ReplicationControlManager.java).

#include "core/controller/replication_control.h"
#include "core/metadata/record_values.h"

#include <algorithm>

namespace brokerscope::core {

void ReplicationControl::on_directories_offline(BrokerId broker,
                                                const std::vector<Uuid>& directories,
                                                MetadataRecords& records) const {
    const BrokerRegistration* const known = image_.find_broker(broker);
    ASSERT(known != nullptr);
    const auto has_failed = [&](const Uuid& directory) {
        return std::ranges::find(directories, directory) != directories.end();
    };
    std::vector<Uuid> online = known->log_dirs;
    if (std::erase_if(online, has_failed) == 0) return;
    change_partitions(
        {.removed = broker},
        [&](const PartitionRegistration& partition) {
            return contains(partition.replicas, broker) && has_failed(partition.directory(broker));
        },
        records);
    BrokerRegistrationChangeRecord fewer;
    fewer.broker_id = broker.value;
    fewer.broker_epoch = known->epoch.value;
    fewer.log_dirs = std::move(online);
    records.emplace_back(std::move(fewer));
}

AssignReplicasToDirsResponse ReplicationControl::assign_directories(
    const AssignReplicasToDirsRequest& request, MetadataRecords& records) const {
    AssignReplicasToDirsResponse response;
    const BrokerId broker{request.broker_id};
    for (const auto& directory : request.directories) {
        auto& told = response.directories.emplace_back();
        told.id = directory.id;
        for (const auto& topic : directory.topics) {
            auto& answered = told.topics.emplace_back();
            answered.topic_id = topic.topic_id;
            for (const auto& partition : topic.partitions)
                answered.partitions.push_back(
                    {partition.partition_index,
                     assign_directory(broker, {topic.topic_id, partition.partition_index},
                                      directory.id, records)});
        }
    }
    return response;
}

ErrorCode ReplicationControl::assign_directory(BrokerId broker, const TopicIdPartition& replica,
                                               const Uuid& directory,
                                               MetadataRecords& records) const {
    if (image_.find_topic(replica.topic_id) == nullptr) return ErrorCode::unknown_topic_id;
    const PartitionRegistration* const known = image_.find_partition(replica);
    if (known == nullptr) return ErrorCode::unknown_topic_or_partition;
    const auto place = std::ranges::find(known->replicas, broker);
    if (place == known->replicas.end()) return ErrorCode::not_leader_or_follower;
    if (known->directory(broker) == directory) return ErrorCode::none;

    PartitionChange moved;
    moved.directories = known->directories;
    moved.directories->resize(known->replicas.size());
    (*moved.directories)[static_cast<std::size_t>(place - known->replicas.begin())] = directory;
    records.emplace_back(record_of(replica.topic_id, replica.partition, moved));
    // It failed before anybody knew that the replica lies there.
    if (!image_.find_broker(broker)->has_online(directory))
        change_partitions(
            {.removed = broker}, [&](const auto& partition) { return &partition == known; },
            records);
    return ErrorCode::none;
}

}  // namespace brokerscope::core
