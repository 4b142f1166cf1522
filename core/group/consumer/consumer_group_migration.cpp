// Converts a group that has members from the classic protocol to KIP-848, and back
// (convertToConsumerGroup and convertToClassicGroup in GroupMetadataManager.java). One batch
// deletes the old records and writes the new ones, so the next coordinator finds exactly one kind
// of group.

#include "core/group/consumer/consumer_group.h"
#include "core/group/consumer/consumer_group_draft.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

bool allows(const GroupConfig& config, MigrationPolicy direction) {
    return config.consumer_migration_policy == direction ||
           config.consumer_migration_policy == MigrationPolicy::bidirectional;
}

}  // namespace

ErrorCode ConsumerGroup::check_upgrade(const ClassicGroup& classic, const GroupConfig& config) {
    const bool is_possible =
        allows(config, MigrationPolicy::upgrade) && classic.is_of_consumers() &&
        std::cmp_less_equal(classic.members().size(), config.consumer_max_size);
    return is_possible ? ErrorCode::none : ErrorCode::group_id_not_found;
}

std::expected<std::vector<GroupRecord>, ErrorCode> ConsumerGroup::upgrade(
    const ClassicGroup& classic, Instant now) {
    const std::optional<std::string>& protocol = classic.protocol();
    // ConsumerGroup.fromClassicGroup throws if the first rebalance has not chosen a protocol yet,
    // or if a member that is still joining lacks the current one.
    if (!protocol) return std::unexpected(ErrorCode::unknown_server_error);
    Draft draft{id_, state_};
    draft.turn.records.push_back({GroupMetadataKey{id_}, std::nullopt});
    const std::int32_t epoch = classic.generation();
    for (const auto& [id, member] : classic.members()) {
        const auto assignment = decode_assignment(member.assignment);
        // The user data of a custom assignor would be lost.
        if (!assignment || !assignment->user_data.value_or(SharedBytes{}).empty())
            return std::unexpected(ErrorCode::group_id_not_found);
        if (std::ranges::none_of(member.protocols,
                                 [&](const auto& own) { return own.name == protocol; }))
            return std::unexpected(ErrorCode::unknown_server_error);
        const auto subscription = decode_subscription(member.metadata(*protocol));
        if (!subscription) return std::unexpected(ErrorCode::group_id_not_found);
        ConsumerGroupMemberMetadataValue metadata;
        take_classic(member, *subscription, metadata);
        const AssignedPartitions assigned = by_topic_id(assignment->assigned_partitions);
        draft.write_member(id, std::move(metadata));
        draft.write_target(id, assigned);
        MemberAssignment current{.epoch = epoch, .previous_epoch = epoch, .assigned = assigned};
        if (fixes_.has(Fix::kip_1251)) note_assignment_epochs(current, {});
        draft.write_assignment(id, current);
        deadlines_[id].session = now + member.session_timeout;
    }
    draft.write(ConsumerGroupMetadataKey{id_},
                ConsumerGroupMetadataValue{epoch, hash_topics(draft.state())});
    draft.write(ConsumerGroupTargetAssignmentMetadataKey{id_},
                ConsumerGroupTargetAssignmentMetadataValue{epoch});
    state_ = draft.state();
    return std::move(draft.turn.records);
}

bool ConsumerGroup::can_downgrade(const ConsumerGroupState& group) const {
    return allows(config_, MigrationPolicy::downgrade) && !group.members.empty() &&
           std::cmp_less_equal(group.members.size(), config_.max_size) &&
           std::ranges::all_of(group.members,
                               [](const auto& member) { return member.second.is_classic(); });
}

/// Each member's assignment is its target (ClassicGroup.fromConsumerGroup).
void ConsumerGroup::downgrade(const std::string& client, std::optional<trace::Rebalance> rebalance,
                              Draft& draft) const {
    Downgrade result{.generation = draft.state().epoch, .rebalance = rebalance, .client = client};
    for (const auto& [id, member] : draft.state().members) {
        const ConsumerGroupMemberMetadataValue& metadata = member.metadata;
        const auto classic = metadata.classic_member_metadata.value_or(ClassicMemberMetadata{});
        ClassicMember& next = result.members[id];
        next = {.instance_id = metadata.instance_id,
                .client_id = metadata.client_id,
                .session_timeout = milliseconds(classic.session_timeout_ms),
                .rebalance_timeout = milliseconds(metadata.rebalance_timeout_ms),
                .assignment = classic_assignment(member, draft.state().target_of(id))};
        for (const auto& protocol : classic.supported_protocols)
            next.protocols.push_back({protocol.name, protocol.metadata});
    }
    for (const auto& [id, member] : result.members) draft.forget_member(id);
    draft.write(ConsumerGroupTargetAssignmentMetadataKey{id_}, std::nullopt);
    draft.write(ConsumerGroupMetadataKey{id_}, std::nullopt);
    draft.turn.downgrade = std::move(result);
}

}  // namespace brokerscope::core
