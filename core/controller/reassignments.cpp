// Moving partitions to other brokers (KIP-455; ReplicationControlManager.java). The new replicas
// are added first. The old ones are removed when all of the target is in the ISR, which
// partition_change.h checks at every change.

#include "core/controller/replication_control.h"
#include "core/metadata/record_values.h"
#include "core/trace/field_types.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <numeric>

namespace brokerscope::core {

namespace {

auto rejected(ErrorCode error, std::string why) {
    return std::unexpected(std::pair{error, std::move(why)});
}

auto invalid_assignment(std::string why) {
    return rejected(ErrorCode::invalid_replica_assignment, std::move(why));
}

Replicas sorted_difference(const Replicas& replicas, const Replicas& others) {
    Replicas rest = without_all(replicas, others);
    std::ranges::sort(rest);
    return rest;
}

void add_ongoing(const MetadataImage& image, const TopicImage& topic,
                 const std::vector<std::int32_t>& indexes,
                 ListPartitionReassignmentsResponse& response) {
    ListPartitionReassignmentsResponse::OngoingTopic ongoing{topic.name, {}};
    for (const std::int32_t index : indexes) {
        const auto* partition = image.find_partition(TopicIdPartition{topic.id, index});
        if (partition == nullptr || !partition->is_reassigning()) continue;
        ongoing.partitions.push_back({index, wire_ids(partition->replicas),
                                      wire_ids(partition->adding), wire_ids(partition->removing)});
    }
    if (!ongoing.partitions.empty()) response.topics.push_back(std::move(ongoing));
}

}  // namespace

AlterPartitionReassignmentsResponse ReplicationControl::alter_reassignments(
    const AlterPartitionReassignmentsRequest& request, MetadataRecords& records) const {
    AlterPartitionReassignmentsResponse response;
    response.allow_replication_factor_change = request.allow_replication_factor_change;
    std::map<TopicPartition, MetadataRecords::value_type> changes;
    for (const auto& topic : request.topics) {
        auto& results = response.responses.emplace_back();
        results.name = topic.name;
        for (const auto& target : topic.partitions) {
            auto& result = results.partitions.emplace_back();
            result.partition_index = target.partition_index;
            MetadataRecords change;
            Reassigned done =
                reassign(topic.name, target, request.allow_replication_factor_change, change);
            // As in Kafka, every entry is checked against the state before the request. Two
            // different changes of that state could leave a leader that is not a replica.
            if (!change.empty()) {
                const auto first =
                    changes
                        .emplace(TopicPartition{topic.name, target.partition_index}, change.front())
                        .first;
                if (first->second == change.front())
                    records.push_back(change.front());
                else
                    done = rejected(ErrorCode::invalid_request, "The partition is listed twice.");
            }
            if (done) continue;
            result.error_code = done.error().first;
            if (!done.error().second.empty()) result.error_message = done.error().second;
        }
    }
    return response;
}

ReplicationControl::Reassigned ReplicationControl::reassign(
    const std::string& name,
    const AlterPartitionReassignmentsRequest::ReassignablePartition& target, bool may_change_factor,
    MetadataRecords& records) const {
    const TopicImage* topic = image_.find_topic(name);
    const auto* partition = image_.find_partition(TopicPartition{name, target.partition_index});
    if (topic == nullptr || partition == nullptr)
        return rejected(
            ErrorCode::unknown_topic_or_partition,
            fmt::format("Partition {}-{} does not exist.", name, target.partition_index));
    PartitionSituation now = situation(*topic, *partition);
    now.default_directory = [this](BrokerId broker) { return image_.default_directory(broker); };
    Reassigned planned = target.replicas
                             ? start_reassignment(*partition, replicas_of(*target.replicas), now)
                             : cancel_reassignment(*topic, *partition, now);
    if (!planned) return planned;
    const std::size_t factor = without_all(partition->replicas, partition->removing).size();
    if (!may_change_factor && target.replicas && target.replicas->size() != factor)
        return rejected(ErrorCode::invalid_replication_factor,
                        fmt::format("The replication factor would change from {} to {}.", factor,
                                    target.replicas->size()));
    if (const auto change = decide_change(*partition, now))
        records.emplace_back(record_of(topic->id, target.partition_index, *change));
    return {};
}

ReplicationControl::Reassigned ReplicationControl::start_reassignment(
    const PartitionRegistration& partition, const Replicas& target,
    PartitionSituation& situation) const {
    if (target.empty()) return invalid_assignment("The list of replicas is empty.");
    for (const BrokerId broker : target) {
        if (image_.find_broker(broker) == nullptr)
            return invalid_assignment(fmt::format("Broker {} is not registered.", broker.value));
        if (std::ranges::count(target, broker) > 1)
            return invalid_assignment(fmt::format("Broker {} is listed twice.", broker.value));
    }
    ReplicaAssignment both{target, sorted_difference(target, partition.replicas),
                           sorted_difference(partition.replicas, target)};
    both.replicas.insert(both.replicas.end(), both.removing.begin(), both.removing.end());
    if (both.replicas.size() > trace::BrokerList::capacity)
        return invalid_assignment(
            fmt::format("A partition can have at most {} old and new replicas together.",
                        trace::BrokerList::capacity));
    // As in Kafka, an empty list does not replace that of a reassignment in progress.
    if (both.adding.empty()) both.adding = partition.adding;
    if (both.removing.empty()) both.removing = partition.removing;
    situation.target_assignment = std::move(both);
    return {};
}

/// PartitionReassignmentRevert.java
ReplicationControl::Reassigned ReplicationControl::cancel_reassignment(
    const TopicImage& topic, const PartitionRegistration& partition,
    PartitionSituation& situation) const {
    if (!partition.is_reassigning()) return rejected(ErrorCode::no_reassignment_in_progress, "");
    const Replicas original = without_all(partition.replicas, partition.adding);
    situation.target_isr = without_all(partition.isr, partition.adding);
    if (allows_unclean_election(topic)) situation.election = Election::unclean;
    if (situation.target_isr.empty()) {
        if (original.empty() || situation.election != Election::unclean)
            return invalid_assignment("Canceling would need an unclean leader election.");
        situation.target_isr = {original.front()};
    }
    situation.target_assignment = ReplicaAssignment{original, {}, {}};
    return {};
}

ListPartitionReassignmentsResponse ReplicationControl::list_reassignments(
    const ListPartitionReassignmentsRequest& request) const {
    ListPartitionReassignmentsResponse response;
    if (request.topics) {
        for (const auto& asked : *request.topics)
            if (const TopicImage* topic = image_.find_topic(asked.name))
                add_ongoing(image_, *topic, asked.partition_indexes, response);
        return response;
    }
    for (const auto& [id, topic] : image_.topics()) {
        std::vector<std::int32_t> all(topic.partitions.size());
        std::iota(all.begin(), all.end(), 0);
        add_ongoing(image_, topic, all, response);
    }
    return response;
}

}  // namespace brokerscope::core
