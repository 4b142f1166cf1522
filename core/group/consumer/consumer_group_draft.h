#pragma once
// The records that one input of a KIP-848 group writes. Private to `ConsumerGroup`.

#include "core/group/consumer/consumer_group.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

namespace brokerscope::core {

/// The group as it will be when what an input writes is stored.
class ConsumerGroup::Draft {
public:
    Draft(const std::string& group, const ConsumerGroupState& before)
        : group_(group), before_(before) {}

    const ConsumerGroupState& state() const { return after_ ? *after_ : before_; }
    const ConsumerGroupState& before() const { return before_; }

    /// Empty for a new member.
    ConsumerGroupMemberMetadataValue metadata_of(const std::string& member) const {
        const auto known = state().members.find(member);
        return known == state().members.end() ? ConsumerGroupMemberMetadataValue{}
                                              : known->second.metadata;
    }

    void write(GroupRecordKey key, std::optional<GroupRecordValue> value) {
        if (!after_) after_ = before_;
        turn.records.push_back({std::move(key), std::move(value)});
        after_->apply(turn.records.back());
    }
    void write_member(const std::string& member, ConsumerGroupMemberMetadataValue metadata) {
        write(ConsumerGroupMemberMetadataKey{group_, member}, std::move(metadata));
    }
    void write_target(const std::string& member, const AssignedPartitions& target) {
        write(ConsumerGroupTargetAssignmentMemberKey{group_, member},
              ConsumerGroupTargetAssignmentMemberValue{to_record(target)});
    }
    void write_assignment(const std::string& member, const MemberAssignment& assignment) {
        write(ConsumerGroupCurrentMemberAssignmentKey{group_, member}, to_record(assignment));
    }
    /// The last that an input writes: nobody asks what the group is then, and a large one need not
    /// be copied for it.
    void end_with_assignment(const std::string& member, const MemberAssignment& assignment) {
        turn.records.push_back({ConsumerGroupCurrentMemberAssignmentKey{group_, member},
                                std::optional<GroupRecordValue>(to_record(assignment))});
    }
    void forget_member(const std::string& member) {
        write(ConsumerGroupCurrentMemberAssignmentKey{group_, member}, std::nullopt);
        write(ConsumerGroupTargetAssignmentMemberKey{group_, member}, std::nullopt);
        write(ConsumerGroupMemberMetadataKey{group_, member}, std::nullopt);
    }

    Turn turn;

private:
    const std::string& group_;
    const ConsumerGroupState& before_;
    std::optional<ConsumerGroupState> after_;
};

}  // namespace brokerscope::core
