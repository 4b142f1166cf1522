#pragma once
// What a coordinator keeps of a group in the protocol of KIP-848 (ConsumerGroup.java): plain values
// that only records change, so that a coordinator that reads them from the log knows the same.
//
//     group epoch     grows whenever members, their subscriptions or their topics change
//     target epoch    the group epoch for which the target assignment was computed
//     member epoch    the target epoch that a member has come to (member_assignment.h)

#include "core/group/consumer/member_assignment.h"
#include "core/group/group_record.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace brokerscope::core {

/// Kafka's order of states.
enum class ConsumerGroupPhase : std::uint8_t { empty, assigning, reconciling, stable };
/// `Empty`, `Assigning`, `Reconciling`, `Stable`.
std::string_view to_string(ConsumerGroupPhase phase);

struct ConsumerGroupMember {
    ConsumerGroupMemberMetadataValue metadata;
    MemberAssignment assignment;

    /// It sends JoinGroup, SyncGroup and Heartbeat.
    bool is_classic() const { return metadata.classic_member_metadata.has_value(); }
};

struct ConsumerGroupState {
    std::int32_t epoch = 0;  ///< 0: made, but not stored yet
    std::int64_t metadata_hash = 0;
    std::int32_t target_epoch = -1;   ///< -1: there was no assignment yet
    std::int64_t target_time_ms = 0;  ///< when it was computed; 0: unknown
    std::map<std::string, ConsumerGroupMember> members;
    TargetAssignment target;
    /// How many members subscribe to each topic name and to each pattern. Every heartbeat asks.
    std::map<std::string, int> topic_subscribers = {};
    std::map<std::string, int> pattern_subscribers = {};

    /// Pre: the key is one of this group, of a type that begins with ConsumerGroup.
    void apply(const GroupRecord& record);

    ConsumerGroupPhase phase() const;
    /// The member with this group.instance.id; nullptr if there is none.
    const std::string* static_member(const std::string& instance) const;
    /// What a member is to have; empty if nothing.
    AssignedPartitions target_of(const std::string& member) const;
    /// Partitions that some member has or still has to give back.
    AssignedPartitions held() const;
    /// The assignor that most members wish for; nothing if nobody wishes.
    std::optional<std::string> preferred_assignor() const;
};

/// As records have them.
AssignedPartitions from_record(
    const std::vector<ConsumerGroupHeartbeatRequest::TopicPartitions>& topics);
std::vector<ConsumerGroupHeartbeatRequest::TopicPartitions> to_record(
    const AssignedPartitions& partitions);
ConsumerGroupCurrentMemberAssignmentValue to_record(const MemberAssignment& assignment);

}  // namespace brokerscope::core
