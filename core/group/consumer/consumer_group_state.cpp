#include "core/group/consumer/consumer_group_state.h"

#include "core/base/assert.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::core {

namespace {

MemberState known_state(std::int8_t state) {
    const auto known = static_cast<MemberState>(state);
    return known == MemberState::stable || known == MemberState::unrevoked_partitions ||
                   known == MemberState::unreleased_partitions
               ? known
               : MemberState::unknown;
}

MemberAssignment from_value(const ConsumerGroupCurrentMemberAssignmentValue& value) {
    MemberAssignment assignment{
        .epoch = value.member_epoch,
        .previous_epoch = value.previous_member_epoch,
        .state = known_state(value.state),
        .assigned = from_record(value.assigned_partitions),
        .pending_revocation = from_record(value.partitions_pending_revocation)};
    for (const auto* topics : {&value.assigned_partitions, &value.partitions_pending_revocation})
        for (const auto& topic : *topics)
            if (topic.assignment_epochs.size() == topic.partitions.size())
                for (std::size_t i = 0; i < topic.partitions.size(); ++i)
                    assignment.assigned_in[{topic.topic_id, topic.partitions[i]}] =
                        topic.assignment_epochs[i];
    return assignment;
}

void count_subscription(ConsumerGroupState& group, const ConsumerGroupMemberMetadataValue& member,
                        int change) {
    const auto count = [change](std::map<std::string, int>& counts, const std::string& key) {
        const int members = counts[key] += change;
        if (members <= 0) counts.erase(key);
    };
    for (const std::string& topic : member.subscribed_topic_names)
        count(group.topic_subscribers, topic);
    if (member.subscribed_topic_regex)
        count(group.pattern_subscribers, *member.subscribed_topic_regex);
}

/// Applies one record; the others do not concern the group's values.
struct Apply {
    ConsumerGroupState& group;
    const std::optional<GroupRecordValue>& value;

    template <class Value>
    const Value* get() const {
        return value ? &std::get<Value>(*value) : nullptr;
    }

    void operator()(const ConsumerGroupMetadataKey&) const {
        const auto* const stored = get<ConsumerGroupMetadataValue>();
        group.epoch = stored != nullptr ? stored->epoch : 0;
        group.metadata_hash = stored != nullptr ? stored->metadata_hash : 0;
    }
    void operator()(const ConsumerGroupMemberMetadataKey& key) const {
        ConsumerGroupMemberMetadataValue& metadata = group.members[key.member_id].metadata;
        count_subscription(group, metadata, -1);
        if (const auto* const stored = get<ConsumerGroupMemberMetadataValue>()) {
            metadata = *stored;
            count_subscription(group, metadata, 1);
        } else {
            group.members.erase(key.member_id);
        }
    }
    void operator()(const ConsumerGroupTargetAssignmentMetadataKey&) const {
        const auto* const stored = get<ConsumerGroupTargetAssignmentMetadataValue>();
        group.target_epoch = stored != nullptr ? stored->assignment_epoch : -1;
        group.target_time_ms = stored != nullptr ? stored->assignment_timestamp : 0;
    }
    void operator()(const ConsumerGroupTargetAssignmentMemberKey& key) const {
        if (const auto* const stored = get<ConsumerGroupTargetAssignmentMemberValue>())
            group.target[key.member_id] = from_record(stored->topic_partitions);
        else
            group.target.erase(key.member_id);
    }
    void operator()(const ConsumerGroupCurrentMemberAssignmentKey& key) const {
        if (const auto* const stored = get<ConsumerGroupCurrentMemberAssignmentValue>()) {
            group.members[key.member_id].assignment = from_value(*stored);
        } else if (const auto member = group.members.find(key.member_id);
                   member != group.members.end()) {
            member->second.assignment = {.epoch = -1, .previous_epoch = -1};
        }
    }
    // Of Kafka before 4.1, which kept the topics themselves where their hash is now.
    void operator()(const ConsumerGroupPartitionMetadataKey&) const {}
    // What a pattern stands for is looked up anew, not kept.
    void operator()(const ConsumerGroupRegularExpressionKey&) const {}
    void operator()(const OffsetCommitKey&) const { refuse(); }
    void operator()(const GroupMetadataKey&) const { refuse(); }
    static void refuse() { UNREACHABLE("a record of another kind of group"); }
    void operator()(const auto&) const { UNREACHABLE("a record of a share group"); }
};

}  // namespace

std::string_view to_string(ConsumerGroupPhase phase) {
    constexpr std::array<std::string_view, 4> names{"Empty", "Assigning", "Reconciling", "Stable"};
    return names[static_cast<std::size_t>(phase)];
}

void ConsumerGroupState::apply(const GroupRecord& record) {
    std::visit(Apply{*this, record.value}, record.key);
}

ConsumerGroupPhase ConsumerGroupState::phase() const {
    if (members.empty()) return ConsumerGroupPhase::empty;
    if (epoch > target_epoch) return ConsumerGroupPhase::assigning;
    const bool all_there = std::ranges::all_of(members, [this](const auto& member) {
        return member.second.assignment.is_reconciled_to(target_epoch);
    });
    return all_there ? ConsumerGroupPhase::stable : ConsumerGroupPhase::reconciling;
}

const std::string* ConsumerGroupState::static_member(const std::string& instance) const {
    const auto found = std::ranges::find_if(members, [&](const auto& member) {
        return member.second.metadata.instance_id == instance;
    });
    return found == members.end() ? nullptr : &found->first;
}

AssignedPartitions ConsumerGroupState::target_of(const std::string& member) const {
    const auto found = target.find(member);
    return found == target.end() ? AssignedPartitions{} : found->second;
}

AssignedPartitions ConsumerGroupState::held() const {
    AssignedPartitions all;
    for (const auto& [id, member] : members)
        all = together(together(std::move(all), member.assignment.assigned),
                       member.assignment.pending_revocation);
    return all;
}

std::optional<std::string> ConsumerGroupState::preferred_assignor() const {
    std::map<std::string, int> wishes;
    for (const auto& [id, member] : members)
        if (member.metadata.server_assignor) ++wishes[*member.metadata.server_assignor];
    const auto most =
        std::ranges::max_element(wishes, {}, [](const auto& wish) { return wish.second; });
    return most == wishes.end() ? std::nullopt : std::optional(most->first);
}

AssignedPartitions from_record(
    const std::vector<ConsumerGroupHeartbeatRequest::TopicPartitions>& topics) {
    AssignedPartitions partitions;
    for (const auto& topic : topics)
        if (!topic.partitions.empty())
            partitions[topic.topic_id].insert(topic.partitions.begin(), topic.partitions.end());
    return partitions;
}

std::vector<ConsumerGroupHeartbeatRequest::TopicPartitions> to_record(
    const AssignedPartitions& partitions) {
    std::vector<ConsumerGroupHeartbeatRequest::TopicPartitions> topics;
    for (const auto& [topic, numbers] : partitions)
        topics.push_back({topic, {numbers.begin(), numbers.end()}});
    return topics;
}

ConsumerGroupCurrentMemberAssignmentValue to_record(const MemberAssignment& assignment) {
    const auto with_epochs = [&assignment](const AssignedPartitions& partitions) {
        auto topics = to_record(partitions);
        for (auto& topic : topics)
            for (const std::int32_t index : topic.partitions)
                if (const auto since = assignment.assigned_in.find({topic.topic_id, index});
                    since != assignment.assigned_in.end())
                    topic.assignment_epochs.push_back(since->second);
        return topics;
    };
    return {.member_epoch = assignment.epoch,
            .previous_member_epoch = assignment.previous_epoch,
            .state = static_cast<std::int8_t>(assignment.state),
            .assigned_partitions = with_epochs(assignment.assigned),
            .partitions_pending_revocation = with_epochs(assignment.pending_revocation)};
}

}  // namespace brokerscope::core
