#include "core/group/share_group.h"

#include "core/assignor/simple.h"
#include "core/base/hash.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

/// A tombstone has the default value.
template <class Value>
void take_value(const GroupRecord& record, Value& value) {
    value = record.value ? std::get<Value>(*record.value) : Value{};
}

void count_subscribers(std::map<std::string, std::int32_t>& counts,
                       const std::vector<std::string>& topics, std::int32_t change) {
    for (const std::string& topic : topics) {
        counts[topic] += change;
        if (counts[topic] == 0) counts.erase(topic);
    }
}

SharePartitionSet by_topic_id(const std::vector<NamedShareTopic>& topics) {
    SharePartitionSet all;
    for (const NamedShareTopic& topic : topics)
        all[topic.topic_id].insert(topic.partitions.begin(), topic.partitions.end());
    return all;
}

std::vector<NamedShareTopic> with_names(const auto& partitions, const GroupTopics& topics) {
    std::vector<NamedShareTopic> named;
    for (const auto& [id, numbers] : partitions)
        if (std::string name = topics.name_of(id); !name.empty() && !numbers.empty())
            named.push_back({id, std::move(name), {numbers.begin(), numbers.end()}});
    return named;
}

}  // namespace

void ShareGroup::apply(const GroupRecord& record) {
    if (const auto* key = std::get_if<ShareGroupMemberMetadataKey>(&record.key)) {
        ShareGroupMemberMetadataValue& member = members[key->member_id].metadata;
        count_subscribers(subscribers, member.subscribed_topic_names, -1);
        take_value(record, member);
        count_subscribers(subscribers, member.subscribed_topic_names, 1);
        if (!record.value) members.erase(key->member_id);
    } else if (const auto* target = std::get_if<ShareGroupTargetAssignmentMemberKey>(&record.key)) {
        if (record.value) take_value(record, members[target->member_id].target);
    } else if (const auto* current =
                   std::get_if<ShareGroupCurrentMemberAssignmentKey>(&record.key)) {
        if (record.value) take_value(record, members[current->member_id].current);
    } else if (std::holds_alternative<ShareGroupMetadataKey>(record.key)) {
        take_value(record, metadata);
    } else if (std::holds_alternative<ShareGroupTargetAssignmentMetadataKey>(record.key)) {
        take_value(record, assignment);
    } else {
        ShareGroupStatePartitionMetadataValue value;
        take_value(record, value);
        partitions = {
            by_topic_id(value.initializing_topics), by_topic_id(value.initialized_topics), {}};
        for (const auto& topic : value.deleting_topics) partitions.deleting.insert(topic.topic_id);
    }
}

GroupRecord ShareGroup::record_of(const Partitions& changed, const GroupTopics& topics) const {
    ShareGroupStatePartitionMetadataValue value{with_names(changed.initializing, topics),
                                                with_names(changed.initialized, topics)};
    for (const Uuid& topic : changed.deleting)
        value.deleting_topics.push_back({topic, topics.name_of(topic)});
    return {ShareGroupStatePartitionMetadataKey{id}, std::move(value)};
}

std::int64_t ShareGroup::topics_hash(const GroupTopics& topics, std::string_view member,
                                     const std::vector<std::string>& subscription) const {
    auto counts = subscribers;
    if (const auto known = members.find(member); known != members.end())
        count_subscribers(counts, known->second.metadata.subscribed_topic_names, -1);
    count_subscribers(counts, subscription, 1);
    std::uint64_t hash = 0;
    for (const auto& [name, count] : counts)
        if (const auto topic = topics.find(name))
            hash =
                hash64(to_string(topic->id), hash + static_cast<std::uint64_t>(topic->partitions));
    return static_cast<std::int64_t>(hash);
}

bool ShareGroup::has_unassigned(const GroupTopics& topics) const {
    SharePartitionSet assigned;
    for (const auto& [member_id, member] : members)
        for (const auto& [topic, numbers] : member.target.topic_partitions)
            assigned[topic].insert(numbers.begin(), numbers.end());
    return std::ranges::any_of(partitions.initialized, [&](const auto& topic) {
        return subscribers.contains(topics.name_of(topic.first)) &&
               assigned[topic.first] != topic.second;
    });
}

std::vector<GroupRecord> ShareGroup::assign(const GroupTopics& topics,
                                            std::int64_t timestamp) const {
    std::vector<SimpleMember> all;
    for (const auto& [member_id, member] : members) {
        SimpleMember& one = all.emplace_back();
        for (const std::string& name : member.metadata.subscribed_topic_names)
            if (const auto topic = topics.find(name)) one.topics.insert(topic->id);
        for (const auto& [topic, numbers] : member.target.topic_partitions)
            for (const std::int32_t number : numbers) one.partitions.emplace(topic, number);
    }
    assign_simple(all, partitions.initialized);
    std::vector<GroupRecord> records;
    auto result = all.begin();
    for (const auto& [member_id, member] : members) {
        ShareGroupTargetAssignmentMemberValue target;
        for (const auto& [topic, number] : (result++)->partitions)
            add_partition(target.topic_partitions, topic, number);
        if (target != member.target)
            records.push_back(
                {ShareGroupTargetAssignmentMemberKey{id, member_id}, std::move(target)});
    }
    records.push_back({ShareGroupTargetAssignmentMetadataKey{id},
                       ShareGroupTargetAssignmentMetadataValue{metadata.epoch, timestamp}});
    return records;
}

ShareGroupDescribeResponse::DescribedGroup ShareGroup::describe(const GroupTopics& topics) const {
    ShareGroupDescribeResponse::DescribedGroup group{
        .group_id = id,
        .group_state = std::string(state()),
        .group_epoch = metadata.epoch,
        .assignment_epoch = assignment.assignment_epoch,
        .assignor_name = "simple"};
    for (const auto& [member_id, member] : members)
        group.members.push_back({member_id,
                                 member.metadata.rack_id,
                                 member.current.member_epoch,
                                 member.metadata.client_id,
                                 member.metadata.client_host,
                                 member.metadata.subscribed_topic_names,
                                 {with_names(member.current.assigned_partitions, topics)}});
    return group;
}

}  // namespace brokerscope::core
